// @ts-check
import { pause } from './patience.js';

/**
 * @typedef {{method: string, name: string, minAmount?: number, maxAmount?: number}} Method
 * @typedef {{way: string, until?: string, methods?: Method[]}} Offered
 * @typedef {{name?: string, terms?: string, privacy?: string, imprint?: string, contact?: string}} Seller
 * @typedef {{key: string, label: string, type: string, options?: string[], required?: boolean}} Question
 * @typedef {{limitByMail?: boolean, requiresTerms?: boolean, asksMarketingConsent?: boolean, questions?: Question[]}} Checkout
 * @typedef {{offered: Offered[], timeZone: string, seller: Seller, asksMail: boolean}} Ways
 */

const CARD = 'card';
/** The node needs a moment to find out which method its provider has rejected. */
const RELEARN_TIMES = 3;
const RELEARN_MILLIS = 1000;

/** How a visitor can pay, and wants to. */
export class WayChoice {
  constructor() {
    /** Null until it is known. @type {Offered[] | null} */
    this.offered = null;
    this.timeZone = '';
    this.wanted = '';
    /** From whom the visitor buys. @type {Seller} */
    this.seller = {};
    /** Whether somebody without a mail address cannot buy here. */
    this.asksMail = false;
    /** @type {Checkout} */
    this.checkout = {};
  }

  /**
   * Asks what the event's organiser offers now.
   * @param {import('./event-desk.js').EventDesk} desk
   */
  async learn(desk) {
    /** @type {[Ways | null, Checkout | null]} */
    const [told, checkout] = await Promise.all([desk.read('/payment-ways'), desk.read('/checkout')]);
    this.checkout = checkout ?? {};
    this.offered = told?.offered ?? [{ way: CARD }];
    this.timeZone = told?.timeZone ?? '';
    this.seller = told?.seller ?? {};
    this.asksMail = told?.asksMail ?? false;
  }

  /**
   * Asks what is left after a form's methods were rejected. If the offer stays the same, only cards are kept, so that the buyer can pay.
   * @param {import('./event-desk.js').EventDesk} desk
   */
  async learnRemainingMethods(desk) {
    const methods = () => JSON.stringify(this.offered?.flatMap((way) => way.methods ?? []));
    const rejected = methods();
    await this.learn(desk);
    for (let time = 0; time < RELEARN_TIMES && methods() === rejected; time++) {
      await pause(RELEARN_MILLIS, desk.signal);
      await this.learn(desk);
    }
    if (methods() === rejected) {
      this.offered = this.offered?.map((way) => ({ ...way, methods: undefined })) ?? null;
    }
  }

  /** The way that is chosen; the first one unless the visitor said otherwise. */
  get chosen() {
    const offered = this.offered ?? [{ way: CARD }];
    return offered.find(({ way }) => way === this.wanted) ?? offered[0] ?? { way: CARD };
  }

  /** Whether the node rejects a payment without the buyer's details. */
  get needsDetails() {
    const { limitByMail, requiresTerms, questions = [] } = this.checkout;
    return Boolean((limitByMail && this.asksMail) || (requiresTerms && this.seller.terms) || questions.some(({ required }) => required));
  }

  /** Whether even free tickets need the checkout's form. */
  get hasForm() {
    return this.asksMail || this.needsDetails || Boolean(this.checkout.asksMarketingConsent || this.checkout.questions?.length);
  }

  get card() {
    return this.chosen.way === CARD;
  }
}
