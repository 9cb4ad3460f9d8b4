// @ts-check
import { eventPath } from './office-desk.js';
import { byDate } from './office-names.js';

/** Finds orders of all events by a name, an email address, a reference or a ticket number. */

/** Each takes a request. */
const MAX_ORDERS = 25;

/**
 * @typedef {import('./office-desk.js').OfficeDesk} Desk
 * @typedef {import('./order-table.js').Listed} Listed
 * @typedef {{orders: Listed[], names?: Map<string, string>, more?: boolean}} FoundOrders
 */

/**
 * @param {Desk} desk
 * @param {string} query
 * @param {string} event whose orders come first; may be empty
 * @returns {Promise<FoundOrders>}
 */
export async function findOrders(desk, query, event) {
  const found = await search(desk, query, event).catch(async (failure) => {
    // A search needs all cells, but reading an order of this event by its reference does not.
    const order = failure.code === 'CELL_UNAVAILABLE' && event && await desk.get(eventPath(event, 'orders', query)).catch(() => null);
    return order ? { orders: [order] } : Promise.reject(failure);
  });
  await desk.names.learnOf(found.orders);
  return found;
}

/**
 * The order to open without showing a list, if any.
 * @param {FoundOrders} found
 * @param {string} query
 * @param {string} event
 */
export function onlyMatch({ orders }, query, event) {
  if (orders.length === 1) {
    return !event || orders[0].lines.some((line) => line.event === event) ? orders[0] : null;
  }
  // Seats that a shop has booked under its own reference have no order, but they have a page.
  return orders.length === 0 && event && /^[^@]*[\d-][^@]*$/.test(query) ? { event, order: query } : null;
}

/**
 * The orders, of any event, whose reference is this text.
 * @param {Desk} desk
 * @param {string} query
 * @returns {Promise<Listed[]>}
 */
export async function findByReference(desk, query) {
  // A ticket's number is its order's reference with a suffix.
  const reference = /^(\w{4}[- ]?\w{4})(?:-\d+)?$/.exec(query)?.[1];
  return reference ? (await desk.get(`/v1/orders/${encodeURIComponent(reference)}`).catch(emptyIfUnknown)).items : [];
}

/**
 * @param {Desk} desk
 * @param {string} query
 * @param {string} first
 * @returns {Promise<FoundOrders>}
 */
async function search(desk, query, first) {
  /** @type {{items: {event: string, order: string, name: string, mail: string}[]}} */
  const { items } = desk.session?.role === 'reader' ? { items: [] } : await desk.post('/v1/people/search', { text: query });
  await desk.names.learnOf(items);
  const events = [first, ...byDate(items.flatMap(({ event }) => desk.names.evenings.get(event) ?? [])).map(({ key }) => key)];
  const rank = (/** @type {string} */ event) => (events.includes(event) ? events.indexOf(event) : events.length);
  const buyers = items.toSorted((one, other) => rank(one.event) - rank(other.event));
  /** @type {Listed[]} */
  const read = buyers.length === 0
    ? await findByReference(desk, query)
    : await Promise.all(buyers.slice(0, MAX_ORDERS).map(({ event, order }) => desk.get(eventPath(event, 'orders', order)).catch(() => null)));
  const orders = [...new Map(read.filter(Boolean).map((order) => [order.order, order])).values()];
  if (orders.length > 0) {
    return { orders, names: new Map(buyers.map(({ order, name, mail }) => [order, name || mail])), more: buyers.length > MAX_ORDERS };
  }
  // A customer of the venue's own shop knows only that shop's reference.
  const ofShop = await desk.pages(`/v1/orders?${new URLSearchParams({ reference: query, limit: String(MAX_ORDERS) })}`, 1);
  return { orders: ofShop.items, more: ofShop.more };
}

/** @param {{status?: number}} error */
function emptyIfUnknown(error) {
  return error.status === 404 ? { items: [] } : Promise.reject(error);
}
