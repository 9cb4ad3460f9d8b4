// @ts-check
import { eventPath } from './office-desk.js';
import { counterTickets } from './office-total.js';

const HOLD_MILLIS = 600_000;

/**
 * @typedef {import('./correction-money.js').Order & {eventName: string, link: string}} Order
 * @typedef {{
 *   till: string, name: string, currency: string, currencyDigits: number, openedAt: string, closedAt?: string, change: number,
 *   sums: {orders: number, cash: number, terminal: number, cashReturned: number, terminalReturned: number},
 *   expected: number, counted?: number, difference?: number,
 * }} Till
 * @typedef {{label: string, quantity: number}} Place
 * @typedef {import('./office-choice.js').OfficeChoice} OfficeChoice
 */

/**
 * One sale at a till after the other: places are held, become an order, and that is paid. The order says what it costs.
 * A sale that breaks off half way leaves nothing behind: its places go back by themselves.
 */
export class TillDesk {
  /**
   * @param {any} desk asks the node
   * @param {string} event
   */
  constructor(desk, event) {
    this.desk = desk;
    this.event = event;
    this.token = '';
    /** What the token holds, as text: is something else wanted, another token holds that. */
    this.held = '';
  }

  /**
   * Holds the best places that are left.
   * @param {number} count
   * @param {string} category any when it is empty
   * @returns {Promise<Place[]>}
   */
  async best(count, category) {
    const { objects } = await this.hold({ bestAvailable: { count, categories: category ? [category] : [], fallbacks: ['scattered', 'acrossSections', 'area'] } });
    const places = objects.map((/** @type {Place} */ { label, quantity = 1 }) => ({ label, quantity }));
    this.held = named(places);
    return places;
  }

  /** @param {object} wanted */
  async hold(wanted) {
    await this.leave();
    this.token = (await this.desk.post('/v1/hold-tokens', { holdMillis: HOLD_MILLIS })).holdToken;
    return this.desk.post(eventPath(this.event, 'holds'), { holdToken: this.token, ignoreChannels: true, ...wanted });
  }

  /** Gives back what is held and not ordered; without an answer its time ends. */
  async leave() {
    const { token } = this;
    this.token = '';
    this.held = '';
    if (token) {
      // The event's route waits for no other shard.
      await this.desk.delete(eventPath(this.event, 'hold-tokens', token)).catch(() => null);
    }
  }

  /**
   * Makes an order of what is chosen.
   * @param {OfficeChoice} choice
   * @param {{code: string, withoutFees: boolean, complimentary: boolean}} terms
   * @returns {Promise<Order>}
   */
  async order(choice, { code, withoutFees, complimentary }) {
    const places = [...choice.selected].map(([object, quantity]) => ({ label: choice.chart.labels[object], quantity }));
    if (this.held !== named(places)) {
      await this.hold({ objects: places });
      this.held = named(places);
    }
    const wish = { holdToken: this.token, items: itemsOf(choice), ...(complimentary ? { complimentary } : code && { code }), ...(withoutFees && { withoutFees }) };
    const order = await this.desk.post(eventPath(this.event, 'orders'), wish);
    this.token = '';
    this.held = '';
    return order;
  }

  /**
   * Books an order whose money, if it has a price, no till has taken. The payment is named after the order, so that
   * a second attempt after a lost response records the same payment instead of a duplicate.
   * @param {Order} order
   * @returns {Promise<Order>}
   */
  async payExternally({ event, order, total }) {
    const body = { payment: total > 0 ? `box-office-${order}` : '' };
    // A payment alone would be recorded even for an order that has expired, as a refund that is due.
    const confirmed = await this.desk.post(eventPath(event, 'orders', order, 'confirmation'), body);
    return total > 0 ? this.desk.post(eventPath(event, 'orders', order, 'payments'), body) : confirmed;
  }

  /**
   * Its places are free again.
   * @param {Order} order
   */
  giveUp(order) {
    return this.desk.post(eventPath(order.event, 'orders', order.order, 'cancellation'), {});
  }
}

/** @param {Place[]} places */
function named(places) {
  return places.map(({ label, quantity }) => `${quantity} ${label}`).sort().join('\n');
}

/**
 * What is chosen as an order has it: each category's tickets of other types go to its first places.
 * @param {OfficeChoice} choice
 */
function itemsOf(choice) {
  const { chart, prices, selected } = choice;
  if (!prices || prices.free) {
    return [...selected].map(([object, quantity]) => ({ label: chart.labels[object], quantity }));
  }
  /** @type {Map<string, string[]>} */
  const types = new Map();
  for (const { category, type, quantity } of (counterTickets(choice) ?? []).toReversed()) {
    types.set(category.key, [...types.get(category.key) ?? [], ...Array(quantity).fill(type.key)]);
  }
  const items = [];
  for (const [object, quantity] of selected) {
    const left = types.get(chart.categories[chart.category[object]].key) ?? [];
    /** @type {Map<string, number>} */
    const counts = new Map();
    left.splice(0, quantity).forEach((type) => counts.set(type, (counts.get(type) ?? 0) + 1));
    for (const [ticketType, tickets] of counts) {
      items.push({ label: chart.labels[object], quantity: tickets, ticketType });
    }
  }
  return items;
}
