/** The few functions of Stripe's script that the buyers' page uses, for tests. */
(() => {
  const home = new URL(document.currentScript.src).origin;
  const frame = (path, title) => {
    const element = document.createElement('iframe');
    element.src = home + path;
    element.title = title;
    return element;
  };
  const told = (element, question) => new Promise((resolve) => {
    addEventListener('message', function hear(event) {
      if (event.source === element.contentWindow) {
        removeEventListener('message', hear);
        resolve(event.data);
      }
    });
    question?.();
  });

  // Like Apple Pay, submit() works only in the task that handles the buyer's click or key.
  let inGesture = false;
  for (const type of ['click', 'keypress']) {
    addEventListener(type, () => {
      inGesture = true;
      setTimeout(() => (inGesture = false));
    }, true);
  }

  globalThis.Stripe = () => ({
    elements(options) {
      if (options.mode !== 'payment' || options.captureMethod !== 'manual' || !Number.isInteger(options.amount)) {
        throw new Error('These options differ from the payment.');
      }
      const card = frame('/card.html', 'Card');
      card.height = 64;
      const ask = (question) => told(card, () => card.contentWindow.postMessage(question, home));
      return {
        create: () => ({ mount: (place) => place.append(card) }),
        submit: () => (inGesture ? ask('check') : Promise.reject(new Error('Call submit() before anything asynchronous.'))),
        token: () => ask('token'),
      };
    },
    async createConfirmationToken({ elements }) {
      const id = await elements.token();
      return id ? { confirmationToken: { id } } : { error: { message: 'Your card number is invalid.' } };
    },
    async handleNextAction({ clientSecret }) {
      const bank = frame(`/bank.html#${clientSecret}`, 'Your bank');
      bank.style.cssText = 'position: fixed; inset: 0; width: 100%; height: 100%; z-index: 9; border: 0; background: white';
      document.body.append(bank);
      await told(bank);
      bank.remove();
      return {};
    },
  });
})();
