// @ts-check
import { fetchEarly } from './early-answers.js';
import { URGENT_MILLIS, pause, retryAfterMillis, waitMillis } from './patience.js';

/**
 * @typedef {{people: number, batches: number, line: string, seed?: string, firstBatch?: number, before?: number}} Draw
 *
 * What everybody may know of a line: the answer of GET /v1/events/{event}/line.
 * What is null there is left out.
 * @typedef {{
 *   state: string, people: number, called: number,
 *   opensInMillis?: number, drawInMillis?: number, doorsInMillis?: number,
 *   puzzle?: {value: string, bits: number, answers: number},
 *   draw?: Draw, laterDraws?: Draw[], name?: string, presale?: boolean, message?: string, calledOff?: string, registration?: string[],
 *   pace?: {least: number, most: number},
 *   free: number, held?: number, currency: string, left: {category: string, price?: number, priceWithFees?: number, free: number}[]
 * }} Line
 */

const TRY_MILLIS = 10_000;
const OFTEN_MILLIS = 2000;
const SELDOM_MILLIS = 5000;
const SPREAD_MILLIS = 10_000;
/** A tab that nobody sees asks so much more seldom. */
const HIDDEN = 2;
/** So many people must not all ask at one moment; with that long to join, there may be so many. */
const CROWD = 10_000;
const LONG_OPEN_MILLIS = 300_000;
const LAST_MINUTE_MILLIS = 60_000;
/** The node says that something has begun a moment after its time. */
const GRACE_MILLIS = 300;

/** Asks how the line stands, again and again: often only near its head, or in a small line when something is about to happen. */
export class LineNews {
  /**
   * @param {string} event
   * @param {{heard: (line: Line, ageMillis: number) => void, silent: (busy: boolean) => void, missing: () => void, isNear: () => boolean}} page
   */
  constructor(event, page) {
    this.path = `/v1/events/${encodeURIComponent(event)}/line`;
    this.page = page;
    this.ended = false;
    this.wake = new AbortController();
  }

  async follow() {
    for (let failures = 0; !this.ended;) {
      this.wake = new AbortController();
      const response = await fetchEarly(this.path, { signal: AbortSignal.timeout(TRY_MILLIS) }).catch(() => null);
      /** @type {Line | null} */
      const line = response?.ok ? await response.json().catch(() => null) : null;
      if (this.ended) {
        return;
      }
      if (response?.status === 404) {
        this.page.missing();
        return;
      }
      failures = line ? 0 : failures + 1;
      if (line) {
        this.page.heard(line, 1000 * Number(response?.headers.get('age') ?? 0) || 0);
      } else {
        this.page.silent(response !== null);
      }
      const millis = line ? this.untilNext(line)
        : waitMillis(failures, retryAfterMillis(response), this.page.isNear() ? URGENT_MILLIS : undefined);
      if (!this.wake.signal.aborted) {
        await pause(millis, this.wake.signal);
      }
    }
  }

  /** Asks at once: the device was asleep or away, or the visitor is back. */
  hurry() {
    this.wake.abort();
  }

  end() {
    this.ended = true;
    this.wake.abort();
  }

  /** @param {Line} line */
  untilNext({ state, people, opensInMillis, drawInMillis, doorsInMillis }) {
    const crowd = people >= CROWD || (drawInMillis ?? 0) - (opensInMillis ?? Infinity) > LONG_OPEN_MILLIS;
    const next = crowd ? Infinity : Math.min(...[opensInMillis, drawInMillis, doorsInMillis].map((millis) => millis ?? Infinity));
    const often = next < LAST_MINUTE_MILLIS || (state === 'drawing' && !crowd) || this.page.isNear();
    const millis = (document.hidden ? HIDDEN : 1)
      * (often ? OFTEN_MILLIS * (1 + 0.2 * Math.random()) : SELDOM_MILLIS + SPREAD_MILLIS * Math.random());
    // Everybody counts down to the same moment, and asks within some seconds of it.
    return Math.min(millis, next + GRACE_MILLIS + OFTEN_MILLIS * Math.random());
  }
}
