// @ts-check
import { seatWords } from './door-words.js';
import { sha256 } from './sha256.js';

/**
 * @typedef {{part: number, version: string, orders: number[], objects: number[], people: number[], ticketTypes: number[], names?: string[],
 *   ordinals?: number[] | null, former?: Former[] | null, barcodes?: Barcode[] | null, holders?: number[],
 *   resold?: {order: number, object: number, ordinal: number}[], reissued?: {order: number, seconds: number}[]}}
 *   Part `ordinals`: the first ticket's of each line, where some are missing in between
 * @typedef {{hash: string, order: number, object: number, ordinal: number}} Barcode a ticket under its code from another system
 * @typedef {{chartVersion: number, labels: string[], rows?: string[], section: number[], sections: {name: string, entrance: string}[]}} House
 *
 * A ticket whose owner has another place; `toObject` is missing when that is at another event. Tickets of this name that were made since `reusedSeconds`
 * are the other place's; 0 for none.
 * @typedef {{order: number, object: number, ordinal: number, toObject?: number, toOrdinal?: number, reusedSeconds: number, transferred?: boolean}} Former
 *
 * One person's place; `type` is what the ticket type is called, `name` who holds it, where that is known. The buyer is `holder` 0.
 * @typedef {{object: number, ordinal: number, order: number, type: string, name: string, holder: number}} Place
 */

/** An order's number ends with the number of its part. */
const PARTS = 64;

const MOST_FOUND = 30;

/** Who may come in to an event, as of a moment. */
export class DoorPlaces {
  constructor() {
    /** @type {Part[]} */
    this.parts = [];
    /** @type {House | null} */
    this.house = null;
    /** @type {string[]} */
    this.ticketTypes = [];
    /** Unix time; 0 before the first list. */
    this.seconds = 0;
    this.people = 0;
    /** When the buyers' names are to be forgotten; null when there are none. @type {string | null} */
    this.namesUntil = null;
    /** Names and labels as they are looked for: who types asks with each key. @type {Map<string, string>} */
    this.heard = new Map();
  }

  /** What is kept of it besides house and parts. */
  get head() {
    const { seconds, people, ticketTypes, namesUntil } = this;
    return { seconds, people, ticketTypes, namesUntil };
  }

  /** What the node is told, so that it sends only what has changed. */
  get versions() {
    return Array.from(this.parts, (part) => part?.version ?? '');
  }

  /** @param {{seconds: number, people: number, ticketTypes: string[], namesUntil?: string | null, house?: House | null, parts: Part[]}} news */
  take({ seconds, people, ticketTypes, namesUntil, house, parts }) {
    Object.assign(this, { seconds, people, ticketTypes, namesUntil: namesUntil ?? null, house: house ?? this.house });
    parts.forEach((part) => (this.parts[part.part] = part));
    if (parts.length > 0) {
      this.heard.clear();
    }
  }

  /** Forgets the buyers' names when their time is over. Returns whether it was. @param {number} now */
  forgetNames(now) {
    if (this.namesUntil === null || now < Date.parse(this.namesUntil)) {
      return false;
    }
    this.namesUntil = null;
    this.heard.clear();
    // Without the version: the node tells these parts again.
    this.parts = this.parts.map(({ names, ...part }) => (names ? { ...part, version: '' } : part));
    return true;
  }

  /** The places of an order. @param {number} order @returns {Place[]} */
  ofOrder(order) {
    const part = this.parts[order % PARTS];
    return part ? this.placesIn(part, (row) => part.orders[row] === order) : [];
  }

  /**
   * A ticket's place; null when it is not on the list.
   * @param {{object: number, ordinal: number, order: number}} ticket
   */
  find({ object, ordinal, order }) {
    return this.ofOrder(order).find((place) => place.object === object && place.ordinal === ordinal) ?? null;
  }

  /**
   * What became of a ticket that is not on the list; undefined when it was simply cancelled.
   * @param {{object: number, ordinal: number, order: number, seconds: number}} ticket
   */
  formerly({ object, ordinal, order, seconds }) {
    const its = (this.parts[order % PARTS]?.former ?? []).filter((each) => each.order === order && each.object === object && each.ordinal === ordinal);
    return its.find(({ reusedSeconds }) => reusedSeconds > 0 && seconds >= reusedSeconds) ?? its.find(({ reusedSeconds }) => reusedSeconds === 0);
  }

  /**
   * The places of an order that the holder of a ticket has; none for a ticket that is not on the list.
   * @param {{object: number, ordinal: number, order: number}} ticket
   */
  ofHolder(ticket) {
    const holder = this.find(ticket)?.holder;
    return this.ofOrder(ticket.order).filter((place) => place.holder === holder);
  }

  /** @param {{object: number, ordinal: number, order: number}} ticket */
  isResold({ object, ordinal, order }) {
    return (this.parts[order % PARTS]?.resold ?? []).some((each) => each.order === order && each.object === object && each.ordinal === ordinal);
  }

