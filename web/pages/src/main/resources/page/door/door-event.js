// @ts-check
import { DoorPlaces } from './door-places.js';
import { DoorScans, scanOf, textOf } from './door-scans.js';

/**
 * @typedef {import('./door-scans.js').Scan} Scan
 * @typedef {import('./door-scans.js').Entry} Entry
 * @typedef {{event: string, name: string, number: number, startsAt: string | null}} About
 */

const MOST_SCANS = 1000;
const DIGITS = 6;

/** An event at a door: who may come in, and who has. All of it is kept on the phone. */
export class DoorEvent {
  /**
   * @param {About} about
   * @param {string} phone
   * @param {string} entrance
   * @param {import('./door-store.js').DoorStore} store
   */
  constructor(about, phone, entrance, store) {
    this.about = about;
    this.phone = phone;
    this.entrance = entrance;
    this.store = store;
    this.places = new DoorPlaces();
    this.scans = new DoorScans();
    /** What this phone has noted. @type {Scan[]} */
    this.own = [];
    /** How many of these the node has; -1 until it was asked. */
    this.kept = -1;
  }

  /** Takes up what the phone has kept. */
  async load() {
    const key = this.about.event;
    const [head, house, parts, own, others] = await Promise.all([
      this.store.read(`head/${key}`),
      this.store.read(`house/${key}`),
      this.store.all(`part/${key}/`),
      this.store.all(`own/${key}/`),
      this.store.all(`others/${key}/`),
    ]);
    if (head) {
      this.places.take({ ...head, house, parts });
    }
    this.scans.follow(this.places.moved);
    for (const text of own) {
      this.note(scanOf(text));
    }
    for (const { phone, entrance, scans } of others) {
      scans.forEach((/** @type {string} */ text) => this.scans.add(phone, entrance, scanOf(text)));
    }
  }

  /** @param {Scan} scan */
  note(scan) {
    this.own.push(scan);
    this.scans.add(this.phone, this.entrance, scan);
  }

  /** Notes a step, and comes back when the phone has kept it. @param {Scan} scan */
  async add(scan) {
    this.note(scan);
    await this.write(this.own.length - 1);
  }

  /** @param {number} number */
  write(number) {
    return this.store.keep(`own/${this.about.event}/${String(number).padStart(DIGITS, '0')}`, textOf(this.own[number]));
  }

  /** How many scans the node has not got yet. */
  get unsent() {
    return this.own.length - Math.max(0, this.kept);
  }

  /** The phone's clock was wrong: what was noted since the node was heard says so. */
  async doubt() {
    for (let number = Math.max(0, this.kept); number < this.own.length; number++) {
      this.own[number].unsure = true;
      await this.write(number);
    }
  }

  /** What the node is to be told, and what this phone has heard of others. */
  get report() {
    const from = this.kept < 0 ? this.own.length : this.kept;
    return {
      event: this.about.event,
      phone: this.phone,
      from,
      scans: this.own.slice(from, from + MOST_SCANS).map(textOf),
      heard: this.scans.heard.filter(({ phone }) => phone !== this.phone),
    };
  }

  /**
   * Takes what others have scanned. Returns the tickets that came in here and elsewhere, as far as that was not known.
   * @param {{kept: number, others: {phone: string, entrance: string, from: number, scans: string[]}[]}} answer
   */
  async hear({ kept, others }) {
    this.kept = Math.min(kept, this.own.length);
    /** @type {Scan[]} */
    const twice = [];
    for (const { phone, entrance, from, scans } of others) {
      // An answer that came late may have some that are known.
      const fresh = scans.slice(this.scans.countOf(phone) - from);
      for (const text of fresh) {
        const scan = scanOf(text);
        if (this.scans.add(phone, entrance, scan) && this.isSurprising(scan)) {
          twice.push(scan);
        }
      }
      const name = `others/${this.about.event}/${phone}`;
      const before = await this.store.read(name);
      await this.store.keep(name, { phone, entrance, scans: [...before?.scans ?? [], ...fresh] });
    }
    return twice;
  }

  /** Whether this phone had to do with a ticket's second entry, and nobody wanted it. @param {import('./door-scans.js').Ticket} ticket */
  isSurprising(ticket) {
    const pair = this.scans.history(ticket).twice.at(-1) ?? [];
    return pair.some(({ phone }) => phone === this.phone) && !pair.some(({ scan }) => scan.byHand);
  }

  /** Takes the places that have changed. @param {any} news */
  async learn(news) {
    const { house, parts } = news;
    this.places.take(news);
    this.scans.follow(this.places.moved);
    const key = this.about.event;
    await this.store.keepAll([...this.written(parts), ...(house ? [/** @type {[string, unknown]} */ ([`house/${key}`, house])] : []),
      [`head/${key}`, this.places.head]]);
  }

  /** Parts as the phone keeps them. @param {import('./door-places.js').Part[]} parts @returns {[string, unknown][]} */
  written(parts) {
    return parts.map((part) => [`part/${this.about.event}/${String(part.part).padStart(2, '0')}`, part]);
  }

  /** Forgets what the buyers are called once their show is over, also without a network. @param {number} now */
  async forgetNames(now) {
    if (this.places.forgetNames(now)) {
      await this.store.keepAll([...this.written(this.places.parts), [`head/${this.about.event}`, this.places.head]]);
    }
  }
}
