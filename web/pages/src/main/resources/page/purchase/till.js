// @ts-check
import { BOUGHT_MILLIS } from './kept-basket.js';
import { isPaid, pathOf } from './order-document.js';
import { pause } from './patience.js';
import { requireTime } from './pay-line.js';
import { payUntilAnswered } from './payment.js';
import { Refusal, randomKey } from './shop-desk.js';
import { WayChoice } from './way-choice.js';

const LOOK_MILLIS = 3000;
/** Who approves a payment at the bank until then may have got more time. */
const SOON_MILLIS = 30_000;
/** More than an answer is late. */
const MORE_MILLIS = 5000;
/** Where nothing was paid yet, one look of so many is enough. */
const CALM_LOOKS = 3;
/** The same while the live map shows that the order still has its places, and its end is not near. */
const WATCHED_LOOKS = 21;
const NEAR_END_MILLIS = 120_000;
/** An order is settled long before that. */
const MOST_LOOKS = 600;
const PAID_LOOK_MILLIS = 60_000;

/**
 * @typedef {import('./kept-basket.js').Name} Name
 * @typedef {import('./order-document.js').Order} Order
 * @typedef {{holdToken?: string}} Wish an order as the API asks for it
 * @typedef {{key: string, body: Wish, holds?: boolean}} Opening a request for an order; one that `holds` also takes the places
 * @typedef {{holdToken: string, order: Order}} Purchase the response to the latter
 */

/**
 * Who hears of a till: something has `changed`, or the order has `ended`, paid or not. What the till finds out by itself it
 * takes in an `attempt`, when nothing else is under way. Places may be `held` together with their order. An order
 * whose key was `withdrawn` has been dropped.
 * @typedef {{changed(): void, held(purchase: Purchase): void, ended(order: Order): Promise<void>, withdrawn(order: string, paid: boolean): void,
 *   attempt(action: () => Promise<void>): Promise<void>}} Listener
 */

/**
 * Where an order is opened and paid.
 *
 * Every step may be repeated: how the order was asked for is kept over a reload until its answer is known, and a payment
 * that is asked for again joins the one under way.
 */
export class Till {
  /**
   * @param {import('./event-desk.js').EventDesk} desk
   * @param {import('./hold-clock.js').HoldClock} clock tells the order's time while there is one
   * @param {Listener} listener
   */
  constructor(desk, clock, listener) {
    this.desk = desk;
    this.clock = clock;
    this.listener = listener;
    /** The order that is to be paid, or that ended unpaid; null for none. @type {Order | null} */
    this.order = null;
    /** Orders that are done. @type {(Order & Name)[]} */
    this.paid = [];
    /** Whether the buyer has seen these, and wants more. */
    this.more = false;
    /** How an order was asked for of which no answer has come. @type {Opening | null} */
    this.opening = null;
    /** What takes cards here; null for test cards. @type {import('./payment.js').Cards | null} */
    this.cards = null;
    this.ways = new WayChoice();
    /** What stands for the card with which the open order is paid; empty for a test card. */
    this.token = '';
    /** The other methods in the form that made the token. @type {string[] | undefined} */
    this.methods = undefined;
    this.paying = false;
    /** Whether the open order was paid for, and nobody has said what came of it. */
    this.asked = false;
    this.following = false;
    this.followingPaid = false;
    /** Whether a live map shows the order's places as held. @type {() => boolean} */
    this.isStillHeld = () => false;
    /** Reports that a payment went ahead without its buyer's details. */
    this.buyerNotStored = () => {};
    /** Orders from before a reload that have not been looked up yet. @type {{order: Name | null, paid: Name[]}} */
    this.unseen = { order: null, paid: [] };
  }

  /** Whether there is an order to pay. */
  get open() {
    return this.order?.state === 'open';
  }

  /** Whether what is held is an order's, or may be by now. */
  get ordering() {
    return this.open || this.opening !== null;
  }

  get showsPaid() {
    return this.paid.length > 0 && !this.more;
  }

  /** Whether the order ends before its buyer could pay with a card: nobody is to pay for places that are gone. */
  get endsSoon() {
    const { cards, order } = this;
    return cards !== null && order?.state === 'open' && !this.asked && order.total > 0 && this.ways.card
      && this.clock.remainingMillis < cards.leastMillis;
  }

  /**
   * Opens the order: from then on its price is fixed, and there is a time to pay it.
   * @param {Wish} wish
   */
  async openOrder(wish) {
    if (this.opening?.body.holdToken !== wish.holdToken) {
      this.opening = { key: randomKey(), body: wish };
      this.listener.changed();
    }
    try {
      return this.opened(await this.finishOpening(), false);
    } catch (error) {
      if (error instanceof Refusal && !error.unknown) {
        this.dropOpening();
        this.listener.changed();
      }
      throw error;
    }
  }

