// @ts-check
import { HoldClock } from './hold-clock.js';
import { entryToken } from './room-entry.js';

const HOLD_MILLIS = 10 * 60_000;
const LEAST_MILLIS = 1000;

/**
 * Who hears of a lease: it has `changed`, or is `gone`; it has one minute left (`lastCall`), or no time (`ended`); its token
 * is no longer accepted (`withdrawn`).
 * @typedef {{changed(): void, gone(): void, withdrawn(): void, lastCall(): void, ended(): void}} Listener
 */

/** A visitor's hold token with its time: holds places for a basket, and gives them back. */
export class Lease {
  /**
   * @param {import('./event-desk.js').EventDesk} desk
   * @param {import('./basket.js').Basket} basket
   * @param {Listener} listener
   */
  constructor(desk, basket, listener) {
    this.desk = desk;
    this.basket = basket;
    this.listener = listener;
    this.token = '';
    /** The token that the page's own server has made; empty for none. */
    this.given = '';
    this.clock = new HoldClock(listener);
    this.wholeMillis = HOLD_MILLIS;
    /** By how much a hold is extended at once, so that the event's time is enough for all its extensions. */
    this.extendMillis = HOLD_MILLIS;
    /** How often a new hold may be extended: until that is known, the node is asked. */
    this.mostExtensions = 1;
    this.extensionsLeft = 0;
  }

  /** @param {{maxHoldMillis: number, maxExtensions: number, maxExtendedMillis: number}} settings the event's */
  learn({ maxHoldMillis, maxExtensions, maxExtendedMillis }) {
    this.wholeMillis = Math.min(HOLD_MILLIS, maxHoldMillis);
    this.mostExtensions = maxExtensions;
    const share = Math.floor(maxExtendedMillis / Math.max(1, maxExtensions));
    this.extendMillis = Math.max(LEAST_MILLIS, Math.min(this.wholeMillis, share));
  }

  /** The token that the page's own server or a waiting room has issued; empty for none. */
  get issuedToken() {
    return this.given || entryToken(this.desk.event);
  }

  /** Takes over the places that were held together with their order, which has the time. @param {import('./till.js').Purchase} purchase */
  adopt({ holdToken, order }) {
    const { basket } = this;
    this.token = holdToken;
    basket.held.clear();
    basket.put(basket.held, order.lines);
    basket.take(new Map());
  }

  /**
   * Holds places besides those that are held.
   * @param {object} wanted as the API asks for it
   * @param {object} buyer whose a new token is
   */
  async hold(wanted, buyer) {
    const { desk, basket } = this;
    if (!this.token || this.clock.remainingMillis <= 0) {
      const wish = { holdMillis: this.wholeMillis, ...buyer };
      this.token = this.issuedToken || (await desk.ask('POST', '/v1/hold-tokens', wish)).holdToken;
      this.extensionsLeft = this.mostExtensions;
      // Whoever loads the page again before the answer finds what was held.
      this.listener.changed();
    }
    const answer = await desk.ask('POST', `${desk.base}/holds`, { holdToken: this.token, ...wanted });
    basket.put(basket.held, answer.objects);
    this.start(answer.remainingMillis);
  }

  /** Asks for more time; answers how much is left then. @returns {Promise<number>} */
  async extend() {
    const answer = await this.desk.ask('POST', `/v1/hold-tokens/${this.token}/extensions`, { extendMillis: this.extendMillis });
    this.extensionsLeft = answer.extensionsLeft;
    this.start(answer.remainingMillis);
    return answer.remainingMillis;
  }

  /** @param {import('./basket.js').Places} places */
  async release(places) {
    const { desk, basket } = this;
    await desk.ask('POST', `${desk.base}/releases`, { holdToken: this.token, objects: basket.named(places) });
    basket.drop(places);
    if (basket.held.size > 0) {
      this.listener.changed();
    } else {
      this.forget();
    }
  }

  /**
   * The event's route waits for no other shard or cell.
   * @param {string} token
   */
  readToken(token, query = '') {
    return this.desk.ask('GET', `${this.desk.base}/hold-tokens/${token}${query}`);
  }

  /**
   * Learns what is held here, and how long. Only a node that knows may say that it is nothing. Answers whether the time
   * goes on: then what is not held any more was booked, or taken back.
   */
  async recall() {
    const { desk, basket, token } = this;
    // The node asked now need not be the one that knows best what was held before.
    const known = token && await desk.insist(() => this.readToken(token, '?consistency=linearizable').catch((error) => {
      if (error.ofHoldToken) {
        this.listener.withdrawn();
      }
      throw error;
    }));
    const living = Boolean(known) && known.remainingMillis > 0;
    const mine = living ? known.objects.filter((/** @type {{event: string}} */ { event }) => event === desk.event) : [];
    if (mine.length === 0) {
      this.forget();
      return living;
    }
    basket.held.clear();
    basket.put(basket.held, mine);
    this.token = token;
    this.extensionsLeft = known.extensionsLeft;
    this.start(known.remainingMillis);
    return true;
  }

  /** @param {number} remainingMillis */
  start(remainingMillis) {
    this.clock.start(remainingMillis);
    this.listener.changed();
  }

  /** Ends the hold here; the seats' state is the node's. */
  forget() {
    this.clock.stop();
    this.basket.held.clear();
    this.basket.types.clear();
    this.token = '';
    this.listener.gone();
  }
}
