// @ts-check

/**
 * An order as the API tells it to its buyer; its description says more.
 * @typedef {{
 *   event: string, label: string, displayedLabel?: string, kind: string, section: string, row: string, quantity: number,
 *   categoryName: string, ticketType: string, ticketTypeName: string, price: number, fee: number,
 * }} Line
 * @typedef {{
 *   order: string, key: string, link: string, returnToken?: string, state: string, event: string, eventName: string, remainingMillis: number,
 *   lines: Line[], orderFee: number, total: number, currency: string, currencyDigits: number, saved?: number, code?: string,
 *   awaited?: object, corrected?: object, approval?: string, paymentLine?: import('./pay-line.js').PaymentLine,
 *   paymentMethod?: {method: string, name: string, late: boolean},
 * }} Order
 */

/** Whether an order is paid, or costs nothing. @param {{state: string}} order */
export function isPaid({ state }) {
  return state === 'confirmed' || state === 'captured';
}

/** An order's path below the event's. @param {{order: string}} name */
export function pathOf({ order }) {
  return `/orders/${encodeURIComponent(order)}`;
}
