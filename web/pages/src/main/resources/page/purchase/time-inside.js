// @ts-check
import { dropEntry, entryToken } from './room-entry.js';

const EVERY_MILLIS = 15_000;
const LEAST_MILLIS = 1000;

/** The time of somebody who came through a waiting room. Only the node knows it: a pause stops it, and organisers add to it. */
export class TimeInside {
  /** @param {import('./shop.js').Shop} shop */
  constructor(shop) {
    this.shop = shop;
    /** When it ends, by the browser's clock; 0 while that is not known. */
    this.deadline = 0;
    /** What was left when the sale was paused; null while it is not. @type {number | null} */
    this.stoppedMillis = null;
    this.over = false;
    /** @type {number | undefined} */
    this.timer = undefined;
  }

  /** What is left; null for somebody who has no such time. */
  get remainingMillis() {
    return this.deadline === 0 ? null : this.stoppedMillis ?? Math.max(0, this.deadline - performance.now());
  }

  /** Whether it is the time of the seats that are held, too. An order has its own. */
  get isOfLease() {
    const { lease, till, event } = this.shop;
    return lease.token !== '' && lease.token === entryToken(event) && !till.ordering;
  }

  /** Stops the countdown. */
  end() {
    this.deadline = 0;
    this.stoppedMillis = null;
  }

  /** Asks the node, now and again and again. Answers whether there is time left. */
  async look() {
    const { desk, event, lease, sale, sells } = this.shop;
    const token = entryToken(event);
    if (!token || !sells || desk.signal.aborted) {
      return false;
    }
    const known = await lease.readToken(token).catch((error) => error);
    const left = known.remainingMillis ?? 0;
    if (known.code === 'TOKEN_EXPIRED' || known.ofHoldToken) {
      dropEntry(event);
      this.end();
      this.over = !known.ofHoldToken;
    } else if (left > 0) {
      this.deadline = performance.now() + left;
      this.stoppedMillis = sale.state === 'paused' ? this.stoppedMillis ?? left : null;
      if (this.isOfLease && lease.clock.running && left - lease.clock.remainingMillis > LEAST_MILLIS) {
        lease.start(left);
      }
    }
    clearTimeout(this.timer);
    this.timer = setTimeout(() => this.look(), Math.max(LEAST_MILLIS, Math.min(EVERY_MILLIS, left || EVERY_MILLIS)));
    this.shop.tell();
    return left > 0;
  }
}
