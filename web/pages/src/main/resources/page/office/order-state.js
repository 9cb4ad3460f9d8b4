// @ts-check
import { groupBy } from './group-by.js';
import { money, orderWords } from './office-words.js';
import { textsOf } from './texts.js';

/** An order as the API gives it to staff, and what follows from its fields. */

const text = textsOf('orders');

/**
 * @typedef {import('./correction-money.js').Line & {categoryName: string}} Line
 * @typedef {{
 *   order: string, event: string, state: string, lines: Line[], orderFee: number, total: number, currency: string, currencyDigits: number,
 *   openedAt: string, refundDue: number, refunded: number, key: string, link: string, payment: string, buyer?: string, reference?: string,
 *   source?: Record<string, string>, code?: string, saved?: number, awaited?: {way: string, until: string, amount?: number}, paymentsDue: {payment: string, amount: number}[],
 *   refunds: {refund: string, amount: number}[], failedRefunds?: string[], paymentMethod?: {name: string, refundableUntil?: string, late: boolean},
 *   corrected?: {times: number, returned: Line[], kept: number, allowance: number, paid: number, owed: number},
 * }} Order
 * @typedef {{
 *   ticket: string, number: string, event: string, label: string, ticketType?: string, name: string, mail: string, invited: string,
 *   transferredAt?: string, scans?: {at: string, entrance: string, entered: boolean}[], cancelled?: boolean, refundable?: boolean,
 *   price?: number, fee?: number,
 *   resale: {status: string, returnable: boolean, transferable: boolean},
 * }} Ticket
 * @typedef {{items: Ticket[], cancelled?: Ticket[], returnOrder?: string[]}} Holders
 * @typedef {{kind: string, number: number, state: string, at: string, reason: string}} Mail
 * @typedef {{
 *   name: string, mail: string, language: string, marketingConsentAt?: string, keptUntil?: string, mails?: Mail[],
 *   checkout?: {termsAcceptedAt?: string, answers: {question: string, answer: string}[]},
 * }} Buyer
 */

/**
 * @param {{currency: string, currencyDigits: number}} order
 * @returns {(amount: number) => string}
 */
export function pricesOf({ currency, currencyDigits }) {
  return (amount) => money(amount, currency, currencyDigits);
}

/** @param {{state: string, total: number}} order */
export function hasTickets({ state, total }) {
  return state === 'captured' || (state === 'confirmed' && total === 0);
}

/**
 * The state alone stays "captured" through partial refunds and exchanges.
 * @param {{state: string, total: number, refundDue: number, refunded?: number, corrected?: {owed: number, kept?: number}}} order
 * @param {number} [underWay] the amount that the provider is refunding, if known
 */
export function orderBadge({ state, total, refundDue, refunded = 0, corrected }, underWay = 0) {
  const partly = { ...orderWords('refunded'), word: text('partlyRefunded') };
  if (refundDue > 0) {
    return underWay >= refundDue ? { word: text('refundUnderWay'), sign: '…', tone: '' } : orderWords('refund-due');
  }
  if (state === 'captured' && corrected?.owed) {
    return { ...orderWords('refund-due'), word: text('stillToPay') };
  }
  if (state === 'captured' && corrected && refunded > 0) {
    return total > 0 ? partly : orderWords('refunded');
  }
  if (state === 'refunded' && corrected?.kept) {
    return refunded > 0 ? partly : orderWords('cancelled');
  }
  return orderWords(state, total);
}

/**
 * Equal for the tickets of one place and type.
 * @param {{event: string, label: string, ticketType?: string}} ticket
 */
export function kindOf({ event, label, ticketType }) {
  return JSON.stringify([event, label, ticketType]);
}

/**
 * All tickets of an order, by number. Without a return order, a correction cannot name a ticket, so only one that is alone of its kind is refundable.
 * @param {Holders} holders
 * @returns {Ticket[]}
 */
export function allTickets({ items, cancelled = [], returnOrder }) {
  const kinds = groupBy(items.filter(({ resale }) => resale.status !== 'resold'), kindOf);
  const listed = items.map((ticket) => ({ ...ticket, refundable: Boolean(returnOrder) || kinds.get(kindOf(ticket))?.length === 1 }));
  return [...listed, ...cancelled.map((ticket) => ({ ...ticket, cancelled: true }))].sort(byNumber);
}

const { compare } = new Intl.Collator('en', { numeric: true });

/**
 * @param {Ticket} one
 * @param {Ticket} other
 */
export function byNumber(one, other) {
  return compare(one.number, other.number);
}

/**
 * The name and address of a ticket's holder; empty if they are unknown or erased.
 * @param {Ticket | undefined} ticket
 * @param {Buyer | null} buyer
 */
export function holderOf(ticket, buyer) {
  const person = ticket?.transferredAt || ticket?.mail ? ticket : buyer;
  return [person?.name, person?.mail].filter(Boolean).join(', ');
}
