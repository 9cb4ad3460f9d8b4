// @ts-check
import { PriceList } from './price-list.js';
import { wordsOf } from './refusal-words.js';
import { Refusal } from './shop-desk.js';
import { textsOf } from './texts.js';

const text = textsOf('shop');

const LEAST_MILLIS = 1000;
const SPREAD_MILLIS = 5000;

/**
 * @typedef {{code: string, opens: string[], mostOrders?: number, mostTickets?: number}} Taken
 * @typedef {import('./price-list.js').PriceDocument & {takesCodes?: boolean, code?: Taken}} Prices
 */

/** The code with which a shop's visitor sees more ticket types, or pays less. */
export class ShopCode {
  /** @param {import('./shop.js').Shop} shop */
  constructor(shop) {
    this.shop = shop;
    /** What the visitor typed; kept while its own order uses it up. */
    this.typed = '';
    /** What a link brought. */
    this.linked = '';
    /** What the code is for; null while none is in use. @type {Taken | null} */
    this.taken = null;
    /** What everybody pays; null until it is known. @type {Prices | null} */
    this.everybodys = null;
    /** @type {number | undefined} */
    this.timer = undefined;
    shop.addEventListener('change', () => this.giveTypes());
  }

  /** Whether the event has codes that somebody could type. */
  get offered() {
    return this.everybodys?.takesCodes === true;
  }

  /**
   * Takes what everybody pays from now on. Who has a code asks in some seconds what that makes of it: all were told at
   * the same moment.
   * @param {Prices} document
   */
  takePrices(document) {
    const changed = JSON.stringify(document) !== JSON.stringify(this.everybodys);
    this.everybodys = document;
    if (!this.taken) {
      this.shop.priceWatch.take(document, () => this.show(document));
    } else if (changed) {
      this.timer ??= setTimeout(() => {
        this.timer = undefined;
        this.again();
      }, LEAST_MILLIS + SPREAD_MILLIS * Math.random());
    }
  }

  /** @param {Prices} document */
  show(document) {
    const { shop } = this;
    shop.basket.prices = new PriceList(document);
    shop.fire('prices');
    shop.tell();
  }

  /**
   * Uses a code from now on, for a presale or for prices or for both.
   * @param {string} typed
   * @returns {Promise<string>} why it cannot be used; empty when it is in use
   */
  async enter(typed) {
    const { shop } = this;
    let early = false;
    try {
      early = (shop.sale.presale !== null || !this.offered) && await shop.keptSeats.isOpenTo(typed);
    } catch (error) {
      const refusal = refusalIn(error);
      if (refusal.passing) {
        return wordsOf(refusal, shop);
      }
    }
    const why = this.offered ? await this.take(typed) : text('codeRefused');
    if (early) {
      shop.terms.useCode(typed);
    }
    return early ? '' : why;
  }

  /**
   * @param {string} typed
   * @returns {Promise<string>}
   */
  async take(typed) {
    try {
      await this.ask(typed);
      return '';
    } catch (error) {
      return wordsOf(refusalIn(error), this.shop);
    }
  }

  /** Asks what a code makes of the prices, and uses it from now on. @param {string} typed */
  async ask(typed) {
    const { shop } = this;
    const document = await shop.desk.ask('POST', `${shop.desk.base}/prices`, { code: typed });
    this.typed = typed;
    const same = this.taken?.code === document.code.code;
    this.taken = document.code;
    if (same) {
      shop.priceWatch.take(document, () => this.show(document));
    } else {
      this.show(document);
    }
    shop.keep();
  }

  /** Takes up the code of a link, or the one from before the page was loaded again. @param {string | undefined} kept */
  async begin(kept) {
    const { shop, linked } = this;
    const typed = linked || kept || '';
    this.linked = '';
    if (typed && shop.sells) {
      this.typed = typed;
      const why = await this.enter(typed);
      if (why && !shop.till.open) {
        this.typed = '';
        shop.say(why, 'warn');
      }
    }
  }

  /** An order is done: it has used its code, or does so no more. @param {boolean} paid */
  async wasOrdered(paid) {
    if (paid && this.taken?.mostOrders === 1) {
      this.drop();
    } else if (!this.taken || (paid && this.taken.mostOrders)) {
      await this.again();
    }
  }

  /** Looks whether the code is still good for something, and for what; says so when it is not. */
  async again() {
    if (!this.typed) {
      return;
    }
    try {
      await this.ask(this.typed);
    } catch (error) {
      const refusal = refusalIn(error);
      if (!refusal.passing) {
        this.drop();
        this.shop.say(wordsOf(refusal, this.shop), 'warn');
      }
    }
  }

  /** Uses the code no more. */
  drop() {
    const { types } = this.shop.basket;
    const opened = this.taken?.opens ?? [];
    for (const [object, chosen] of types) {
      if (chosen.some((type) => opened.includes(type))) {
        types.delete(object);
      }
    }
    this.typed = '';
    this.taken = null;
    if (this.everybodys) {
      this.show(this.everybodys);
    }
    this.shop.keep();
  }

  /** Whether more of the held tickets need the code, or are cheaper by it, than it is for. */
  get exceeded() {
    const { taken, shop: { basket, held, prices } } = this;
    let tickets = 0;
    for (const object of taken?.mostTickets ? held.keys() : []) {
      const category = basket.categoryOf(object);
      tickets += basket.typesOf(object).filter((type) => taken?.opens.includes(type)
        || prices?.amount(category, type) !== prices?.full?.amount(category, type)).length;
    }
    return tickets > (taken?.mostTickets ?? Infinity);
  }

  /** The code as an order carries it. */
  coded() {
    return this.taken ? { code: this.typed } : {};
  }

  /** Gives held tickets of which nobody has said the type one that the code opens, as many as it is for. */
  giveTypes() {
    const { taken, shop } = this;
    const { basket, till, held, prices } = shop;
    if (!taken || taken.opens.length === 0 || till.ordering) {
      return;
    }
    const opened = (/** @type {string} */ type) => taken.opens.includes(type);
    let left = taken.mostTickets ?? Infinity;
    for (const types of basket.types.values()) {
      left -= types.filter(opened).length;
    }
    for (const object of held.keys()) {
      const type = prices?.typesOf(basket.categoryOf(object)).find(({ key }) => opened(key))?.key;
      if (type && left > 0 && !basket.types.has(object)) {
        basket.types.set(object, basket.typesOf(object).map((first) => (left-- > 0 ? type : first)));
      }
    }
  }
}

/** What the node refused; everything else is a failure. @param {unknown} error */
function refusalIn(error) {
  if (!(error instanceof Refusal)) {
    throw error;
  }
  return error;
}
