// @ts-check
import { Basket, countOf } from './basket.js';
import { EventDesk } from './event-desk.js';
import { KeptBasket } from './kept-basket.js';
import { KeptSeats } from './kept-seats.js';
import { Lease } from './lease.js';
import { linkSource } from './link-source.js';
import { bestFirst } from './map-neighbours.js';
import { namesOf } from './map-words.js';
import { isPaid } from './order-document.js';
import { PriceWatch } from './price-watch.js';
import { STATES, stateOf } from './purchase-states.js';
import { SaleClock } from './sale-clock.js';
import { ShopCode } from './shop-code.js';
import { dropBasket, reportWithdrawn } from './shop-interruption.js';
import { heldNow, offerOthers, takeOffered, tellLapsed } from './shop-offer.js';
import { refused } from './shop-refusals.js';
import { ShopReturns } from './shop-returns.js';
import { ShopTerms } from './shop-terms.js';
import { textsOf } from './texts.js';
import { Till } from './till.js';
import { TimeInside } from './time-inside.js';

const text = textsOf('map');

/** So many letters are read in a moment; more places are only counted. */
const LONG_NAMES = 60;

/**
 * One visitor's purchase, with the public key. It takes one step at a time, where its state allows that, and says what has
 * come of it. Its basket, lease and till know nothing of it: they tell a listener.
 */
export class Shop extends EventTarget {
  /**
   * @param {string} node the node's origin
   * @param {string} event
   * @param {string | null} key the public key; empty for a visitor who only looks
   * @param {object} buyer who buys, by the shop's word: `{buyer, buyerSignature}`; empty for nobody it knows
   */
  constructor(node, event, key, buyer = {}) {
    super();
    this.event = event;
    this.buyer = buyer;
    this.desk = new EventDesk(node, event, key ?? '', (detail) => this.fire('wait', detail));
    this.memory = new KeptBasket(node, event);
    /** Whether a reload finds again what is held and ordered. */
    this.lasts = this.memory.works;
    this.basket = new Basket();
    this.selected = this.basket.selected;
    this.held = this.basket.held;
    this.booked = this.basket.booked;
    this.lease = new Lease(this.desk, this.basket, {
      changed: () => this.keep(),
      gone: () => this.leaseGone(),
      withdrawn: () => dropBasket(this),
      lastCall: () => this.lastCalled(),
      ended: () => this.clockEnded(),
    });
    this.till = new Till(this.desk, this.lease.clock, {
      changed: () => this.changed(),
      held: (purchase) => this.lease.adopt(purchase),
      ended: (order) => this.orderEnded(order),
      withdrawn: (order, paid) => reportWithdrawn(this, order, paid),
      attempt: (action) => this.attempt(action),
    });
    this.sale = new SaleClock();
    this.terms = new ShopTerms(this);
    this.keptSeats = new KeptSeats(this);
    this.code = new ShopCode(this);
    this.priceWatch = new PriceWatch(this);
    this.returns = new ShopReturns(this);
    this.inside = new TimeInside(this);
    /** Whether an object can be had; the map knows. @type {(object: number) => boolean} */
    this.isFree = () => false;
    /** What is offered for seats that have just gone. @type {import('./shop-offer.js').Offer | null} */
    this.offer = null;
    /** What was held until its time was over. @type {import('./shop-offer.js').Lapsed | null} */
    this.lapsed = null;
    /** What was withdrawn, until the buyer starts again. @type {import('./shop-interruption.js').Interruption | null} */
    this.interruption = null;
    /** Whether buyers get mail. */
    this.mails = false;
    /**
     * What the buyer has typed, for the next order. After a redirect, it has the form in which the API returns it.
     * @type {{name: string, mail: string, marketingConsent?: boolean, answers?: Record<string, string>,
     *   marketingConsentAt?: string, checkout?: {answers: {key: string, answer: string}[]}} | undefined}
     */
    this.person = undefined;
    /** Kept with the basket, because the way back from a bank has lost the link's parameters. */
    this.source = linkSource();
    /** Whether a card was declined, and the seats are still held. */
    this.declined = false;
    this.busy = false;
    /** Whether online booking has closed, although the sale has not. */
    this.closed = false;
  }

  // ---- how it stands ----

  get state() {
    return stateOf(this.basket, this.till);
  }

  /** @param {import('./purchase-states.js').Step} step */
  may(step) {
    return STATES[this.state].may.includes(step);
  }

  get chart() {
    return this.basket.chart;
  }

  get prices() {
    return this.basket.prices;
  }

  get mostPlaces() {
    return this.terms.mostPlaces;
  }

  get sells() {
    return this.desk.key !== '';
  }

  get remainingMillis() {
    return (this.inside.isOfLease ? this.inside.stoppedMillis : null) ?? this.lease.clock.remainingMillis;
  }

