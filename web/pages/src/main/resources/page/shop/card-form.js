// @ts-check
import { dropBankWords } from './later-cards.js';
import { language } from './language.js';
import { Refusal } from './shop-desk.js';
import { textsOf } from './texts.js';

/**
 * @typedef {{order: string, total: number, currency: string, link?: string, returnToken?: string}} Payable
 * @typedef {{submit(): Promise<{error?: {message?: string}}>, create(kind: 'payment'): {mount(place: Element): void, on(type: string, listener: () => void): void}}} Elements
 * @typedef {{
 *   elements(options: object): Elements,
 *   createConfirmationToken(options: object): Promise<{confirmationToken?: {id: string}, error?: {message?: string}}>,
 *   handleNextAction(options: {clientSecret: string}): Promise<{error?: {message?: string}}>,
 * }} Stripe
 */

const text = textsOf('shop');
const LOAD_MILLIS = 15_000;
/** Stripe counts two decimals where ISO 4217 has none, and the other way round. */
const WITH_DECIMALS = new Set(['ISK', 'UGX']);
const WHOLE = new Set(['MGA']);

/**
 * The methods beside cards that take a total.
 * @param {import('./way-choice.js').Offered} way
 * @param {number} total
 */
export function methodsFor({ methods = [] }, total) {
  return methods.filter(({ minAmount = 0, maxAmount = total }) => minAmount <= total && total <= maxAmount);
}

/** The provider's payment form. Neither this page nor the node sees what the buyer enters. */
export class CardForm {
  /**
   * @param {HTMLElement} page whose slot `card` shows the form: Stripe's does not work in a shadow root
   * @param {string} key
   * @param {string} script
   */
  constructor(page, key, script) {
    this.page = page;
    this.key = key;
    this.script = script;
    /** Identifies the options of the form that is shown. */
    this.shown = '';
    /** Its methods other than cards. @type {string[] | undefined} */
    this.methods = undefined;
    this.cardsOnly = false;
    this.orderPage = '';
    /** @type {Promise<Stripe> | null} */
    this.loading = null;
    /** @type {Elements | null} */
    this.elements = null;
    dropBankWords();
  }

  /** @returns {Promise<Stripe>} */
  load() {
    this.loading ??= new Promise((resolve, reject) => {
      const script = document.createElement('script');
      const failed = () => {
        script.remove();
        this.loading = null;
        reject(new Refusal(400, { detail: text('cardFormMissing', { host: new URL(this.script).host }) }));
      };
      script.src = this.script;
      script.onload = () => resolve(/** @type {any} */ (globalThis).Stripe(this.key, { locale: language }));
      script.onerror = failed;
      setTimeout(() => this.elements ?? (/** @type {any} */ (globalThis).Stripe ? null : failed()), LOAD_MILLIS);
      document.head.append(script);
    });
    return this.loading;
  }

  /**
   * Shows the form for an order, once; its options must be those of the node's own request.
   * @param {Payable} payable
   * @param {import('./way-choice.js').Offered[] | null} ways
   */
  async show(payable, ways = null) {
    const { order, total, currency, link = '', returnToken = '' } = payable;
    const methods = (this.cardsOnly ? [] : ways ?? []).flatMap((way) => methodsFor(way, total)).map(({ method }) => method);
    const shown = [order, ...methods].join();
    if (this.shown === shown) {
      return;
    }
    this.shown = shown;
    this.elements = null;
    this.methods = methods.length > 0 ? methods : undefined;
    // The provider must not get the order's key. There is no token while an older node, which needs the key, may serve the return.
    this.orderPage = returnToken ? `${link.split(/[?#]/)[0]}?${new URLSearchParams({ return: returnToken })}` : link;
    this.page.querySelector(':scope > [slot="card"]')?.remove();
    const stripe = await this.load();
    if (this.shown !== shown) {
      return;
    }
    const place = document.createElement('div');
    place.slot = 'card';
    this.page.append(place);
    const amount = WITH_DECIMALS.has(currency) ? total * 100 : WHOLE.has(currency) ? total / 100 : total;
    const dark = getComputedStyle(this.page).colorScheme.startsWith('dark');
    this.elements = stripe.elements({
      mode: 'payment',
      amount,
      currency: currency.toLowerCase(),
      captureMethod: this.methods ? 'automatic' : 'manual',
      paymentMethodTypes: ['card', ...methods],
      appearance: { theme: dark ? 'night' : 'stripe' },
    });
    const element = this.elements.create('payment');
    // A method that the account has lost must not keep buyers from paying by card.
    element.on('loaderror', () => {
      this.cardsOnly = true;
      this.show(payable);
    });
    element.mount(place);
  }

  /** A single-use token for the card. Call it before awaiting anything: Apple Pay opens only during the buyer's click. */
  async token() {
    const { elements } = this;
    if (!elements) {
      throw new Refusal(400, { detail: text('cardFormMissing', { host: new URL(this.script).host }) });
    }
    const checked = await elements.submit();
    const stripe = await this.load();
    // The order's page works in any browser, and is not behind the waiting room.
    const returnUrl = this.methods ? new URL(this.orderPage, location.href).href : location.href;
    const { confirmationToken: made, error } = checked.error
      ? { confirmationToken: undefined, ...checked }
      : await stripe.createConfirmationToken({ elements, params: { return_url: returnUrl } });
    if (!made) {
      throw new Refusal(400, { detail: error?.message ?? text('declined') });
    }
    return made.id;
  }

  /**
   * Has the buyer approve the payment with their bank. What came of it the node finds out.
   * @param {string} secret
   */
  async approve(secret) {
    const stripe = await this.load();
    // After a redirect, Back can restore this page with Stripe's promise still pending.
    const restored = new Promise((resolve) => addEventListener('pageshow', ({ persisted }) => persisted && resolve(null)));
    await Promise.race([restored, stripe.handleNextAction({ clientSecret: secret }).catch(() => undefined)]);
  }
}
