// @ts-check

/** The form with which buyers ask for the links to their orders; the document has all that it says. */

// Without it the checks take this for a script, whose names all others share.
export {};

const form = /** @type {HTMLFormElement} */ (document.querySelector('#find'));
const mail = /** @type {HTMLInputElement} */ (document.querySelector('#mail'));
const send = /** @type {HTMLButtonElement} */ (document.querySelector('#send'));
const answer = /** @type {HTMLElement} */ (document.querySelector('#answer'));

/** @param {string} address */
async function ask(address) {
  const response = await fetch('/v1/mails/orders', {
    method: 'POST',
    headers: { 'content-type': 'application/json' },
    body: JSON.stringify({ mail: address }),
  }).catch(() => null);
  const busy = response?.status === 429 || response?.status === 503;
  return response?.ok ? answer.dataset.sent : busy ? answer.dataset.busy : answer.dataset.failed;
}

form.addEventListener('submit', async (event) => {
  event.preventDefault();
  send.disabled = true;
  answer.textContent = '';
  answer.textContent = (await ask(mail.value.trim())) ?? '';
  send.disabled = false;
});
