// @ts-check

/**
 * @typedef {{way: string, until?: string}} Offered
 * @typedef {{name?: string, terms?: string, privacy?: string, imprint?: string}} Seller
 * @typedef {{offered: Offered[], timeZone: string, seller: Seller, asksMail: boolean}} Ways
 */

const CARD = 'card';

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
  }

  /**
   * Asks what the event's organiser offers now.
   * @param {import('./event-desk.js').EventDesk} desk
   */
  async learn(desk) {
    /** @type {Ways | null} */
    const told = await desk.read('/payment-ways');
    this.offered = told?.offered ?? [{ way: CARD }];
    this.timeZone = told?.timeZone ?? '';
    this.seller = told?.seller ?? {};
    this.asksMail = told?.asksMail ?? false;
  }

  /** The way that is chosen; the first one unless the visitor said otherwise. */
  get chosen() {
    const offered = this.offered ?? [{ way: CARD }];
    return offered.find(({ way }) => way === this.wanted) ?? offered[0] ?? { way: CARD };
  }

  get card() {
    return this.chosen.way === CARD;
  }
}
