// @ts-check

/**
 * An order as the API tells it to its buyer; its description says more.
 * @typedef {{
 *   event: string, label: string, displayedLabel?: string, kind: string, section: string, row: string, quantity: number,
 *   categoryName: string, ticketType: string, ticketTypeName: string, price: number, fee: number,
 * }} Line
 * @typedef {{times?: number, allowance?: number, owed?: number}} Corrected
 * @typedef {{
 *   order: string, key: string, link: string, returnToken?: string, state: string, event: string, eventName: string, remainingMillis: number,
 *   lines: Line[], orderFee: number, total: number, currency: string, currencyDigits: number, saved?: number, code?: string,
 *   awaited?: {amount?: number}, corrected?: Corrected, approval?: string, paymentLine?: import('./pay-line.js').PaymentLine,
 *   paymentMethod?: {method: string, name: string, late: boolean},
 * }} Order
 */

/** Whether an order is paid, or costs nothing. @param {{state: string}} order */
export function isPaid({ state }) {
  return state === 'confirmed' || state === 'captured';
}

/**
 * What is still to be paid for a booked order: the rest of a reservation, or the difference after a change. An older node knows no deposits.
 * @param {{total: number, awaited?: {amount?: number}, corrected?: Corrected}} order
 */
export function balanceOf({ total, awaited, corrected }) {
  return awaited ? awaited.amount ?? total : corrected?.owed ?? 0;
}

/**
 * What has been paid for a reservation so far.
 * @param {{total: number, awaited?: {amount?: number}}} order
 */
export function depositOf(order) {
  return order.awaited ? order.total - balanceOf(order) : 0;
}

/**
 * Whether an order's tickets or total have changed. An order that was merely paid in parts has `corrected` too.
 * @param {{corrected?: Corrected}} order
 */
export function isChanged({ corrected }) {
  return Boolean(corrected?.times || corrected?.allowance);
}

/** An order's path below the event's. @param {{order: string}} name */
export function pathOf({ order }) {
  return `/orders/${encodeURIComponent(order)}`;
}
