// @ts-check
import { bytesOf } from './map-chart.js';

/**
 * The states of all objects as the node writes them.
 * @typedef {{version: number, chartVersion: number, statuses: string[], objects: string, areas: Record<string, {held: number, booked: number}>,
 *   ageMillis?: number, fenced?: boolean}} ObjectMap
 */
/**
 * What a feed tells. `areas` has three numbers for each: the object, how many places are held, and how many are booked.
 * @typedef {{version: number, states: Uint8Array, areas: Int32Array, ageMillis?: number, fenced: boolean}} States
 * @typedef {States & {type: 'snapshot', chartVersion: number, statuses: string[]}} Snapshot
 * @typedef {States & {type: 'changes', objects: Int32Array, statuses?: string[]}} Changes
 * @typedef {Snapshot | Changes | {type: 'sale' | 'prices', detail: any} | {type: 'alive', ageMillis: number} | {type: 'lost'}} Message
 */

/** A stream that works says something at once ... */
const QUIET_MILLIS = 4_000;
/** ... and then every ten seconds at least. */
const SILENCE_MILLIS = 25_000;
const LONGEST_SILENCE_MILLIS = 300_000;
const FIRST_RETRY_MILLIS = 500;
const LONGEST_RETRY_MILLIS = 10_000;
/** Whoever sees the map by looking is in no hurry to watch it. */
const LONGEST_TURNED_AWAY_MILLIS = 60_000;
const LOOK_MILLIS = 5_000;
const SELDOM_LOOK_MILLIS = 30_000;

/**
 * Follows an event's changes: keeps the stream open, notices gaps and silence, and hands on what
 * has changed as typed arrays.
 *
 * Some proxies and virus scanners hold a stream back until it ends. Whoever hears nothing reads the
 * map, the sale and the prices every few seconds instead, until something comes; whoever was
 * turned away, because too many watch, does so every half minute.
 *
 * `tell` receives `{type: 'snapshot' | 'changes' | 'sale' | 'prices' | 'alive' | 'lost', ...}`.
 */
export class Feed {
  /**
   * @param {string} url
   * @param {(message: Message) => void} tell
   * @param {boolean} resting whether nobody sees the map yet, as in a tab that was opened behind others
   */
  constructor(url, tell, resting = false) {
    this.url = url;
    this.tell = tell;
    this.version = -1;
    /** @type {EventSource | null} */
    this.source = null;
    this.retryMillis = FIRST_RETRY_MILLIS;
    this.silenceMillis = SILENCE_MILLIS;
    this.retryTimer = 0;
    this.silenceTimer = 0;
    this.lookTimer = 0;
    /** Messages heard: what was read before the last one is older than it. */
    this.heardCount = 0;
    this.turnedAway = false;
    /** Whether what is read by looking is fresh enough to pass for live. */
    this.looking = false;
    this.failedLooks = 0;
    this.resting = false;
    this.closed = false;
    if (resting) {
      this.rest();
    } else {
      this.open();
    }
  }

  open() {
    clearTimeout(this.retryTimer);
    this.source?.close();
    if (this.closed || this.resting) {
      return;
    }
    this.source = new EventSource(this.url);
    this.source.addEventListener('snapshot', (message) => this.snapshot(message));
    this.source.addEventListener('changes', (message) => this.changes(message));
    for (const type of /** @type {const} */ (['sale', 'prices'])) {
      this.source.addEventListener(type, ({ data }) => this.announced(type, JSON.parse(data)));
    }
    this.source.addEventListener('heartbeat', ({ data }) => this.heard(JSON.parse(data).ageMillis));
    this.source.addEventListener('error', () => this.failed());
    this.listen();
    if (!this.looking && !this.turnedAway) {
      this.lookLater(QUIET_MILLIS);
    }
  }

  close() {
    this.closed = true;
    this.stop();
  }

  stop() {
    clearTimeout(this.retryTimer);
    clearTimeout(this.silenceTimer);
    clearTimeout(this.lookTimer);
    this.source?.close();
  }

  /**
   * Gives the connection up while nobody sees the map: over plain HTTP a browser opens six to a
   * host for all its tabs, and those that watch would leave none to buy with.
   */
  rest() {
    this.resting = true;
    this.looking = false;
    this.turnedAway = false;
    this.stop();
    this.tell({ type: 'lost' });
    if (this.version < 0) {
      this.look();
    }
  }

  /** Follows again. */
  wake() {
    if (this.resting) {
      this.resting = false;
      this.open();
    }
  }

  /** The browser comes back by itself unless it was turned away; then we do, ever more slowly. */
  failed() {
    if (!this.looking) {
      this.tell({ type: 'lost' });
    }
    if (this.source?.readyState === EventSource.CLOSED) {
      clearTimeout(this.silenceTimer);
      if (!this.turnedAway) {
        this.turnedAway = true;
        this.look();
      }
      this.openLater();
    }
  }

  /** @param {number} millis */
  lookLater(millis) {
    clearTimeout(this.lookTimer);
    this.lookTimer = setTimeout(() => this.look(), millis * (1 + 0.2 * Math.random()));
  }

