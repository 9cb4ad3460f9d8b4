// @ts-check
import { takeNote } from './address-note.js';
import { PageMemory, parsed } from './page-memory.js';
import { makeSecret, slipOf, toText } from './line-slip.js';

/**
 * A place as the node gave it, with its secret; `line` is the hash of all who were in the draw, as this browser first heard it.
 * One that was `left` is kept, so that it can be taken back.
 * @typedef {{
 *   secret: string, batch: number, leaf: number, path: string, before: number, late: boolean, entered?: boolean, line?: string,
 *   left?: boolean, receipt?: {people: number, atMillis: number, signature: string}
 * }} Place
 */

const SECRET = /^[\w-]{22}$/;
const PATH = /^[\w-]{0,2000}$/;
const IN_ADDRESS = 'place';

/** The visitor's place in an event's line, kept in the browser for all its tabs. */
export class KeptPlace {
  /** @param {string} event */
  constructor(event) {
    this.event = event;
    this.name = `seatkeeper:line:${event}`;
    this.memory = new PageMemory('localStorage');
  }

  /** @returns {Partial<Place> & {sent?: boolean}} */
  get all() {
    return parsed(this.memory.read(this.name));
  }

  /** The place; null until there is one. @returns {Place | null} */
  get place() {
    const { all } = this;
    return isPlace(all) ? all : null;
  }

  /** The secret to join with: the same until the place is given up. */
  get secret() {
    const known = this.all.secret;
    if (known && SECRET.test(known)) {
      return known;
    }
    const secret = makeSecret();
    this.write({ secret });
    return secret;
  }

  /** The secret of somebody who has registered; empty for none. */
  get registration() {
    return this.memory.read(`seatkeeper:registration:${this.event}`) ?? '';
  }

  /** @param {string} secret */
  set registration(secret) {
    this.memory.write(`seatkeeper:registration:${this.event}`, SECRET.test(secret) ? secret : '');
  }

  /** Whether the slip was sent, and nobody knows what became of it. */
  get sent() {
    return this.all.sent === true;
  }

  /** @param {boolean} sent */
  set sent(sent) {
    this.write({ ...this.all, sent });
  }

  /** @param {object} all */
  write(all) {
    this.memory.write(this.name, JSON.stringify(all));
  }

  /**
   * Keeps the hash of all who were in the draw: somebody who changes the draw later changes it, too.
   * @param {string} line
   */
  keepLine(line) {
    const { place } = this;
    if (place && !place.line) {
      this.write({ ...place, line });
    }
  }

  /** A command with which anybody can check the draw and this place; empty until the draw. */
  get check() {
    const { place } = this;
    if (!place?.line) {
      return '';
    }
    const { secret, batch, leaf, path, line, late, receipt } = place;
    const slip = toText(slipOf(this.event, secret));
    const signed = receipt ? ` --receipt=${receipt.people}.${receipt.atMillis}.${late ? 'late' : 'drawn'}.${receipt.signature}` : '';
    return `./seatkeeper check-draw ${location.origin} ${this.event} --line=${line}`
      + ` --slip=${slip} --batch=${batch} --leaf=${leaf} --path=${path}${signed}`;
  }

  drop() {
    this.memory.remove(this.name);
  }

  /** An address of this page that has the place with it; empty while there is none. */
  get link() {
    const { place } = this;
    if (!place) {
      return '';
    }
    const url = new URL(location.href);
    const told = new URLSearchParams(url.hash.slice(1));
    const { secret, batch, leaf, before, late, path } = place;
    told.set(IN_ADDRESS, [secret, batch, leaf, before, late ? 1 : 0, path].join('.'));
    url.hash = told.toString();
    return url.href;
  }

  /**
   * Takes a place out of the page's address, where others would see it.
   * @returns {Place | null}
   */
  static fromAddress() {
    const text = takeNote(IN_ADDRESS);
    if (text === null) {
      return null;
    }
    const [secret, batch, leaf, before, late, path] = text.split('.');
    const place = {
      secret, batch: Number(batch), leaf: Number(leaf), before: Number(before), late: late === '1', path,
    };
    return isPlace(place) ? place : null;
  }
}

/**
 * @param {any} place
 * @returns {place is Place}
 */
function isPlace(place) {
  const { secret, batch, leaf, before, path } = place;
  return SECRET.test(secret) && typeof path === 'string' && PATH.test(path)
    && [batch, leaf, before].every((number) => Number.isSafeInteger(number) && number >= 0);
}
