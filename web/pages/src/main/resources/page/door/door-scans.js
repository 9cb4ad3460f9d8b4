// @ts-check

/** What phones have noted of an event's tickets, and what follows from it. The node's class CheckInTally passes the same test vectors, check-in.json. */

export const IN = 0;
export const OUT = 1;
export const UNDONE = 2;

const BYTES = 15;
const STEP_BITS = 0x03;
const BY_HAND = 0x40;
const UNSURE = 0x80;

/**
 * A ticket of an event.
 * @typedef {{object: number, ordinal: number, order: number}} Ticket
 *
 * A step of a ticket; `seconds` is Unix time, `unsure` says that the phone's clock was wrong.
 * @typedef {Ticket & {seconds: number, step: number, byHand: boolean, unsure: boolean}} Scan
 *
 * @typedef {{phone: string, entrance: string, scan: Scan}} Entry
 * @typedef {{inside: boolean, entries: Entry[], twice: [Entry, Entry][]}} History
 */

/** @param {Ticket} ticket */
export const nameOf = ({ object, ordinal, order }) => `${object}.${ordinal}.${order}`;

/** A scan as the node keeps it. @param {Scan} scan */
export function textOf({ object, ordinal, order, seconds, step, byHand, unsure }) {
  const view = new DataView(new ArrayBuffer(BYTES));
  view.setUint8(0, object >>> 16);
  view.setUint16(1, object & 0xffff);
  view.setUint16(3, ordinal);
  view.setUint8(5, Math.floor(order / 2 ** 32));
  view.setUint32(6, order % 2 ** 32);
  view.setUint32(10, seconds);
  view.setUint8(14, step | (byHand ? BY_HAND : 0) | (unsure ? UNSURE : 0));
  return btoa(String.fromCharCode(...new Uint8Array(view.buffer))).replace(/\+/g, '-').replace(/\//g, '_');
}

/** @param {string} text @returns {Scan} */
export function scanOf(text) {
  const bytes = Uint8Array.from(atob(text.replace(/-/g, '+').replace(/_/g, '/')), (letter) => letter.charCodeAt(0));
  const view = new DataView(bytes.buffer);
  const flags = view.getUint8(14);
  return {
    object: view.getUint8(0) * 2 ** 16 + view.getUint16(1),
    ordinal: view.getUint16(3),
    order: view.getUint8(5) * 2 ** 32 + view.getUint32(6),
    seconds: view.getUint32(10),
    step: flags & STEP_BITS,
    byHand: (flags & BY_HAND) !== 0,
    unsure: (flags & UNSURE) !== 0,
  };
}

/** The scans of all phones that one phone knows. */
export class DoorScans {
  constructor() {
    /** @type {Map<string, {entrance: string, count: number}>} */
    this.phones = new Map();
    /** In the order in which they were received. @type {Entry[]} */
    this.entries = [];
    /** By ticket, in the order in which they were heard. @type {Map<string, Entry[]>} */
    this.tickets = new Map();
    this.inside = 0;
    /** Tickets whose owners have others now, by name: who is inside stays inside. @type {Map<string, Ticket>} */
    this.moved = new Map();
  }

  /** Learns whose tickets were replaced by which. @param {[Ticket, Ticket][]} moved */
  follow(moved) {
    // The node takes the first of a name, too.
    this.moved = new Map(moved.map(([ticket, now]) => /** @type {[string, Ticket]} */ ([nameOf(ticket), now])).reverse());
    this.tickets = new Map();
    this.entries.forEach((entry) => this.file(entry));
    this.inside = [...this.tickets.values()].filter((entries) => historyOf(entries).inside).length;
  }

  /** Adds an entry to those of the ticket that its owner has now. @param {Entry} entry */
  file(entry) {
    const name = nameOf(this.current(entry.scan));
    this.tickets.set(name, [...this.tickets.get(name) ?? [], entry]);
  }

  /** The ticket that its owner has now. @param {Ticket} ticket */
  current(ticket) {
    return this.moved.get(nameOf(ticket)) ?? ticket;
  }

  /** @param {string} phone */
  countOf(phone) {
    return this.phones.get(phone)?.count ?? 0;
  }

  /** How many scans of each phone are known. */
  get heard() {
    return [...this.phones].map(([phone, { count }]) => ({ phone, count }));
  }

  /**
   * Takes a phone's next scan. Returns whether it shows that somebody came in twice with a ticket.
   * @param {string} phone
   * @param {string} entrance
   * @param {Scan} scan
   */
  add(phone, entrance, scan) {
    const before = this.history(scan);
    this.phones.set(phone, { entrance, count: this.countOf(phone) + 1 });
    const entry = { phone, entrance, scan };
    this.entries.push(entry);
    this.file(entry);
    const after = this.history(scan);
    this.inside += Number(after.inside) - Number(before.inside);
    return after.twice.length > before.twice.length;
  }

  /** @param {Ticket} ticket @returns {History} */
  history(ticket) {
    return historyOf(this.tickets.get(nameOf(this.current(ticket))) ?? []);
  }

  /** Every ticket with which somebody came in twice. */
  get twice() {
    return [...this.tickets.values()]
      .filter((entries) => entries.length > 1)
      .flatMap((entries) => historyOf(entries).twice);
  }

  /** How often somebody came in at an entrance. @param {string} entrance */
  comeInAt(entrance) {
    let count = 0;
    for (const entries of this.tickets.values()) {
      count += standing(entries).filter((entry) => entry.scan.step === IN && entry.entrance === entrance).length;
    }
    return count;
  }
}

/**
 * A ticket's steps without the mistakes that were undone, by time.
 * @param {Entry[]} heard
 */
function standing(heard) {
  /** @type {Entry[]} */
  const entries = [];
  for (const entry of heard) {
    if (entry.scan.step !== UNDONE) {
      entries.push(entry);
    } else {
      const undone = entries.findLastIndex(({ phone, scan }) => phone === entry.phone && nameOf(scan) === nameOf(entry.scan));
      entries.splice(undone, undone < 0 ? 0 : 1);
    }
  }
  // All phones must agree who was first, also within a second.
  return entries.sort((one, other) => one.scan.seconds - other.scan.seconds || Number(one.phone > other.phone) - Number(one.phone < other.phone));
}

/** @param {Entry[]} heard @returns {History} */
function historyOf(heard) {
  const entries = standing(heard);
  /** @type {Entry | null} */
  let last = null;
  /** @type {[Entry, Entry][]} */
  const twice = [];
  for (const entry of entries) {
    if (entry.scan.step === OUT) {
      last = null;
    } else if (last) {
      twice.push([last, entry]);
    } else {
      last = entry;
    }
  }
  return { inside: last !== null, entries, twice };
}