  /** Asks for the order as it was asked for first: the answer is the same however often. @returns {Promise<Order>} */
  async finishOpening() {
    const { desk, opening } = this;
    if (opening?.holds) {
      const purchase = await desk.openOrder('/purchases', opening);
      this.listener.held(purchase);
      return purchase.order;
    }
    return desk.openOrder('/orders', opening);
  }

  dropOpening() {
    this.opening = null;
  }

  /**
   * @param {Order} order
   * @param {boolean} asked whether it was paid for already
   */
  opened(order, asked) {
    this.opening = null;
    this.asked = asked;
    this.waits(order);
    this.follow();
    return order;
  }

  /**
   * Pays in the way that is chosen, or takes what costs nothing.
   * @param {Wish} wish what to open first where no order is open
   * @param {string} number of a test card
   * @param {object} [buyer] the buyer's details, as the API takes them
   */
  async pay(wish, number, buyer = undefined) {
    const { cards, ways } = this;
    this.paying = true;
    try {
      const order = this.order?.state === 'open' ? this.order : await this.openOrder(wish);
      if (order.paymentMethod) {
        await this.settle(order, {});
      } else if (order.total > 0 && !ways.card) {
        await this.settle(order, { way: ways.chosen.way, buyer });
      } else if (this.endsSoon) {
        throw new Refusal(409, { code: 'ORDER_ENDS_SOON' });
      } else if (cards && order.total > 0) {
        const token = cards.token();
        // Its failure does not matter if the order has ended.
        token.catch(() => {});
        const known = (await this.desk.readOrder(order)) ?? order;
        if (known.state !== 'open') {
          await this.became(known);
          return;
        }
        this.order = known;
        requireTime(known);
        this.token = await token;
        this.methods = cards.methods();
        await this.settle(known, { card: { number: this.token, methods: this.methods }, buyer });
      } else {
        await this.settle(order, number ? { card: { number }, buyer } : { buyer });
      }
    } finally {
      this.paying = false;
    }
  }

  /**
   * @param {Order} order
   * @param {object} means
   */
  async settle(order, means) {
    const { asked } = this;
    this.asked = true;
    this.listener.changed();
    try {
      await this.take(await payUntilAnswered(this.desk, order, means, this));
    } catch (error) {
      this.asked = asked || (error instanceof Refusal && error.unknown);
      this.listener.changed();
      this.follow();
      throw error;
    }
  }

  /**
   * Takes how the open order stands: the line before its payment, and its time, which may have become longer.
   * @param {Order} order
   */
  waits(order) {
    this.order = order;
    this.clock.start(order.remainingMillis);
    this.listener.changed();
  }

  /** @param {Order} order */
  take(order) {
    return order.state === 'open' ? this.opened(order, true) : this.became(order);
  }

  /** Takes what an order has become that is open no more. @param {Order} order */
  became(order) {
    this.order = isPaid(order) || order.state === 'failed' ? null : order;
    this.asked = false;
    if (isPaid(order)) {
      // What the tabs share may still call it open.
      this.paid = [...this.paid.filter((other) => other.order !== order.order), { ...order, until: Date.now() + BOUGHT_MILLIS }];
      this.more = false;
      this.followPaid();
    }
    return this.listener.ended(order);
  }

  /** Drops an order whose key was withdrawn: this page can neither read, pay nor cancel it any more. @param {Name} name */
  dropWithdrawn({ order }) {
    const paid = [...this.paid, ...this.unseen.paid].some((other) => other.order === order);
    this.paid = this.paid.filter((other) => other.order !== order);
    this.unseen.paid = this.unseen.paid.filter((other) => other.order !== order);
    if (!paid) {
      Object.assign(this, { order: null, asked: false, token: '', methods: undefined });
    }
    this.listener.withdrawn(order, paid);
  }

  /** Checks now and then that the paid orders' keys still work, because the page shows their links and a ticket's code. */
  async followPaid() {
    if (this.followingPaid) {
      return;
    }
    this.followingPaid = true;
    const { desk } = this;
    while (this.paid.length > 0 && !desk.signal.aborted) {
      await pause(PAID_LOOK_MILLIS, desk.signal);
      for (const order of this.paid) {
        await desk.readOrder(order);
        if (desk.isWithdrawn(order) && this.paid.includes(order)) {
          this.dropWithdrawn(order);
        }
      }
    }
    this.followingPaid = false;
  }