  /** Why nothing can be chosen now; empty when something can. */
  get shut() {
    return this.orderFirst || this.sale.shut || (this.closed ? text('bookingClosed') : '');
  }

  /** Why nothing can be held, or given back, before the order is dealt with; empty when it can. */
  get orderFirst() {
    if (!this.may('hold')) {
      return text('payFirst');
    }
    if (!this.till.opening || this.busy) {
      return '';
    }
    return this.prices && !this.prices.free ? text('checkOutAgain') : text('bookAgain');
  }

  // ---- the event ----

  /**
   * Begins on a drawing, or goes on with a newer one.
   * @param {import('./map-chart.js').Chart} chart
   */
  begin(chart) {
    if (chart !== this.chart) {
      this.basket.moveTo(chart);
      this.lapsed = null;
      this.offer = null;
    }
    return this.returns.begin();
  }

  /** Takes what tickets cost from now on; an order that is open keeps what it costs. @param {any} document */
  takePrices(document) {
    this.code.takePrices(document);
  }

  /** The indexes of a chart's categories of which nothing can be bought. @param {import('./map-chart.js').Chart} chart */
  unpricedOf(chart) {
    return this.prices?.unpriced(chart.categories) ?? [];
  }

  // ---- choosing ----

  /** Chooses an object, or chooses it no more. @param {number} object */
  toggle(object, quantity = 1) {
    this.basket.toggle(object, quantity);
    this.lapsed = null;
    this.dismiss();
    this.priceWatch.notice = '';
    this.tell();
  }

  /** @param {number} object @param {number} quantity */
  setQuantity(object, quantity) {
    this.selected.set(object, Math.max(1, Math.min(quantity, this.chart.capacity(object), this.mostPlaces)));
    this.tell();
  }

  clear() {
    this.selected.clear();
    this.refuseOffer();
  }

  /**
   * Drops chosen objects that somebody else took meanwhile, and offers others.
   * @param {number[]} objects
   * @param {boolean} holding whether they were about to be held
   */
  lost(objects, holding) {
    const gone = objects.filter((object) => this.selected.has(object));
    if (gone.length > 0) {
      offerOthers(this, gone, holding);
    }
  }

  takeOffer() {
    return takeOffered(this);
  }

  refuseOffer() {
    this.lapsed = null;
    this.dismiss();
    this.offer = null;
    this.tell();
  }

  /** Removes the notice of an interruption, also for a reload. */
  dismiss() {
    if (this.interruption) {
      this.interruption = null;
      this.keep();
    }
  }

  // ---- holding ----

  hold() {
    return this.holdWith({ objects: this.basket.named(this.selected) });
  }

  /**
   * Holds the best that is left.
   * @param {number} count
   * @param {string | string[]} category one, some in their order, or empty for any that can be bought
   */
  holdBest(count, category) {
    const unpriced = this.unpricedOf(this.chart);
    const categories = category ? [category].flat()
      : unpriced.length > 0 ? bestFirst(this.chart, unpriced, count, this.isFree) : [];
    return this.holdWith({ bestAvailable: { count, categories, fallbacks: ['scattered', 'acrossSections', 'area'] } });
  }

  /** @param {object} wanted */
  holdWith(wanted) {
    return this.attemptHold(async () => {
      const before = new Map(this.held);
      await this.lease.hold({ ...this.terms.coded(), ...wanted }, this.buyer);
      this.took(before);
    });
  }

  /** Says what is held and was not before. @param {import('./basket.js').Places} before */
  took(before) {
    const taken = this.basket.take(before);
    if (taken.size > 0) {
      this.offer = null;
      this.lapsed = null;
      this.till.close();
      const names = namesOf(this.chart, [...taken.keys()]);
      const places = names.length > LONG_NAMES ? text('places', { count: countOf(taken) }) : names;
      this.say(this.lasts ? text('held', { places }) : text('heldUnkept', { places }), 'good');
    }
  }

  /** Gives back all that is held, or one object of it. @param {number} [object] */
  release(object) {
    return this.attemptHold(() => this.lease.release(this.basket.heldWith(object)));
  }

  /** Asks for more time. */
  extend() {
    return this.attempt(async () => {
      const remainingMillis = await this.lease.extend();
      this.say(text('heldLonger', { count: Math.max(1, Math.round(remainingMillis / 60_000)) }), 'good');
    });
  }

  /** @param {number} object @param {number} at which of its tickets @param {string} type */
  setType(object, at, type) {
    this.basket.setType(object, at, type);
    this.changed();
  }

  lastCalled() {
    if (this.inside.isOfLease && this.inside.stoppedMillis !== null) {
      return;
    }
    this.say(this.till.open ? text('minuteToPay') : text('minuteHeld'), 'warn');
    this.tell();
  }

