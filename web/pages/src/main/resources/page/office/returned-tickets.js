// @ts-check
import { groupBy } from './group-by.js';
import { kindOf } from './order-state.js';
import { ticketCount } from './seat-words.js';

/** @typedef {import('./order-state.js').Ticket} Ticket */
/** @typedef {import('./correction-money.js').Line} Line */

/** The tickets that a clerk has chosen to take back. Each kind has a queue of its valid tickets, of which the first ones are chosen. */
export class ReturnedTickets {
  /** @param {Ticket | null} first the ticket that is chosen at the start */
  constructor(first) {
    this.first = first;
    /** @type {Map<string, number>} how many tickets of each kind go back */
    this.counts = new Map(first ? [[kindOf(first), 1]] : []);
    /** @type {Map<string, Ticket[]>} */
    this.queues = new Map();
    /** Whether the request can name the tickets. Otherwise it has only their quantities, and the node chooses. */
    this.named = false;
    this.unavailable = false;
  }

  /** @param {import('./order-state.js').Holders} holders */
  load({ items, returnOrder }) {
    const ranks = new Map([this.first?.number, ...(returnOrder ?? []).filter((number) => number !== this.first?.number)].map((number, rank) => [number, rank]));
    const valid = items.filter(({ resale }) => resale.status !== 'resold');
    this.queues = groupBy(valid.sort((one, other) => (ranks.get(one.number) ?? ranks.size) - (ranks.get(other.number) ?? ranks.size)), kindOf);
    this.named = Boolean(returnOrder);
  }

  /** @param {string} kind */
  count(kind) {
    return this.counts.get(kind) ?? 0;
  }

  /** @param {string} kind */
  queue(kind) {
    return this.queues.get(kind) ?? [];
  }

  /** @param {string} kind */
  chosen(kind) {
    return this.queue(kind).slice(0, this.count(kind));
  }

  /**
   * Whether the node would choose among tickets of different prices that the page could not load.
   * @param {[string, Line[]][]} kinds the order's lines
   */
  hasUnknownAmount(kinds) {
    return kinds.some(([kind, lines]) => this.unavailable && new Set(lines.map(({ price, fee }) => price + fee)).size > 1
      && this.count(kind) > 0 && this.count(kind) < ticketCount(lines));
  }

  /** @param {Ticket} ticket */
  toggle(ticket) {
    const kind = kindOf(ticket);
    const count = this.count(kind) + (this.chosen(kind).includes(ticket) ? -1 : 1);
    const others = this.queue(kind).filter((other) => other !== ticket);
    others.splice(Math.min(count, this.count(kind)), 0, ticket);
    this.queues.set(kind, others);
    this.counts.set(kind, count);
  }

  /**
   * What goes back, at the prices that the node will refund, and the request's fields for it.
   * @param {[string, Line[]][]} kinds the order's lines
   * @returns {{lines: Line[], fields: {tickets?: string[], returned?: object[]}}}
   */
  of(kinds) {
    if (this.named && kinds.every(([kind]) => this.queue(kind).length >= this.count(kind))) {
      const lines = kinds.flatMap(([kind, [line]]) => this.chosen(kind).map(({ price = 0, fee = 0 }) => ({ ...line, price, fee, quantity: 1 })));
      return { lines, fields: lines.length > 0 ? { tickets: kinds.flatMap(([kind]) => this.chosen(kind).map(({ number }) => number)) } : {} };
    }
    const lines = kinds.flatMap(([kind, ofKind]) => firstTickets(ofKind, this.count(kind)));
    const returned = lines.map(({ event, label, quantity, ticketType }) => ({ event, label, quantity, ...(ticketType ? { ticketType } : {}) }));
    return { lines, fields: lines.length > 0 ? { returned } : {} };
  }
}

/**
 * Unnamed tickets of one kind are taken from their first line.
 * @param {Line[]} lines
 * @param {number} count
 */
function firstTickets(lines, count) {
  let left = count;
  return lines.flatMap((line) => {
    const quantity = Math.min(left, line.quantity);
    left -= quantity;
    return quantity > 0 ? [{ ...line, quantity }] : [];
  });
}