  /** Reads what the stream does not tell, and how old that is. */
  async look() {
    clearTimeout(this.lookTimer);
    const { heardCount } = this;
    const began = performance.now();
    const [map, sale, prices] = await Promise.all(['/objects', '/sale', '/prices'].map((path) => this.peek(path)));
    if (this.closed || heardCount !== this.heardCount) {
      return;
    }
    for (const [type, detail] of Object.entries({ sale, prices })) {
      if (detail) {
        this.tell({ type: /** @type {'sale' | 'prices'} */ (type), detail });
      }
    }
    if (map && map.version >= this.version) {
      this.show(map);
    }
    this.failedLooks = map ? 0 : this.failedLooks + 1;
    this.looking = map !== null && !this.turnedAway && !this.resting;
    if (!this.looking) {
      this.tell({ type: 'lost' });
    }
    if (!this.resting || this.version < 0) {
      // A node that is slow, or refuses, has enough to do.
      const often = Math.max(LOOK_MILLIS * 2 ** Math.min(this.failedLooks, 3), 4 * (performance.now() - began));
      this.lookLater(this.turnedAway && map ? SELDOM_LOOK_MILLIS : often);
    }
  }

  /** @param {string} path */
  async peek(path) {
    const signal = AbortSignal.timeout(SELDOM_LOOK_MILLIS);
    const response = await fetch(this.url.replace(/\/changes$/, path), { signal }).catch(() => null);
    return response?.ok ? response.json().catch(() => null) : null;
  }

  openLater() {
    clearTimeout(this.retryTimer);
    const wait = this.retryMillis * (0.7 + 0.6 * Math.random());
    const longest = this.version >= 0 && this.failedLooks === 0 ? LONGEST_TURNED_AWAY_MILLIS : LONGEST_RETRY_MILLIS;
    this.retryMillis = Math.min(longest, this.retryMillis * 2);
    this.retryTimer = setTimeout(() => this.open(), wait);
  }

  listen() {
    clearTimeout(this.silenceTimer);
    this.silenceTimer = setTimeout(() => this.silent(), this.silenceMillis);
  }

  /** A stream that says nothing is tried anew; where none ever does, more and more seldom. */
  silent() {
    this.silenceMillis = Math.min(LONGEST_SILENCE_MILLIS, this.silenceMillis * 2);
    if (!this.looking) {
      this.tell({ type: 'lost' });
    }
    this.open();
  }

  /** Begins anew: nobody knows whether what came last still holds. */
  reopen() {
    if (!this.resting) {
      this.looking = false;
      this.tell({ type: 'lost' });
      this.open();
    }
  }

  /** The map is as old as the node says: one that is cut off from the others shows what was. */
  heard(ageMillis = 0) {
    this.connected();
    this.tell({ type: 'alive', ageMillis });
  }

  connected() {
    this.heardCount++;
    this.turnedAway = false;
    this.looking = false;
    this.retryMillis = FIRST_RETRY_MILLIS;
    this.silenceMillis = SILENCE_MILLIS;
    this.listen();
    clearTimeout(this.lookTimer);
  }

  /**
   * @param {'sale' | 'prices'} type
   * @param {unknown} detail
   */
  announced(type, detail) {
    this.connected();
    this.tell({ type, detail });
  }

  /**
   * What was held back on its way is older than what was read meanwhile.
   * @param {MessageEvent<string>} message
   */
  snapshot(message) {
    const { looking } = this;
    this.connected();
    const map = JSON.parse(message.data);
    if (!looking || map.version >= this.version) {
      this.show(map);
    }
  }

  /** @param {ObjectMap} map */
  show(map) {
    this.version = map.version;
    const areas = [];
    for (const [object, area] of Object.entries(map.areas)) {
      areas.push(Number(object), area.held, area.booked);
    }
    this.tell({
      type: 'snapshot',
      version: map.version,
      chartVersion: map.chartVersion,
      statuses: map.statuses,
      states: bytesOf(map.objects),
      areas: Int32Array.from(areas),
      ageMillis: map.ageMillis,
      fenced: map.fenced === true,
    });
  }

  /** @param {MessageEvent<string>} message */
  changes(message) {
    const { from, version, changes, statuses, fenced, ageMillis } = JSON.parse(message.data);
    if (from > this.version) {
      this.open();
      return;
    }
    this.heard(ageMillis);
    if (version <= this.version) {
      return;
    }
    this.version = version;
    const objects = new Int32Array(changes.length);
    const states = new Uint8Array(changes.length);
    /** @type {number[]} */
    const areas = [];
    changes.forEach((/** @type {number[]} */ [object, state, held, booked], /** @type {number} */ at) => {
      objects[at] = object;
      states[at] = state;
      if (held !== undefined) {
        areas.push(object, held, booked);
      }
    });
    this.tell({
      type: 'changes',
      version,
      statuses,
      objects,
      states,
      areas: Int32Array.from(areas),
      ageMillis,
      fenced: fenced === true,
    });
  }
}