  /** Who came through a waiting room may have got more time meanwhile. */
  async clockEnded() {
    if (!this.inside.isOfLease || !await this.inside.look()) {
      this.expired();
    } else {
      this.lease.start(this.inside.deadline - performance.now());
    }
  }

  expired() {
    if (this.till.open) {
      this.till.follow();
    } else if (this.till.opening) {
      // If the node has opened it, the seats are the order's, and so is the time.
      this.checkOut();
    } else {
      if (this.held.size > 0) {
        tellLapsed(this, heldNow(this));
      }
      this.lease.forget();
      this.tell();
    }
  }

  leaseGone() {
    this.till.dropOpening();
    this.declined = false;
    this.priceWatch.notice = '';
    this.keep();
  }

  // ---- paying ----

  /** An order of all that is held, as the API asks for it. */
  get wish() {
    return { holdToken: this.lease.token, items: this.basket.items(), ...this.terms.coded(), ...this.code.coded(), source: this.source };
  }

  checkOut() {
    return this.step('checkOut', () => this.openOrder(this.priceWatch.total));
  }

  /** @param {number} shown the total that the buyer has agreed to */
  async openOrder(shown) {
    const order = await this.till.openOrder(this.wish);
    this.priceWatch.compare(shown, order.total);
  }

  /**
   * Pays, or takes what costs nothing.
   * @param {string} number of a test card
   * @param {object} [buyer] the buyer's details, as the API takes them
   */
  pay(number = '', buyer = undefined) {
    return this.step('pay', () => {
      this.declined = false;
      return this.till.pay(this.wish, number, buyer);
    });
  }

  giveUp() {
    return this.step('giveUp', async () => {
      await this.till.giveUp();
      this.lease.forget();
    });
  }

  /** What follows when an order is open no more. @param {import('./order-document.js').Order} order */
  async orderEnded(order) {
    if (order.state === 'failed') {
      this.keep();
      await this.lease.recall();
      if (order.paymentMethod) {
        // The redirect has discarded what the buyer typed.
        this.person ??= await this.desk.readOrder(order, '/buyer') ?? undefined;
        this.say(text('paymentNotCompleted'), 'warn');
      } else {
        this.declined = this.held.size > 0;
        this.say(this.declined ? text('declinedHeld') : text('declinedOver'), 'warn');
      }
    } else {
      this.lease.forget();
      this.say(endingOf(order), isPaid(order) ? 'good' : 'warn');
    }
    this.changed();
    await this.code.wasOrdered(isPaid(order));
  }

  // ---- one step at a time ----

  /**
   * Does what the state allows: a button may have been pressed just before another tab or the clock changed that.
   * @param {import('./purchase-states.js').Step} step
   * @param {() => Promise<unknown>} action
   */
  async step(step, action) {
    if (this.may(step)) {
      this.dismiss();
      await this.attempt(action);
    }
  }

  /**
   * What is held while an order is open would be nobody's once that is paid, and what it is of is its own.
   * @param {() => Promise<unknown>} action
   */
  async attemptHold(action) {
    if (this.orderFirst) {
      this.say(this.orderFirst, 'warn');
    } else {
      this.dismiss();
      await this.attempt(action);
    }
  }

  /** Does one thing at a time, and says what went wrong. @param {() => Promise<unknown>} action */
  async attempt(action) {
    if (this.busy) {
      return;
    }
    this.busy = true;
    this.tell();
    try {
      await action();
    } catch (error) {
      await refused(this, error);
    } finally {
      this.busy = false;
      this.tell();
    }
  }

  // ---- telling ----

  /** Keeps what a reload and other tabs need. */
  keep() {
    this.lasts = this.returns.keep();
  }

  changed() {
    this.booked.clear();
    this.basket.put(this.booked, this.till.paid.flatMap(({ lines }) => lines).filter(({ event }) => event === this.event));
    this.keep();
    this.tell();
  }

  tell() {
    this.dispatchEvent(new Event('change'));
  }

  /** @param {string} said @param {string} tone `good`, `warn` or empty */
  say(said, tone) {
    this.fire('say', { text: said, tone });
  }

  /** @param {string} name @param {unknown} [detail] */
  fire(name, detail) {
    this.dispatchEvent(new CustomEvent(name, { detail }));
  }
}

/** What a buyer is told of an order that has ended. @param {import('./order-document.js').Order} order */
function endingOf(order) {
  if (isPaid(order)) {
    return order.awaited ? text('keptUntilPaid') : text('booked');
  }
  if (order.state === 'voided') {
    return text('notAccepted');
  }
  return order.state === 'cancelled' ? text('orderCancelled') : text('paidTooLate');
}
