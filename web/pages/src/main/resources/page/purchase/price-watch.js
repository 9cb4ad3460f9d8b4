// @ts-check
import { textsOf } from './texts.js';

const text = textsOf('map');

/** Spreads the requests of a crowd that saw the same change. */
const LEAST_MILLIS = 2000;
const SPREAD_MILLIS = 3000;

/** Browsers fire longer timers at once. */
const LONGEST_MILLIS = 2 ** 30;

/** Keeps the price tiers current, and tells the buyer when the basket's total changes. */
export class PriceWatch {
  /** @param {import('./shop.js').Shop} shop */
  constructor(shop) {
    this.shop = shop;
    /** The last change of the total, in words; empty for none. */
    this.notice = '';
    /** @type {number | undefined} */
    this.soonTimer = undefined;
    /** @type {number | undefined} */
    this.dateTimer = undefined;
  }

  /** The total of what is held, or else of what is chosen. */
  get total() {
    const { basket, held, selected } = this.shop;
    return basket.sum(held.size > 0 ? held : selected)?.total ?? 0;
  }

  /**
   * Replaces the prices, and announces what that does to the basket.
   * @param {import('./price-list.js').PriceDocument} document
   * @param {() => void} replace
   */
  take(document, replace) {
    const { shop, total } = this;
    const known = shop.prices !== null;
    replace();
    if (known && !shop.till.ordering) {
      this.compare(total, this.total);
    }
    clearTimeout(this.dateTimer);
    if (document.tiersChangeInMillis !== undefined) {
      this.dateTimer = setTimeout(() => this.soon(), Math.min(document.tiersChangeInMillis, LONGEST_MILLIS));
    }
  }

  /**
   * @param {number} shown
   * @param {number} now
   */
  compare(shown, now) {
    const { shop, shop: { prices } } = this;
    if (prices && shown !== now) {
      this.notice = text('totalChanged', { before: prices.money(shown), now: prices.money(now) });
      shop.say(this.notice, 'warn');
      shop.tell();
    }
  }

  /** Others have taken or returned tickets, which may have opened or closed a tier. */
  soon() {
    if (this.shop.prices?.availability.size && !this.shop.desk.signal.aborted) {
      this.soonTimer ??= setTimeout(() => {
        this.soonTimer = undefined;
        this.refresh();
      }, LEAST_MILLIS + SPREAD_MILLIS * Math.random());
    }
  }

  async refresh() {
    const { shop } = this;
    const document = await shop.desk.read('/prices', 1, { cache: 'no-cache' });
    if (document) {
      shop.takePrices(document);
    }
  }
}
