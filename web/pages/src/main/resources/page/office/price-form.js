// @ts-check
import { toInstant, toLocal } from './office-time.js';
import { majorText, minorUnits, retyped } from './office-words.js';
import { freeKey, keyOf } from './start-keys.js';
import { feeRateOf, grossOf, isOnTop, netOf, rateOf } from './tax-math.js';
import { textsOf } from './texts.js';

/** @import { PriceDocument, TicketType } from './price-list.js' */
/**
 * A field keeps its stored value until it is edited, because its text can be less exact: net prices are rounded, and times have no seconds.
 * @template T
 * @typedef {{text: string, stored?: T}} Field
 */
/**
 * @typedef {{key: string, label: string, color?: string}} Category
 * @typedef {{key: string, name: string, needsCode: boolean, amounts: Map<string, Field<number>>, quantity: string,
 *   from: Field<string>, until: Field<string>, after?: TypeFields}} TypeFields a new type has no key
 * @typedef {{zone: string, currencies: Map<string, number>, taxes: import('./tax-math.js').Taxes | null, live: boolean}} FormContext
 */

const text = textsOf('office');

/**
 * The prices of a free event. They are stated, because a live event without prices is not on sale.
 * @param {string} currency
 * @param {{key: string, name: string}} type
 * @param {{key: string}[]} categories
 */
export function freePrices(currency, type, categories) {
  const prices = categories.map(({ key }) => ({ category: key, ticketType: type.key, amount: 0 }));
  return { currency, feePerTicket: 0, feePerOrder: 0, ticketTypes: [{ ...type, needsCode: false, tier: {} }], prices };
}

/**
 * Whether prices say no more than that all tickets are free.
 * @param {PriceDocument} prices
 */
function isPlainlyFree({ ticketTypes: [first, ...others], prices }) {
  return prices.length > 0 && prices.every(({ amount }) => amount === 0) && others.length === 0 && !first.needsCode && !first.tier;
}

/** An event's prices as they are typed, and their conversion from and to the API. */
export class PriceForm {
  /**
   * @param {PriceDocument} prices
   * @param {FormContext} context
   * @param {string} defaultCurrency
   */
  constructor(prices, context, defaultCurrency) {
    this.context = context;
    // Without prices, only test mode gives tickets away.
    this.free = prices.currency ? isPlainlyFree(prices) : !context.live;
    this.currency = prices.currency || defaultCurrency;
    this.feePerTicket = this.amountField(prices.feePerTicket);
    this.feePerOrder = this.amountField(prices.feePerOrder);
    /** @type {TypeFields[]} */
    this.types = [];
    const stored = prices.ticketTypes.length > 0 ? prices.ticketTypes : [{ key: '', name: text('firstTicket') }];
    const byKey = new Map(stored.map((type) => [type.key, this.addType(type)]));
    for (const { category, ticketType, amount } of prices.prices) {
      const type = byKey.get(ticketType);
      type?.amounts.set(category, this.amountField(amount, type));
    }
  }

  get digits() {
    return this.context.currencies.get(this.currency) ?? 2;
  }

  /** The most tickets that the types' quantities allow; Infinity if one has none. */
  get totalQuantity() {
    return this.types.reduce((sum, { quantity }) => sum + (Number(quantity) || Infinity), 0);
  }

  /** @param {TicketType} type */
  addType({ key, name, needsCode = false, tier = {} } = { key: '', name: '' }) {
    const time = (/** @type {string | undefined} */ stored) => ({ text: toLocal(stored, this.context.zone), stored });
    /** @type {TypeFields} */
    const type = {
      key, name, needsCode, amounts: new Map(), quantity: String(tier.quantity ?? ''),
      from: time(tier.from), until: time(tier.until), after: this.types.find((earlier) => earlier.key === tier.after),
    };
    this.types.push(type);
    return type;
  }

