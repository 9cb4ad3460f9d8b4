// @ts-check

const LEAST_MILLIS = 2000;
const SPREAD_MILLIS = 6000;
const FRESH_MILLIS = 5000;

/**
 * Learns which objects are kept for others than a shop's visitor. The shop then says `kept`, with
 * the answer of /v1/events/{event}/kept.
 */
export class KeptSeats {
  /** @param {import('./shop.js').Shop} shop */
  constructor(shop) {
    this.shop = shop;
    this.asked = 0;
    this.askedAt = 0;
    /** @type {number | undefined} */
    this.timer = undefined;
  }

  get isFresh() {
    return performance.now() - this.askedAt < FRESH_MILLIS;
  }

  /** Asks at once. */
  async ask() {
    clearTimeout(this.timer);
    this.timer = undefined;
    this.askedAt = performance.now();
    const question = ++this.asked;
    const detail = await this.read(this.shop.terms.means());
    if (detail && question === this.asked) {
      this.shop.fire('kept', detail);
    }
  }

  /** Whether a presale's code opens anything now; throws the refusal when nobody can say so. @param {string} presaleCode */
  async isOpenTo(presaleCode) {
    const { desk } = this.shop;
    const known = await desk.ask('POST', `${desk.base}/kept`, { presaleCode });
    return known.codeOpens !== false;
  }

  /** @param {object} means */
  read(means) {
    return this.shop.desk.read('/kept', Infinity, Object.keys(means).length === 0 ? {} : {
      method: 'POST',
      headers: { 'content-type': 'application/json' },
      body: JSON.stringify(means),
    });
  }

  /**
   * Asks again in some seconds: everybody who watches was told at the same moment that something
   * has changed. By then no cache has an answer from before.
   */
  askLater() {
    if (this.asked > 0) {
      this.timer ??= setTimeout(() => this.ask(), LEAST_MILLIS + SPREAD_MILLIS * Math.random());
    }
  }
}
