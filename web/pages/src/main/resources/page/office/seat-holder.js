// @ts-check
import { eventPath } from './office-desk.js';
import { holderOf } from './order-state.js';

/**
 * The name and address of whoever has a seat: its buyer, or the recipient of a transfer. Empty if that is unknown, or hidden from this role.
 * @param {import('./office-desk.js').OfficeDesk} desk
 * @param {string} event
 * @param {{label: string, keptByOrder?: string}} seat
 */
export async function seatHolder(desk, event, { label, keptByOrder }) {
  if (!keptByOrder || desk.session?.role === 'reader') {
    return '';
  }
  const [buyer, holders] = await Promise.all(['buyer', 'holders'].map((part) => desk.get(eventPath(event, 'orders', keptByOrder, part)).catch(() => null)));
  /** @type {import('./order-state.js').Ticket[] | undefined} */
  const tickets = holders?.items;
  return tickets ? holderOf(tickets.find((ticket) => ticket.event === event && ticket.label === label), buyer) : '';
}