  /** Whether a code is older than its order's last reissue. @param {{order: number, seconds: number}} code */
  predatesReissue({ order, seconds }) {
    return (this.parts[order % PARTS]?.reissued ?? []).some((each) => each.order === order && seconds < each.seconds);
  }

  /** Whether the buyer has transferred a place to somebody else. @param {Place} place */
  isTransferred({ object, ordinal, order }) {
    return (this.parts[order % PARTS]?.former ?? []).some((each) => each.transferred && each.order === order && each.toObject === object && each.toOrdinal === ordinal);
  }

  /** The tickets that a barcode from another system stands for. @param {string} text */
  imported(text) {
    const lists = this.parts.flatMap((part) => (part.barcodes ? [part.barcodes] : []));
    const wanted = lists.length > 0 ? hashOf(text) : '';
    return lists.flatMap((barcodes) => barcodes.filter(({ hash }) => hash === wanted));
  }

  /** Tickets whose owners have others at this event now, with these. @returns {[import('./door-scans.js').Ticket, import('./door-scans.js').Ticket][]} */
  get moved() {
    return this.parts.flatMap((part) => part.former ?? []).flatMap(({ order, object, ordinal, toObject, toOrdinal }) =>
      (toObject === undefined || toOrdinal === undefined ? [] : [[{ object, ordinal, order }, { object: toObject, ordinal: toOrdinal, order }]]));
  }

  /**
   * @param {Part} part
   * @param {(row: number) => boolean} isWanted
   */
  placesIn(part, isWanted) {
    /** @type {Place[]} */
    const places = [];
    /** People of an order in an object are counted over its ticket types. @type {Map<string, number>} */
    const counted = new Map();
    part.orders.forEach((order, row) => {
      if (isWanted(row)) {
        const object = part.objects[row];
        const name = `${order}.${object}`;
        const first = part.ordinals?.[row] ?? counted.get(name) ?? 0;
        counted.set(name, first + part.people[row]);
        for (let person = 0; person < part.people[row]; person++) {
          const type = this.ticketTypes[part.ticketTypes[row]] ?? '';
          places.push({ object, ordinal: first + person, order, type, name: part.names?.[row] ?? '', holder: part.holders?.[row] ?? 0 });
        }
      }
    });
    return places;
  }

  /** What people call a place. @param {number} object */
  labelOf(object) {
    const { house } = this;
    // A list that the phone has kept from an earlier release has no rows.
    return house ? seatWords(house.labels[object] ?? '', house.sections[house.section[object]]?.name ?? '', house.rows?.[object] ?? '') : '';
  }

  /** The entrance that leads to a place; empty when the chart names none. @param {number} object */
  entranceOf(object) {
    const { house } = this;
    return house?.sections[house.section[object]]?.entrance ?? '';
  }

  /** Whether the chart knows an entrance by that name: only then others' tickets are sent elsewhere. @param {string} entrance */
  hasEntrance(entrance) {
    return this.house?.sections.some((section) => section.entrance === entrance) ?? false;
  }

  /**
   * A label or name in the form in which it is looked for.
   * @param {string} text
   * @param {(text: string) => string} form
   */
  hear(text, form) {
    let heard = this.heard.get(text);
    if (heard === undefined) {
      heard = form(text);
      this.heard.set(text, heard);
    }
    return heard;
  }

  /** The places whose label or buyer is like what somebody typed: the shortest labels first. @param {string} typed */
  search(typed) {
    const wanted = folded(typed);
    if (!wanted) {
      return [];
    }
    const words = typed.split(/\s+/).map(sounds).filter(Boolean);
    const isNamed = (/** @type {string} */ name) => name !== '' && words.every((word) => this.hear(name, sounds).includes(word));
    const labels = this.house?.labels ?? [];
    const objects = new Map(labels.flatMap((label, object) => {
      const at = this.hear(label, folded).indexOf(wanted);
      return at < 0 ? [] : [[object, label]];
    }));
    return this.parts
      .flatMap((part) => this.placesIn(part, (row) => objects.has(part.objects[row]) || isNamed(part.names?.[row] ?? '')))
      .sort((one, other) => labels[one.object].length - labels[other.object].length
        || one.object - other.object || one.ordinal - other.ordinal)
      .slice(0, MOST_FOUND);
  }
}

/** @param {string} barcode */
const hashOf = (barcode) => Array.from(sha256(new TextEncoder().encode(barcode.trim().toUpperCase())).subarray(0, 8), (byte) => byte.toString(16).padStart(2, '0')).join('');

/** Capitals, accents, blanks and dashes do not count. @param {string} text */
const folded = (text) => text.normalize('NFKD').replace(/[\p{M}\p{P}\s]/gu, '').toLowerCase();

/** The same, with umlauts however they were typed: Müller, Mueller, Muller. @param {string} text */
const sounds = (text) => folded(text).replace(/ß/g, 'ss').replace(/([aou])e/g, '$1');
