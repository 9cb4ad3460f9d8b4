// @ts-check
import { html } from 'lit';
import { language } from './language.js';
import { answersIn } from './page-questions.js';
import { pause } from './patience.js';
import { textsOf } from './texts.js';

/** @typedef {import('./shop.js').Shop} Shop */

const text = textsOf('shop');
const TRIES = 4;
const AGAIN_MILLIS = 3000;

/**
 * Asks who buys, who may leave out the name, and the address where the organiser allows it.
 *
 * @param {Shop} shop
 * @param {boolean} busy
 */
export function renderBuyer(shop, busy) {
  const { asked, ways } = shop.till;
  // Buyers who have begun to pay have said it, or did not need to.
  const asksMail = ways.asksMail && !asked;
  return html`<label for="buyer-name">${text('buyerName')}</label>
    <input id="buyer-name" name="buyer" autocomplete="name" maxlength="200" .value=${shop.person?.name ?? ''} ?disabled=${busy}>
    <label for="buyer-mail">${asksMail ? text('buyerMailAsked') : text('buyerMail')}</label>
    <input id="buyer-mail" name="mail" type="email" ?required=${asksMail} autocomplete="email" maxlength="254" .value=${shop.person?.mail ?? ''} ?disabled=${busy}>`;
}

/**
 * Has the node keep what the buyer has typed. A payment waits for that only where the event requires it.
 *
 * @param {Shop} shop
 * @param {{order: string, key: string}} order
 * @param {HTMLFormControlsCollection} fields
 */
export async function keepBuyer(shop, { order, key }, fields) {
  const typed = (/** @type {string} */ name) => /** @type {HTMLInputElement | null} */ (fields.namedItem(name))?.value.trim() ?? '';
  const answers = answersIn(shop.till.ways, fields);
  const buyer = { name: typed('buyer'), mail: typed('mail'), ...answers };
  shop.person = buyer;
  if (!buyer.name && !buyer.mail && Object.keys(answers).length === 0) {
    return;
  }
  for (let attempt = 1; attempt <= TRIES; attempt++) {
    const response = await fetch(`${shop.desk.node}${shop.desk.base}/orders/${encodeURIComponent(order)}/buyer`, {
      method: 'PUT',
      headers: { authorization: `Bearer ${shop.desk.key}`, 'content-type': 'application/json' },
      body: JSON.stringify({ ...buyer, language, key }),
      // The bank's page may take this one's place meanwhile.
      keepalive: true,
    }).catch(() => null);
    if (response?.ok) {
      return;
    }
    if (response?.status === 400 || response?.status === 422) {
      break;
    }
    await pause(AGAIN_MILLIS);
  }
  shop.say(text('buyerNotKept'), 'warn');
}
