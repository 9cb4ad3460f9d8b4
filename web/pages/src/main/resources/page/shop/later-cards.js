// @ts-check

/** With less time left no payment begins: a little more than the node wants, which gets the card later. */
const LEAST_MILLIS = 12_000;

/** The bank's page adds to the address when it sends the buyer back; nobody may believe that. */
export function dropBankWords() {
  const address = new URL(location.href);
  ['payment_intent', 'payment_intent_client_secret', 'redirect_status'].forEach((name) => address.searchParams.delete(name));
  history.replaceState(history.state, '', address);
}

/**
 * Stands for a card form that is loaded only when somebody is to pay.
 * @param {() => Promise<import('./card-form.js').CardForm>} make
 */
export function laterCards(make) {
  /** @type {ReturnType<typeof make> | undefined} */
  let made;
  /** @type {import('./card-form.js').CardForm | undefined} */
  let loaded;
  const form = () => (made ??= make().then((it) => (loaded = it)));
  dropBankWords();
  return {
    leastMillis: LEAST_MILLIS,
    show: async (/** @type {import('./card-form.js').Payable} */ order, /** @type {import('./way-choice.js').Offered[] | null} */ ways) => (await form()).show(order, ways),
    methods: () => loaded?.methods,
    token: async () => (loaded ?? await form()).token(),
    approve: async (/** @type {string} */ secret) => (await form()).approve(secret),
  };
}
