// @ts-check
import { timeAt } from './formats.js';
import { textsOf } from './texts.js';

const common = textsOf('common');
const text = textsOf('map');

/** Where an event's sale stands, for one visitor: the answer of GET /v1/events/{event}/sale. */

/**
 * @typedef {{channel: string, from: string, until: string, running: boolean, startsInMillis: number, endsInMillis: number}} Presale
 * @typedef {{state: 'draft' | 'scheduled' | 'on-sale' | 'paused' | 'closed', opened: boolean, onSaleAt: string | null,
 *   opensInMillis: number | null, timeZone: string, presales: Presale[]}} Sale
 */

/** For so long after the announced time the node may take to say that the doors are open. */
const GRACE_MILLIS = 2000;

/** @type {Sale} */
const OPEN = { state: 'on-sale', opened: true, onSaleAt: null, opensInMillis: null, timeZone: '', presales: [] };

/** @type {Record<string, () => string>} */
const SHUT = {
  draft: () => text('notOnSaleYet'),
  scheduled: () => text('doorsNotOpen'),
  paused: () => text('pausedForAMoment'),
  closed: () => text('saleClosed'),
};

export class SaleClock {
  constructor() {
    this.known = OPEN;
    this.heardAt = performance.now();
    /** Whether the visitor has a code that may open a presale. */
    this.coded = false;
  }

  /**
   * Takes what the server says; answers whether the state is another than before.
   * @param {Sale} sale
   */
  take(sale) {
    const before = this.known.state;
    this.known = sale;
    this.heardAt = performance.now();
    return before !== sale.state;
  }

  /** Where the sale stands. Who hears nothing, because too many listen, comes in on time all the same. */
  get state() {
    const { state, opensInMillis } = this.known;
    const overdue = opensInMillis !== null && this.sinceHeard > opensInMillis + GRACE_MILLIS;
    return state === 'scheduled' && overdue ? 'on-sale' : state;
  }

  /** Whether the visitor is in before the doors open, by a presale's code. */
  get early() {
    return this.state === 'scheduled' && this.coded && this.presale !== null;
  }

  /** `door` before the sale, `open`, `paused` or `closed`. */
  get phase() {
    switch (this.state) {
      case 'draft':
        return 'door';
      case 'scheduled':
        return this.early ? 'open' : 'door';
      case 'on-sale':
        return 'open';
      default:
        return this.state;
    }
  }

  /** Why nothing is sold to the visitor now; empty when something is. */
  get shut() {
    return this.phase === 'open' ? '' : SHUT[this.state]();
  }

  /** Milliseconds until the announced opening; null when none is announced or it is open. */
  get opensInMillis() {
    const { opensInMillis } = this.known;
    return opensInMillis === null ? null : Math.max(0, opensInMillis - this.sinceHeard);
  }

  /** The presale that runs now, or null. */
  get presale() {
    return this.presales.find(({ startsIn, endsIn }) => startsIn <= 0 && endsIn > 0) ?? null;
  }

  /** The presale that begins next, or null. */
  get nextPresale() {
    return this.presales.filter(({ startsIn }) => startsIn > 0)
      .sort((one, other) => one.startsIn - other.startsIn)[0] ?? null;
  }

  get presales() {
    return this.known.presales.map((window) => ({
      ...window,
      startsIn: window.startsInMillis - this.sinceHeard,
      endsIn: window.endsInMillis - this.sinceHeard,
    }));
  }

  get sinceHeard() {
    return performance.now() - this.heardAt;
  }

  /**
   * A time of the server as people at the venue say it.
   * @param {string | number} at
   */
  say(at) {
    return inZone(at, this.known.timeZone, {
      weekday: 'long', day: 'numeric', month: 'long', hour: '2-digit', minute: '2-digit',
    });
  }
}

/**
 * A time in a zone, which it names; in UTC where none is known.
 * @param {string | number} at
 * @param {string | null | undefined} zone
 * @param {Intl.DateTimeFormatOptions} format
 */
export function inZone(at, zone, format) {
  const timeZone = zone || 'UTC';
  return `${timeAt(at, timeZone, format)} (${timeZone.replaceAll('_', ' ')})`;
}

/**
 * A duration as a countdown has it: "2 days 03:04:05", "03:04:05", "4:05".
 * @param {number} millis
 */
export function countdown(millis) {
  const seconds = Math.ceil(millis / 1000);
  const two = (/** @type {number | string} */ value) => String(value).padStart(2, '0');
  const days = Math.floor(seconds / 86_400);
  const hours = Math.floor(seconds / 3600) % 24;
  const clock = `${Math.floor(seconds / 60) % 60}`;
  const rest = two(seconds % 60);
  if (days === 0 && hours === 0) {
    return `${clock}:${rest}`;
  }
  const time = `${two(hours)}:${two(clock)}:${rest}`;
  return days === 0 ? time : common('days', { count: days, time });
}
