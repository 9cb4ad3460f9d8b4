// @ts-check
import { DoorClock } from './door-clock.js';
import { DoorEvent } from './door-event.js';
import { DoorRefusal, askNode } from './door-link.js';
import { IN, OUT, UNDONE } from './door-scans.js';
import { DoorStore } from './door-store.js';
import { TicketCheck, unverifiedCode } from './ticket-code.js';
import { importedTicketOf, oldTicketOf, verdictOn } from './door-verdict.js';

/**
 * @typedef {import('./door-verdict.js').Verdict} Verdict
 * @typedef {import('./door-scans.js').Ticket} Ticket
 * @typedef {{entrance: string, until: string, now: number, ticketKey: string, events: import('./door-event.js').About[]} & Keys} Door
 * @typedef {{ticketKeys?: import('./ticket-code.js').TicketKey[], endedTicketKeys?: string[]}} Keys absent from a node of an earlier release
 * @typedef {{pass: string, phone: string, event: string, scans: string[]}} Left scans of a door where the phone stood before
 * @typedef {{event: DoorEvent, ticket: Ticket}} Twice
 */

const PLACES_EVERY_MILLIS = 10_000;

/** Who was not heard for so long is asked for the time first. */
const SILENT_MILLIS = 30_000;

/** No genuine ticket is further ahead of the phone's clock. */
const CLOCK_ERROR_MILLIS = 3_600_000;

/** How old the keys may be when they arrive. */
const KEYS_AGE_MILLIS = 15_000;

const OFFLINE_AFTER_MILLIS = 12_000;

/**
 * Gives null if a request needs an unreachable cell, so that the events of other cells still synchronise.
 * @template T
 * @param {Promise<T>} request
 * @returns {Promise<T | null>}
 */
function unlessCutOff(request) {
  return request.catch((refusal) => {
    if (refusal instanceof DoorRefusal && refusal.code === 'CELL_UNAVAILABLE') {
      return null;
    }
    throw refusal;
  });
}

/** One phone at one entrance: says who may come in, and notes who does. */
export class DoorDesk {
  constructor() {
    this.store = new DoorStore();
    this.clock = new DoorClock(undefined);
    this.pass = '';
    this.phone = '';
    /** @type {Door | null} */
    this.door = null;
    /** @type {DoorEvent[]} */
    this.events = [];
    /** @type {TicketCheck | null} */
    this.check = null;
    /** When the node was heard last, by the phone's clock; 0 for never since the page was opened. */
    this.heardAt = 0;
    /** Whether an event's cell was unreachable at the last attempt. */
    this.cutOff = false;
    this.placesAt = 0;
    /** When the phone got the ticket keys last, by the node's clock; 0 for not since the page was opened. */
    this.keysAt = 0;
    /** Tickets that came in twice, of which nobody was told yet. @type {Twice[]} */
    this.alarms = [];
    /** Passes that were ended before their time. @type {Set<string>} */
    this.ended = new Set();
    /** Whether the phone has no door because its last scanner code has ended. */
    this.wasClosed = false;
  }

  /** Whether the pass has ended. */
  get isOver() {
    return this.door !== null && this.clock.now() > Date.parse(this.door.until);
  }

  /** Whether the phone knows at which door it stands. */
  get isOpen() {
    return this.events.length > 0;
  }

  /** Whether the phone knows who may come in. */
  get isReady() {
    return Boolean(this.check?.isReady) && this.events.length > 0 && this.events.every(({ places }) => places.seconds > 0);
  }

  get offline() {
    return this.cutOff || Math.abs(Date.now() - this.heardAt) > OFFLINE_AFTER_MILLIS;
  }

  get unsent() {
    return this.events.reduce((sum, { unsent }) => sum + unsent, 0);
  }

  /**
   * Goes on at the door where the phone stood, or begins at that of a pass.
   * @param {string} pass empty for the one that is kept
   */
  async begin(pass) {
    const kept = await this.store.read('door');
    if (kept && (!pass || pass === kept.pass)) {
      this.pass = kept.pass;
      this.phone = kept.phone;
      this.clock = new DoorClock(kept.offset);
      await this.open(kept.door);
      return;
    }
    if (!pass) {
      this.wasClosed = (await this.store.read('left')) !== undefined;
      return;
    }
    const asked = Date.now();
    const door = await askNode('', { pass });
    await this.leave(kept);
    this.pass = pass;
    this.phone = Array.from(crypto.getRandomValues(new Uint8Array(6)), (byte) => byte.toString(16).padStart(2, '0')).join('');
    this.hearTime(door.now, asked);
    await this.keep(door);
    await this.open(door);
  }

