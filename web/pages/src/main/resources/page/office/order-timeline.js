// @ts-check
import { groupBy } from './group-by.js';
import { orderWords } from './office-words.js';
import { holderOf, pricesOf } from './order-state.js';
import { textsOf } from './texts.js';

/** Merges an order's audit records, emails and scans into one timeline. */

const text = textsOf('orders');

const OF_ORDER = 'order-';
const PAYMENTS = ['payment', 'deposit'];
const UNPAID = ['open', 'expired', 'failed', 'cancelled'];

/** With a reason, these states of an email have texts of their own. */
const WITH_REASON = new Map([['dropped', 'tooMany'], ['waiting', 'putOff']]);

/**
 * @typedef {import('./order-state.js').Order} Order
 * @typedef {import('./order-state.js').Ticket} Ticket
 * @typedef {import('./order-movements.js').Movement} Movement
 * @typedef {{event: string, index: number, at: string, what: string, label?: string, quantity?: number, detail?: string, total?: number, key?: string}} AuditRecord
 * @typedef {{at: string, title: string, note?: string, tone?: string, key?: string, places?: AuditRecord[], settles?: boolean, attempt?: boolean}} Entry
 */

/**
 * Returns the entries, newest first.
 * @param {Order} order
 * @param {AuditRecord[]} records each event's oldest first
 * @param {Ticket[]} tickets
 * @param {import('./order-state.js').Mail[]} mails
 * @param {Movement[]} movements
 * @returns {Entry[]}
 */
export function timelineOf(order, records, tickets, mails, movements) {
  const scans = tickets.flatMap(({ number, scans: own = [] }) => own.map(({ at, entrance, entered }) => (
    { at, title: entered ? text('checkedIn') : text('checkedOut'), note: [number, entrance].filter(Boolean).join(' · '), tone: entered ? 'good' : '' })));
  // Scans and emails may be timed to the second. They follow the changes of that second.
  const second = (/** @type {Entry} */ { at }) => Math.floor(Date.parse(at) / 1000);
  const entries = [...auditEntries(order, records, tickets, movements), ...mails.map((mail) => mailEntry(order, mail)), ...scans];
  return entries.sort((one, other) => second(one) - second(other)).reverse();
}

/**
 * @param {Order} order
 * @param {AuditRecord[]} records
 * @param {Ticket[]} tickets
 * @param {Movement[]} movements
 */
function auditEntries(order, records, tickets, movements) {
  /** @type {Entry[]} */
  const entries = [];
  /** @type {AuditRecord | undefined} */
  let previous;
  const byTime = records.toSorted((one, other) => Date.parse(one.at) - Date.parse(other.at));
  for (const together of groupBy(byTime, ({ at, index }) => `${at} ${index}`).values()) {
    let places = together.filter(({ what }) => what === 'booked' || what === 'released');
    for (const record of together.filter(({ what }) => what.startsWith(OF_ORDER))) {
      const payment = movements.find(({ kind, at = '' }) => PAYMENTS.includes(kind) && Date.parse(at) === Date.parse(record.at));
      const words = record.detail ? ticketChange(record, tickets) : orderChange(order, record, previous, places.length > 0, payment);
      entries.push({ at: record.at, key: record.key, places, ...words });
      places = [];
      previous = record;
    }
  }
  if (movements.every(({ at }) => at)) {
    nameMovements(order, entries, movements);
  } else {
    nameSettlements(order, entries.filter(({ settles }) => settles));
  }
  // An attempt and the extra time that it gets leave the same record.
  return entries.filter(({ attempt }, at) => !attempt || !entries[at - 1]?.attempt);
}

/**
 * @param {AuditRecord} record
 * @param {Ticket[]} tickets
 */
function ticketChange({ detail, at }, tickets) {
  const ticket = detail === 'transfer' ? tickets.find(({ transferredAt }) => transferredAt === at) : undefined;
  return { title: text(`ticket.${detail}`), note: [ticket?.number, holderOf(ticket, null)].filter(Boolean).join(' · ') };
}

/**
 * The audit log has only states and totals, so the kind of a change follows from the record before it.
 * @param {Order} order
 * @param {AuditRecord} record
 * @param {AuditRecord | undefined} previous
 * @param {boolean} moved whether places were booked or released
 * @param {Movement | undefined} payment one that was recorded at the same time
 * @returns {Omit<Entry, 'at'>}
 */
