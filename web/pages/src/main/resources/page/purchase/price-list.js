// @ts-check
import { amountOf } from './formats.js';
import { textsOf } from './texts.js';

const text = textsOf('map');

/**
 * @typedef {{key: string, name: string, needsCode?: boolean, tier?: Tier}} TicketType
 * @typedef {{quantity?: number, from?: string, until?: string, after?: string}} Tier
 * @typedef {{ticketType: string, status: string, remaining?: number}} Availability
 * @typedef {{category: string, ticketType: string, amount: number}} Price
 * @typedef {{currency: string, currencyDigits: number, feePerTicket: number, feePerOrder: number, ticketTypes: TicketType[], prices: Price[],
 *   fullPrices?: Price[] | null, availability?: Availability[], tiersChangeInMillis?: number}} PriceDocument
 * @typedef {{tickets: number, fees: number, total: number, saved: number, displayed: number}} Sum `displayed` adds up the displayed prices
 */

/** What an event's tickets cost: the answer of GET /v1/events/{event}/prices, made easy to ask. */
export class PriceList {
  /** @param {PriceDocument} document */
  constructor(document) {
    this.currency = document.currency;
    this.digits = document.currencyDigits;
    this.feePerTicket = document.feePerTicket;
    this.feePerOrder = document.feePerOrder;
    this.ticketTypes = document.ticketTypes;
    /** Empty without price tiers. */
    this.availability = new Map(document.availability?.map((type) => [type.ticketType, type]));
    this.amounts = new Map(
      document.prices.map(({ category, ticketType, amount }) => [`${category}\n${ticketType}`, amount]),
    );
    /** What the same costs without the visitor's code; null where there is none. @type {PriceList | null} */
    this.full = document.fullPrices ? new PriceList({ ...document, prices: document.fullPrices, fullPrices: null }) : null;
  }

  /** Whether nothing costs anything. */
  get free() {
    return this.currency === '';
  }

  /**
   * What a ticket costs, in minor units; undefined where the type is not offered.
   * @param {string} category
   * @param {string} ticketType
   */
  amount(category, ticketType) {
    return this.free ? 0 : this.amounts.get(`${category}\n${ticketType}`);
  }

  /**
   * The ticket types that are on sale in a category.
   * @param {string} category
   */
  typesOf(category) {
    return this.ticketTypes.filter(({ key }) => this.amount(category, key) !== undefined && this.statusOf(key) === 'on-sale');
  }

  /** @param {string} ticketType */
  statusOf(ticketType) {
    return this.availability.get(ticketType)?.status ?? 'on-sale';
  }

  /**
   * The tier that one more ticket of a type falls into; empty if none has a ticket left.
   * @param {string} wanted
   * @param {string[]} taken the types of the order's other tickets
   * @returns {string}
   */
  tierFor(wanted, taken) {
    const { status = 'on-sale', remaining = Infinity } = this.availability.get(wanted) ?? {};
    if (status !== 'ended' && taken.filter((type) => type === wanted).length < remaining) {
      return wanted;
    }
    const next = this.ticketTypes.find(({ tier }) => tier?.after === wanted);
    const later = next?.tier?.from && this.statusOf(next.key) === 'upcoming' && Date.parse(next.tier.from) > Date.now();
    return next && !later ? this.tierFor(next.key, taken) : '';
  }

  /**
   * The types that an order's tickets get: those that do not fit into their tier move to the next.
   * @param {string[]} wanted
   */
  inTiers(wanted) {
    /** @type {string[]} */
    const taken = [];
    wanted.forEach((type) => taken.push(this.tierFor(type, taken) || type));
    return taken;
  }

  /**
   * What a buyer pays for one ticket, with all fees; undefined where the type is not offered.
   * @param {string} category
   * @param {string} ticketType
   */
  withFees(category, ticketType) {
    const amount = this.amount(category, ticketType);
    return amount && displayedPrice(amount, this.feePerTicket, this.feePerOrder);
  }

  get hasFees() {
    return this.feePerTicket + this.feePerOrder > 0;
  }

  /**
   * The categories of which nothing can be bought, by their indexes: others have prices, they have none.
   * @param {{key: string}[]} categories
   */
  unpriced(categories) {
    return this.free ? [] : [...categories.keys()].filter((at) => this.typesOf(categories[at].key).length === 0);
  }

  /**
   * The ticket type that a category's tickets have when nothing is said; empty when all is free.
   * @param {string} category
   */
  firstTypeOf(category) {
    return this.typesOf(category)[0]?.key ?? '';
  }

  /**
   * What a category's tickets cost with all fees: "€65", "€40–€65", or nothing where all is free.
   * @param {string} category
   */
  range(category) {
    const amounts = /** @type {number[]} */ (this.typesOf(category).map(({ key }) => this.withFees(category, key)));
    if (this.free || amounts.length === 0) {
      return '';
    }
    const [least, most] = [Math.min(...amounts), Math.max(...amounts)];
    return least === most ? this.short(least) : text('priceRange', { least: this.short(least), most: this.short(most) });
  }

  /**
   * What a category's default ticket costs with all fees; undefined when it has none.
   * @param {string} category
   */
  amountOf(category) {
    return this.withFees(category, this.firstTypeOf(category));
  }

  /**
   * The amounts of some categories, the least first; none where all is free.
   * @param {{key: string}[]} categories
   */
  amountsOf(categories) {
    const amounts = this.free ? [] : categories.map(({ key }) => this.amountOf(key)).filter((amount) => amount !== undefined);
    return [...new Set(amounts)].sort((one, other) => one - other);
  }

  /**
   * What tickets cost together, as the node counts an order of them: `{tickets, fees, total}`, and how much is `saved` by
   * a code.
   * @param {{category: string, ticketType: string, quantity: number}[]} tickets by their keys; what is not offered costs nothing
   * @returns {Sum}
   */
  sum(tickets) {
    const priced = tickets
      .map(({ category, ticketType, quantity }) => ({ quantity, price: this.amount(category, ticketType) ?? 0 }))
      .filter(({ price }) => price > 0);
    const prices = priced.reduce((sum, { quantity, price }) => sum + quantity * price, 0);
    const fees = priced.reduce((sum, { quantity }) => sum + quantity * this.feePerTicket, 0)
      + (priced.length > 0 ? this.feePerOrder : 0);
    const total = prices + fees;
    const displayed = priced.reduce((sum, { quantity, price }) => sum + quantity * displayedPrice(price, this.feePerTicket, this.feePerOrder), 0);
    return { tickets: prices, fees, total, displayed, saved: this.full ? this.full.sum(tickets).total - total : 0 };
  }

  /**
   * An amount as people write it.
   * @param {number} amount
   */
  money(amount) {
    return money(amount, this.currency, this.digits);
  }

  /**
   * An amount as short as it can be: "€240", "€59.50".
   * @param {number} amount
   */
  short(amount) {
    return amount % 10 ** this.digits === 0 ? amountOf(amount, this.currency, this.digits, 0) : this.money(amount);
  }
}

/**
 * The price that buyers see for a ticket, from the map to the order's page: what an order of that ticket alone costs.
 * @param {number} price with tax, after any promo code
 * @param {number} ticketFee
 * @param {number} orderFee
 */
export function displayedPrice(price, ticketFee, orderFee) {
  return price + ticketFee + (price > 0 ? orderFee : 0);
}

/**
 * An amount in minor units as people write it.
 * @param {number} amount
 * @param {string} currency
 * @param {number} digits
 */
export function money(amount, currency, digits) {
  return currency === '' ? text('costsNothing') : amountOf(amount, currency, digits);
}
