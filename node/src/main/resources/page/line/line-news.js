// @ts-check
import { fetchEarly } from './early-answers.js';
import { pause, retryAfterMillis, waitMillis } from './patience.js';

/**
 * What everybody may know of a line: the answer of GET /v1/events/{event}/line.
 * What is null there is left out.
 * @typedef {{
 *   state: string, people: number, called: number,
 *   opensInMillis?: number, drawInMillis?: number, doorsInMillis?: number,
 *   puzzle?: {value: string, bits: number, answers: number},
 *   draw?: {people: number, batches: number, line: string, seed?: string},
 *   pace?: {least: number, most: number},
 *   free: number, currency: string, left: {category: string, price?: number, free: number}[]
 * }} Line
 */

const TRY_MILLIS = 10_000;
const OFTEN_MILLIS = 2000;
const SELDOM_MILLIS = 5000;
const SPREAD_MILLIS = 10_000;
/** A tab that nobody sees asks so much more seldom. */
const HIDDEN = 2;
const LAST_MINUTE_MILLIS = 60_000;
/** The node says that something has begun a moment after its time. */
const GRACE_MILLIS = 300;

/** Asks how the line stands, again and again: often only when something is about to happen. */
export class LineNews {
  /**
   * @param {string} event
   * @param {{heard: (line: Line) => void, silent: (busy: boolean) => void, missing: () => void, isNear: () => boolean}} page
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
        this.page.heard(line);
      } else {
        this.page.silent(response !== null);
      }
      const millis = line ? this.untilNext(line) : waitMillis(failures, retryAfterMillis(response));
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
  untilNext({ state, opensInMillis, drawInMillis, doorsInMillis }) {
    const next = Math.min(...[opensInMillis, drawInMillis, doorsInMillis].map((millis) => millis ?? Infinity));
    const often = next < LAST_MINUTE_MILLIS || state === 'drawing' || this.page.isNear();
    const millis = (document.hidden ? HIDDEN : 1)
      * (often ? OFTEN_MILLIS * (1 + 0.2 * Math.random()) : SELDOM_MILLIS + SPREAD_MILLIS * Math.random());
    // Everybody counts down to the same moment, and asks within some seconds of it.
    return Math.min(millis, next + GRACE_MILLIS + OFTEN_MILLIS * Math.random());
  }
}