  /**
   * Looks again and again what has become of the open order, until that is known: it may be paid any moment when it was
   * asked for, and the organiser may cancel it.
   */
  async follow() {
    if (this.following) {
      return;
    }
    this.following = true;
    const { signal } = this.desk;
    for (let look = 1; look < MOST_LOOKS && this.order?.state === 'open' && !signal.aborted; look++) {
      const { order, clock: { remainingMillis } } = this;
      const watched = remainingMillis > NEAR_END_MILLIS && !order.paymentLine && this.isStillHeld();
      const calm = !this.asked && remainingMillis > 0 && look % (watched ? WATCHED_LOOKS : CALM_LOOKS) > 0;
      const known = calm || (this.paying && remainingMillis >= SOON_MILLIS) ? null : await this.desk.readOrder(order);
      if (known && this.order === order) {
        await this.found(known);
      } else if (this.order === order && this.desk.isWithdrawn(order)) {
        // This does nothing while a payment is under way, so that its buyer can finish at the bank.
        await this.listener.attempt(async () => this.dropWithdrawn(order));
      }
      if (this.open) {
        await pause(LOOK_MILLIS, signal);
      }
    }
    this.following = false;
  }

  /** Takes what a look has found. A payment that is under way hears by itself what has come of it. @param {Order} order */
  async found(order) {
    if (this.paying) {
      if (order.state === 'open' && order.remainingMillis > this.clock.remainingMillis + MORE_MILLIS) {
        this.clock.start(order.remainingMillis);
        this.listener.changed();
      }
    } else if (order.state === 'open') {
      this.waits(order);
    } else {
      await this.listener.attempt(() => this.became(order));
    }
  }

  /** Gives the order and its seats up. */
  async giveUp() {
    const { desk, order } = this;
    try {
      await (order && desk.ask('POST', `${desk.base}${pathOf(order)}/cancellation`, { key: order.key }));
    } catch (error) {
      this.follow();
      throw error;
    }
    this.order = null;
    this.asked = false;
  }

  /** Puts an ended order away. */
  close() {
    this.order = null;
    this.listener.changed();
  }

  /** Has new tabs begin anew: whoever wants more has seen the tickets. */
  putAway() {
    this.more = true;
    this.paid = this.paid.map((order) => ({ ...order, until: 0 }));
    this.listener.changed();
  }

  /** Reads an order until there is a response; null if it is rejected. @param {Name} order @returns {Promise<Order | null>} */
  look(order) {
    return this.desk.insist(() => this.desk.askForOrder(order).catch((error) => {
      if (error.ofOrderKey) {
        this.dropWithdrawn(order);
      }
      throw error;
    }));
  }

  // ---- over a reload ----

  kept() {
    const name = (/** @type {Name} */ { order, key, until }) => ({ order, key, until });
    return {
      opening: this.opening,
      order: this.order ? name(this.order) : this.unseen.order,
      asked: this.asked,
      token: this.token,
      methods: this.methods,
      paid: [...this.paid.map(name), ...this.unseen.paid],
    };
  }

  /**
   * Takes the names of what this tab had ordered; begin() looks them up.
   * @param {import('./kept-basket.js').Till} kept
   */
  remember({ opening = null, order = null, asked = false, token = '', methods, paid = [] }) {
    Object.assign(this, { opening, order: null, asked, token, methods, paid: [], unseen: { order, paid } });
  }

  /** Has begin() look up the open order once more. */
  doubt() {
    this.unseen.order = this.open ? this.order : this.unseen.order;
  }

  get remembers() {
    return this.opening !== null || this.unseen.order !== null || this.unseen.paid.length > 0;
  }

  /**
   * Looks up what this tab had ordered; a name is kept until its order is known.
   * @param {string} holdToken that holds something now
   */
  async begin(holdToken) {
    const { desk, unseen } = this;
    while (unseen.paid.length > 0) {
      const [name] = unseen.paid;
      const known = await this.look(name);
      unseen.paid = unseen.paid.filter((other) => other !== name);
      if (known && isPaid(known)) {
        this.paid.push({ ...known, until: name.until });
      }
    }
    this.followPaid();
    const { order } = unseen;
    if (order) {
      const known = await this.look(order);
      unseen.order = null;
      await this.resume(known);
    } else if (this.opening) {
      const known = this.opening.holds || this.opening.body.holdToken === holdToken ? await desk.insist(() => this.finishOpening()) : null;
      this.opening = null;
      await this.resume(known);
    }
    this.listener.changed();
  }

  /** Goes on with an order that was on its way. @param {Order | null} order */
  async resume(order) {
    if (order?.state === 'open') {
      this.opened(order, this.asked);
      if (this.asked && this.token && this.cards && !order.paymentMethod) {
        // The bank has sent the buyer back: the payment goes on with the same card. The order is followed if that fails.
        this.settle(order, { card: { number: this.token, methods: this.methods } }).catch(() => {});
      }
    } else if (order) {
      await this.became(order);
    }
  }
}
