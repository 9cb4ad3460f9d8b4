// @ts-check

/** @typedef {import('./seat-words.js').Line & {ticketType: string, ticketTypeName: string, category: string, price: number, fee: number, total: number}} Line */
/**
 * @typedef {{order: string, state: string, event: string, lines: Line[], total: number, currency: string, currencyDigits: number, refundDue: number,
 *   corrected?: {times: number, kept: number, owed: number, allowance?: number}, eventName?: string, refunded?: number, payment?: string, awaited?: {way: string, until: string, amount?: number},
 *   paymentMethod?: {name: string}, failedRefunds?: string[]}} Order
 */
/** @typedef {{label: string, category: string, quantity: number}} Place */
/** @typedef {{label: string, quantity: number, ticketType?: string, price?: number}} Taken */

/**
 * What a ticket of a place costs now with its fee; of a ticket type where its category has that one, else of its first.
 * @param {import('./price-list.js').PriceList} prices
 * @param {string} category
 * @param {string} wanted
 */
export function priceNow(prices, category, wanted) {
  const ticketType = prices.amount(category, wanted) === undefined ? prices.firstTypeOf(category) : wanted;
  const amount = prices.amount(category, ticketType) ?? 0;
  return { ticketType, price: amount + (amount > 0 ? prices.feePerTicket : 0) };
}

/**
 * The places that an order gets, and what they cost: as they are sold now, or as those that they take the place of.
 * @param {Place[]} places
 * @param {Line[]} returned
 * @param {import('./price-list.js').PriceList} prices
 * @param {(old: Line, category: string, price: number) => boolean} asBefore whether a place with this current price costs as much as the old one
 * @returns {{taken: Taken[], cost: number, mixed: boolean}} `mixed` if one area would replace tickets of different types or prices
 */
export function newPlaces(places, returned, prices, asBefore) {
  const tickets = returned.flatMap((line) => Array.from({ length: line.quantity }, () => line));
  let cost = 0;
  let mixed = false;
  const taken = places.map(({ label, category, quantity }) => {
    const [old, ...others] = tickets.splice(0, quantity);
    mixed ||= others.some(({ ticketType, price, fee }) => ticketType !== old.ticketType || price + fee !== old.price + old.fee);
    const now = priceNow(prices, category, old?.ticketType ?? '');
    // Who bought without fees, as at the counter, pays none for another seat.
    const bare = old?.price > 0 && old.fee === 0 && now.price > 0 && prices.feePerTicket > 0 ? now.price - prices.feePerTicket : undefined;
    const same = old && asBefore(old, category, now.price) ? old.price + old.fee : bare;
    cost += quantity * (same ?? now.price);
    return { label, quantity, ...(now.ticketType ? { ticketType: now.ticketType } : {}), ...(same === undefined ? {} : { price: same }) };
  });
  return { taken, cost, mixed };
}

/**
 * What is to be returned to the buyer after a change; less than 0 for what is still to be paid.
 * @param {Order} order
 * @param {Line[]} returned
 * @param {number} cost of the new places
 * @param {number} kept
 * @param {number} allowance
 */
export function balance(order, returned, cost, kept, allowance) {
  const before = order.refundDue - (order.corrected?.owed ?? 0);
  if (cost === 0 && count(returned) === count(order.lines)) {
    // The order ends: its own fee goes back, too, and what was kept before stays.
    return before + order.total - (order.corrected?.kept ?? 0) - kept;
  }
  return before + returned.reduce((sum, { quantity, price, fee }) => sum + quantity * (price + fee), 0) - cost - kept + allowance;
}

/**
 * Whether the refund may be less than {@link balance} says. Goodwill that exceeds what is left in its date counts towards it, and the order does not
 * tell that date.
 * @param {Order} order
 * @param {Line[]} returned
 * @param {string} destination the event of the new places; empty without any
 */
export function mayOffsetGoodwill({ lines, corrected }, returned, destination) {
  const ends = !destination && count(returned) === count(lines);
  const countIn = (/** @type {Line[]} */ some, /** @type {unknown} */ event) => count(some.filter((line) => line.event === event));
  return Boolean(corrected?.allowance) && !ends && returned.some(({ event }) => event !== destination && countIn(returned, event) === countIn(lines, event));
}

/** @param {Line[]} lines */
function count(lines) {
  return lines.reduce((sum, { quantity }) => sum + quantity, 0);
}