  /** @param {Door} door */
  keep(door) {
    return this.store.keep('door', { pass: this.pass, phone: this.phone, door, offset: this.clock.offset });
  }

  /** Forgets an earlier door, but not what the node may not have got yet. @param {{pass: string, phone: string, door: Door} | undefined} kept */
  async leave(kept) {
    /** @type {Left[]} */
    const left = (await this.store.read('left')) ?? [];
    for (const { event } of kept?.door.events ?? []) {
      const scans = await this.store.all(`own/${event}/`);
      if (kept && scans.length > 0) {
        left.push({ pass: kept.pass, phone: kept.phone, event, scans });
      }
    }
    await this.store.keepOnly('left', left);
  }

  /** Forgets what the buyers of shows that are over are called. */
  async forgetNames() {
    for (const event of this.events) {
      await event.forgetNames(this.clock.now());
    }
  }

  /** @param {Door} door */
  async open(door) {
    this.door = door;
    if (this.isOver) {
      await this.forget();
      return;
    }
    // A door that an earlier release has stored on the phone has only one key.
    this.check = new TicketCheck(door.ticketKeys ?? [{ publicKey: door.ticketKey, retired: false }], door.endedTicketKeys);
    const events = door.events.map((about) => new DoorEvent(about, this.phone, door.entrance, this.store));
    await Promise.all(events.map((event) => event.load()));
    this.events = events;
    await this.forgetNames();
  }

  /** After the show the phone knows nobody any more; what it has not told yet it keeps. */
  async forget() {
    const kept = await this.store.read('door');
    // Another tab may have opened the next code already.
    if (kept?.pass === this.pass) {
      await this.leave(kept);
    }
    this.events = [];
  }

  /**
   * @param {number} nodeMillis
   * @param {number} askedMillis
   */
  hearTime(nodeMillis, askedMillis) {
    this.heardAt = Date.now();
    return this.clock.heard(nodeMillis, askedMillis);
  }

  /** Tells the node what was noted, and learns what is new. Throws a refusal when that is not possible. */
  async talk() {
    const { pass } = this;
    await unlessCutOff(this.sendLeft());
    if (Math.abs(Date.now() - this.heardAt) > SILENT_MILLIS) {
      const asked = Date.now();
      const door = this.isOver ? null : await unlessCutOff(askNode('', { pass }));
      if (door && this.hearTime(door.now, asked)) {
        await Promise.all(this.events.map((event) => event.doubt()));
      }
      if (door) {
        await this.keep(door);
      }
    }
    let cutOff = false;
    for (const event of this.events) {
      const asked = Date.now();
      const answer = await unlessCutOff(askNode('/scans', { pass, ...event.report }));
      cutOff ||= !answer;
      if (answer) {
        this.hearTime(answer.now, asked);
        this.alarms.push(...(await event.hear(answer)).map((ticket) => ({ event, ticket })));
      }
    }
    this.cutOff = cutOff;
    if (this.events.length > 0 && Date.now() - this.placesAt > PLACES_EVERY_MILLIS) {
      await this.learnPlaces();
    }
  }

  async learnPlaces() {
    for (const event of this.events) {
      const { house, versions } = event.places;
      const chartVersion = house?.chartVersion ?? 0;
      const list = await unlessCutOff(askNode('/places', { pass: this.pass, event: event.about.event, chartVersion, versions }));
      if (list) {
        await this.learnKeys(list);
        this.keysAt = this.clock.now();
        await event.learn(list);
      }
    }
    this.placesAt = Date.now();
  }

  /** @param {Keys} keys */
  async learnKeys({ ticketKeys, endedTicketKeys }) {
    if (this.door && ticketKeys && JSON.stringify(ticketKeys) !== JSON.stringify(this.check?.keys)) {
      const check = new TicketCheck(ticketKeys, endedTicketKeys);
      await check.verifier;
      this.check = check;
      this.door = { ...this.door, ticketKeys, endedTicketKeys };
      await this.keep(this.door);
    }
  }