  /**
   * Later tiers move up in the sequence, so that they do not go on sale early.
   * @param {TypeFields} type
   */
  removeType(type) {
    this.types = this.types.filter((other) => other !== type);
    this.types.filter(({ after }) => after === type).forEach((later) => (later.after = type.after));
  }

  /** @param {string} currency */
  setCurrency(currency) {
    const { digits } = this;
    this.currency = currency;
    if (digits !== this.digits) {
      for (const field of [this.feePerTicket, this.feePerOrder, ...this.types.flatMap(({ amounts }) => [...amounts.values()])]) {
        Object.assign(field, { text: retyped(field.text, digits, this.digits), stored: undefined });
      }
    }
  }

  /**
   * The tax rate that is added to a typed amount.
   * @param {TypeFields} [type] none for a fee
   */
  addedPercent(type) {
    const { taxes } = this.context;
    return isOnTop(taxes) ? (type ? rateOf(taxes, this.keyOf(type)) : feeRateOf(taxes)).percent : '0';
  }

  /**
   * @param {number} stored
   * @param {TypeFields} [type]
   * @returns {Field<number>}
   */
  amountField(stored, type) {
    return { text: majorText(netOf(stored, this.addedPercent(type)), this.digits), stored };
  }

  /**
   * The amount that buyers pay; NaN if the text is invalid.
   * @param {Field<number>} field
   * @param {TypeFields} [type]
   */
  gross(field, type) {
    const typed = minorUnits(field.text.trim() || '0', this.digits);
    return field.stored ?? (Number.isNaN(typed) ? typed : grossOf(typed, this.addedPercent(type)));
  }

  /** @param {Field<string>} field */
  instant(field) {
    return field.stored ?? toInstant(field.text, this.context.zone) ?? undefined;
  }

  /**
   * A new type's key follows its name. New types come last, so they never take a stored type's key.
   * @param {TypeFields} type
   */
  keyOf(type) {
    if (type.key) {
      return type.key;
    }
    /** @type {string[]} */
    const keys = [];
    this.types.forEach(({ key, name }) => keys.push(key || freeKey(name === text('firstTicket') ? 'adult' : keyOf(name) || 'type', keys)));
    return keys[this.types.indexOf(type)];
  }

  /**
   * The request body. Throws an error for the organiser if a field is invalid.
   * @param {Category[]} categories
   */
  toBody(categories) {
    if (this.free) {
      const [first] = this.types;
      return freePrices(this.currency, { key: this.keyOf(first), name: first.name || text('firstTicket') }, categories);
    }
    return {
      currency: this.currency,
      feePerTicket: this.validAmount(this.feePerTicket, text('ticketFee')),
      feePerOrder: this.validAmount(this.feePerOrder, text('orderFee')),
      ticketTypes: this.types.map((type) => ({ key: this.keyOf(type), name: type.name, needsCode: type.needsCode, tier: this.tierOf(type) })),
      prices: categories.flatMap(({ key, label }) => this.types.flatMap((type) => {
        const field = type.amounts.get(key);
        return field?.text.trim() ? [{ category: key, ticketType: this.keyOf(type), amount: this.validAmount(field, `${label || key}, ${type.name}`, type) }] : [];
      })),
    };
  }

  /** @param {TypeFields} type */
  tierOf({ quantity, from, until, after }) {
    return { quantity: Number(quantity) || undefined, from: this.instant(from), until: this.instant(until), after: after && this.keyOf(after) };
  }

  /**
   * @param {Field<number>} field
   * @param {string} ticket the field's name
   * @param {TypeFields} [type]
   */
  validAmount(field, ticket, type) {
    const amount = this.gross(field, type);
    if (Number.isNaN(amount)) {
      const { digits, currency } = this;
      const typed = field.text;
      throw new Error(digits > 0 ? text('noAmount', { ticket, typed, digits }) : text('noWholeAmount', { ticket, typed, currency }));
    }
    return amount;
  }
}
