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
      if (options.mode !== 'payment' || !['manual', 'automatic'].includes(options.captureMethod) || !Number.isInteger(options.amount)) {
        throw new Error('These options differ from the payment.');
      }
      const types = options.paymentMethodTypes.join();
      const card = frame(`/card.html#${types}`, 'Card');
      card.height = types === 'card' ? 64 : 140;
      const ask = (question) => told(card, () => card.contentWindow.postMessage(question, home));
      return {
        create: () => ({ mount: (place) => place.append(card), on: (type, listener) => card.addEventListener(type, listener) }),
        submit: () => (inGesture ? ask('check') : Promise.reject(new Error('Call submit() before anything asynchronous.'))),
        token: (returnUrl) => ask({ types, captureMethod: options.captureMethod, returnUrl }),
      };
    },
    async createConfirmationToken({ elements, params }) {
      const id = await elements.token(params.return_url ?? '');
      return id ? { confirmationToken: { id } } : { error: { message: 'Your card number is invalid.' } };
    },
    async handleNextAction({ clientSecret }) {
      if (await (await fetch(`${home}/return-url`, { method: 'POST', body: clientSecret })).text()) {
        location.assign(`${home}/bank.html#${clientSecret}`);
        // As with Stripe's script, the promise of a redirect is never settled.
        return new Promise(() => {});
      }
      const bank = frame(`/bank.html#${clientSecret}`, 'Your bank');
      bank.style.cssText = 'position: fixed; inset: 0; width: 100%; height: 100%; z-index: 9; border: 0; background: white';
      document.body.append(bank);
      await told(bank);
      bank.remove();
      return {};
    },
  });
})();