  /** Sends what was noted at doors where the phone stood before. */
  async sendLeft() {
    /** @type {Left[]} */
    const left = (await this.store.read('left')) ?? [];
    for (const each of left) {
      const isHere = this.door?.events.some(({ event }) => event === each.event);
      if (await this.isSent(each, each.pass) || (isHere && await this.isSent(each, this.pass))) {
        // Another tab may have added scans during the request.
        /** @type {Left[]} */
        const now = await this.store.read('left');
        await this.store.keep('left', now.filter(({ phone, event }) => phone !== each.phone || event !== each.event));
      }
    }
  }

  /**
   * Sends them with a pass. Returns false if they must be kept, for another attempt or for the event's next pass.
   * @param {Left} left
   * @param {string} pass
   */
  async isSent({ phone, event, scans }, pass) {
    let kept = 0;
    while (kept < scans.length && !this.ended.has(pass)) {
      try {
        ({ kept } = await askNode('/scans', { pass, event, phone, from: kept, scans: scans.slice(kept, kept + 1000), heard: [] }));
      } catch (refusal) {
        if (!(refusal instanceof DoorRefusal) || refusal.status === 0 || refusal.status === 429 || refusal.status >= 500) {
          throw refusal;
        }
        if (refusal.endsPass) {
          this.ended.add(pass);
        }
        // Only a deleted event has no use for its scans.
        return refusal.code === 'EVENT_UNKNOWN';
      }
    }
    return !this.ended.has(pass);
  }

  /**
   * Says whether somebody may come in, or go out, and notes it when they do.
   * @param {string} text what was scanned
   * @param {boolean} goingOut
   * @returns {Promise<Verdict>}
   */
  async scan(text, goingOut) {
    const code = this.check ? await this.check.read(text) : null;
    const event = this.events.find(({ about }) => about.number === code?.event) ?? null;
    const entrance = this.door?.entrance ?? '';
    const verdict = (code ? !event && oldTicketOf(code, this.events) : importedTicketOf(text, this.events, entrance, goingOut)) || verdictOn(text, code, event, entrance, goingOut);
    if (verdict.good && verdict.event && verdict.ticket) {
      await this.note(verdict.event, verdict.ticket, goingOut ? OUT : IN, false);
    }
    // A code that seems to be somebody else's may have a key that is newer than the list.
    if (verdict.isNew || verdict.reason === 'notOurs') {
      this.placesAt = 0;
    }
    return verdict.reason === 'notOurs' && this.mayHaveNewerKey(text) ? { ...verdict, reason: 'unchecked' } : verdict;
  }

  /** Whether a code for this door may have been signed since the phone got its list and keys. @param {string} text */
  mayHaveNewerKey(text) {
    const code = unverifiedCode(text);
    const places = this.events.find(({ about }) => about.number === code?.event)?.places;
    if (!code || !places) {
      return false;
    }
    // A list has the time of the last change, which can be long before the phone got it.
    const isNewSale = code.seconds > places.seconds && code.seconds * 1000 > this.keysAt - KEYS_AGE_MILLIS
      && code.seconds * 1000 < this.clock.now() + CLOCK_ERROR_MILLIS;
    // A ticket that replaces one with an ended key keeps its time.
    return isNewSale || (this.offline && Boolean(places.find(code)));
  }

  /** Whether a text is a barcode from another system. @param {string} text */
  isImported(text) {
    return this.events.some(({ places }) => places.imported(text).length > 0);
  }

  /**
   * Notes a step of a ticket.
   * @param {DoorEvent} event
   * @param {Ticket} ticket
   * @param {number} step
   * @param {boolean} byHand
   */
  async note(event, { object, ordinal, order }, step, byHand) {
    const seconds = Math.floor(this.clock.now() / 1000);
    await event.add({ object, ordinal, order, seconds, step, byHand, unsure: !this.clock.isSet });
  }

  /** @param {DoorEvent} event @param {Ticket} ticket */
  undo(event, ticket) {
    return this.note(event, ticket, UNDONE, false);
  }
}