function orderChange(order, { what, total }, previous, moved, payment) {
  const state = what.slice(OF_ORDER.length).replace('_', '-');
  const amount = total === undefined || !order.currency ? '' : pricesOf(order)(total);
  const settlement = { title: text('timeline.settled'), settles: true };
  const method = order.paymentMethod;
  if (method && previous?.what === what && UNPAID.includes(state)) {
    return { title: text('timeline.attempt', { method: method.name }), attempt: true };
  }
  if (method?.late && state === 'refund-due' && !previous?.what.startsWith('order-refund')) {
    return { title: text('timeline.paidLate'), note: `${amount} · ${method.name}`, tone: 'warn' };
  }
  if (payment?.kind === 'deposit' && state === 'confirmed' && previous?.what === what && !moved) {
    return { title: text('timeline.deposit'), note: pricesOf(order)(payment.amount), tone: 'good' };
  }
  if (previous?.what === what) {
    const repriced = total !== previous.total;
    return moved || repriced || ['open', 'confirmed', 'failed', 'expired'].includes(state) ? { title: text('orderChanged'), note: repriced ? text('timeline.newTotal', { amount }) : '' } : settlement;
  }
  switch (state) {
    case 'open': return { title: text('timeline.created') };
    case 'confirmed': return { title: previous?.what === 'order-expired' ? text('timeline.bookedLate') : text('timeline.booked') };
    case 'captured': {
      const paid = payment ? pricesOf(order)(payment.amount) : amount;
      return { title: text('timeline.paid'), note: method ? `${paid} · ${method.name}` : paid, tone: 'good' };
    }
    case 'cancelled': return { title: text('timeline.cancelled') };
    case 'refund-due': return { title: moved ? text('timeline.cancelled') : orderWords(state).word };
    case 'refunded': return moved ? { title: text('timeline.cancelled') } : { ...settlement, title: orderWords(state).word };
    default: return { title: text('turned', { state: orderWords(state).word }) };
  }
}

/**
 * Refunds and further payments leave the same record. Without their times, they can be told apart unless an order has both.
 * @param {Order} order
 * @param {Entry[]} settlements oldest first
 */
function nameSettlements(order, settlements) {
  const { refunds, failedRefunds } = order;
  if (!failedRefunds && [0, settlements.length].includes(refunds.length)) {
    settlements.forEach((entry, at) => Object.assign(entry, refunds[at]
      ? { title: text('state.refunded'), note: pricesOf(order)(refunds[at].amount) } : { title: text('timeline.paid'), tone: 'good' }));
  }
}

/**
 * A movement names the entry of its time. A chargeback or a reversal also explains any other change that it caused.
 * @param {Order} order
 * @param {Entry[]} entries
 * @param {Movement[]} movements
 */
function nameMovements(order, entries, movements) {
  for (const { kind, amount, net, at = '' } of movements) {
    const entry = entries.find((each) => each.settles && Date.parse(each.at) === Date.parse(at)) ?? entries.find((each) => Date.parse(each.at) === Date.parse(at));
    const title = kind === 'refund' ? text('state.refunded') : text(`movement.${kind}`);
    const note = pricesOf(order)(amount);
    if (entry?.settles && net !== 0) {
      Object.assign(entry, PAYMENTS.includes(kind) ? { title: text('timeline.paid'), note, tone: 'good' } : { title, note });
    } else if (entry && (kind === 'chargeback' || kind === 'reversal')) {
      entry.note = [`${title} ${note}`, entry.note].filter(Boolean).join(' · ');
    }
  }
}

/**
 * @param {Order} order
 * @param {import('./order-state.js').Mail} mail
 * @returns {Entry}
 */
function mailEntry({ paymentMethod }, { kind, number, state, at, reason }) {
  // Only the tickets of a list that was imported without emails have no number.
  const outcome = number === 0 ? 'heldBack' : (reason && WITH_REASON.get(state)) || state;
  const late = kind === 'cancelled' && paymentMethod?.late;
  const subject = late ? text('timeline.paidLate') : kind.startsWith('message-') ? text('mailMessage') : text(`mail.${kind}`);
  return { at, title: text('timeline.mail', { subject }), note: text(`mailState.${outcome}`, { reason }), tone: reason ? 'warn' : '' };
}
