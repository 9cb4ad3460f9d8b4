import { dropTogether, placeOf } from './companions.js';
import { HoldClock } from './hold-clock.js';
import { KeptBasket } from './kept-basket.js';
import { KeptSeats } from './kept-seats.js';
import { bestFirst } from './map-neighbours.js';
import { namesOf } from './map-words.js';
import { moveTo } from './newer-chart.js';
import { entryToken } from './room-entry.js';
import { SaleClock } from './sale-clock.js';
import { ShopCode } from './shop-code.js';
import { Desk, insist } from './shop-desk.js';
import { offerOthers, takeOffered } from './shop-offer.js';
import { refused } from './shop-refusals.js';
import { textsOf } from './texts.js';
import { Till } from './till.js';

const text = textsOf('map');

/** One visitor's seats: chosen, held, booked. Talks to the API with the public key. */

const HOLD_MILLIS = 10 * 60_000;
const LEAST_MILLIS = 1000;
/** So many letters are read in a moment; more places are only counted. */
const LONG_NAMES = 60;

export class Shop extends EventTarget {
  /**
   * @param node the node's origin
   * @param key the public key; empty for a visitor who only looks
   * @param buyer who buys, by the shop's word: `{buyer, buyerSignature}`; empty for nobody it knows
   */
  constructor(node, event, key, buyer = {}) {
    super();
    this.node = node;
    this.event = event;
    this.key = key ?? '';
    this.buyer = buyer;
    this.desk = new Desk(node, (detail) =>
      this.dispatchEvent(new CustomEvent('wait', { detail })),
    );
    this.base = `/v1/events/${encodeURIComponent(event)}`;
    this.memory = new KeptBasket(node, event);
    /** Whether a reload finds again what is held and ordered. */
    this.lasts = this.memory.works;
    this.chart = null;
    /** Whether an object can be had; the map knows. */
    this.isFree = () => false;
    /** What is offered for seats that have just gone: `{gone, take, drop, hold}`, or null. */
    this.offer = null;
    /** Objects chosen and not held yet, with how many places of each. */
    this.selected = new Map();
    this.held = new Map();
    this.booked = new Map();
    this.token = '';
    this.clock = new HoldClock({ lastCall: () => this.lastCalled(), ended: () => this.expired() });
    /** How many places somebody may have at once, as far as the event has told. */
    this.mostPlaces = Infinity;
    this.wholeMillis = HOLD_MILLIS;
    /** By how much a hold is extended at once, so that the event's time is enough for all its extensions. */
    this.extendMillis = HOLD_MILLIS;
    /** How often a new hold may be extended: until that is known, the node is asked. */
    this.mostExtensions = 1;
    this.extensionsLeft = 0;
    /** Seats that the node has seen sold to a second order; null until it has said so. */
    this.soldTwice = null;
    this.presaleCode = '';
    /** Channels whose places the visitor may take, by the shop's word. */
    this.channels = [];
    this.keptSeats = new KeptSeats(this);
    /** What tickets cost; null until it is known. */
    this.prices = null;
    this.sale = new SaleClock();
    this.till = new Till(this);
    this.code = new ShopCode(this);
    this.busy = false;
    /** Whether all that was kept over a reload has been taken up. */
    this.begun = false;
    /** Ends what goes on by itself when the visitor leaves. */
    this.left = new AbortController();
  }

  /** Learns the event's rules, prices and sale; null when there is no such event. */
  async learn() {
    const before = { prices: this.prices, sale: this.sale.known };
    const paths = ['', '/prices', '/sale'];
    const [known, prices, sale] = await Promise.all(paths.map((path) => this.read(path)));
    if (known) {
      this.soldTwice = known.soldTwice;
      const { maxHoldMillis, maxExtensions, maxExtendedMillis, objectsPerToken, purchaseLimit } = known.settings;
      this.mostPlaces = Math.min(objectsPerToken, purchaseLimit || Infinity);
      this.wholeMillis = Math.min(HOLD_MILLIS, maxHoldMillis);
      this.mostExtensions = maxExtensions;
      const share = Math.floor(maxExtendedMillis / Math.max(1, maxExtensions));
      this.extendMillis = Math.max(LEAST_MILLIS, Math.min(this.wholeMillis, share));
    }
    // What was told meanwhile is newer than an answer that waited for the others.
    if (prices && this.prices === before.prices) {
      this.takePrices(prices);
    }
    if (sale && this.sale.known === before.sale) {
      this.takeSale(sale);
    }
    return known;
  }

  /** Asks how many seats were sold twice by now. */
  async recount() {
    this.soldTwice = (await this.read('', 1))?.soldTwice ?? this.soldTwice;
    this.tell();
  }

  /** Reads what needs no key, until there is an answer; null when it is refused, or not answered so often. */
  read(path, tries = Infinity, options = {}) {
    return this.desk.read(this.base + path, tries, { ...options, signal: this.left.signal });
  }

  /** Takes what tickets cost from now on; an order that is open keeps what it costs. */
  takePrices(document) {
    this.code.takePrices(document);
  }

  /**
   * Takes where the sale stands, and says so when it has changed. When it has not, the node tells
   * it because something else may have: what is kept for whom.
   */
  takeSale(document) {
    const before = this.sale.known.state;
    const changed = this.sale.take(document);
    if (changed) {
      this.dispatchEvent(new CustomEvent('sale', { detail: { before, state: document.state } }));
    }
    if (changed && document.state === 'on-sale' && this.presaleCode) {
      this.keptSeats.ask();
    }
    if (!changed || this.presaleCode) {
      this.keptSeats.askLater();
    }
    this.tell();
  }

  get sells() {
    return this.key !== '';
  }

  /** Why nothing can be chosen now; empty when something can. */
  get shut() {
    return this.till.shut || this.sale.shut;
  }

  get remainingMillis() {
    return this.clock.remainingMillis;
  }

  /** Tries the code of a presale: whether it opens anything shows with the first hold. */
  useCode(code) {
    this.presaleCode = code.trim();
    this.sale.coded = this.presaleCode !== '';
    this.keptSeats.ask();
    this.tell();
  }

  tell() {
    this.dispatchEvent(new Event('change'));
  }

  say(text, tone) {
    this.dispatchEvent(new CustomEvent('say', { detail: { text, tone } }));
  }

  /** Takes up what is kept of what was held and ordered before the page was loaded. */
  async begin(chart) {
    if (this.chart && this.chart !== chart) {
      moveTo(this.chart, chart, [this.selected, this.held, this.booked, this.till.types]);
      this.offer = null;
    }
    this.chart = chart;
    if (this.left.signal.aborted) {
      this.left = new AbortController();
      this.learned = undefined;
    }
    if (this.begun) {
      this.keptSeats.ask();
      this.till.follow();
      return;
    }
    const kept = this.memory.read();
    // What is kept from now on names all of it, whether it has been looked up or not.
    this.token = kept.token ?? '';
    this.till.remember(kept.till ?? {});
    this.useCode(kept.code || this.presaleCode);
    this.learned ??= this.learn();
    if (this.token || this.till.remembers) {
      await this.attempt(() => this.resume());
    }
    await this.learned;
    await this.code.begin(kept.price);
    this.begun = !this.left.signal.aborted;
    this.tell();
  }

  /** Takes up what this tab has kept by now, as if the page were loaded again, unless something is under way. */
  async beginAgain() {
    if (this.busy) {
      return;
    }
    this.begun = false;
    this.clock.stop();
    this.held.clear();
    this.booked.clear();
    await this.begin(this.chart);
  }

  /** Learns how long what is the visitor's stays so: the clock may have stood still. */
  async lookAgain() {
    const only = this.held.size > 0 && !this.till.ordering;
    if (this.token) {
      this.till.doubt();
      await this.attempt(async () => {
        const living = await this.resume();
        if (only && !living) {
          this.say(text('timeOver'), 'warn');
        }
      });
    }
  }

  /** Looks up what is held and ordered; answers whether the hold's time goes on. */
  async resume() {
    await this.learned;
    const living = this.token !== '' && this.sells && await this.recall();
    await this.till.begin();
    return living;
  }

  /** Ends what goes on by itself; begin() takes it up again. */
  leave() {
    this.left.abort();
  }

  /**
   * Learns what is held here, and how long. Only a node that knows may say that it is nothing. Answers
   * whether the time goes on: then what is not held any more was booked, or taken back.
   */
  async recall() {
    const { token } = this;
    // The node asked now need not be the one that knows best what was held before.
    const path = `/v1/hold-tokens/${token}?consistency=linearizable`;
    const known = token && await this.insist(() => this.ask('GET', path));
    const living = Boolean(known) && known.remainingMillis > 0;
    const mine = living ? known.objects.filter(({ event }) => event === this.event) : [];
    this.held.clear();
    if (mine.length === 0) {
      this.forget();
      return living;
    }
    mine.forEach(({ label, quantity }) => this.put(this.held, label, quantity));
    this.extensionsLeft = known.extensionsLeft;
    this.started(token, known.remainingMillis);
    return true;
  }

  /** Asks until there is an answer; null for a refusal that will not change. */
  insist(question) {
    return insist(question, this.left.signal);
  }

  put(map, label, quantity) {
    const object = this.chart.indexOf(label);
    if (object >= 0) {
      map.set(object, (map.get(object) ?? 0) + (quantity ?? 1));
    }
  }

  keep() {
    const held = this.named(this.held);
    const kept = { token: this.token, held, code: this.presaleCode, price: this.code.typed, till: this.till.kept() };
    this.lasts = this.memory.write(kept);
  }

  takeOffer() {
    return takeOffered(this);
  }

  refuseOffer() {
    this.offer = null;
    this.tell();
  }

  /** Chooses an object, or chooses it no more. */
  toggle(object, quantity = 1) {
    if (!dropTogether(this, object)) {
      this.selected.set(object, quantity);
    }
    this.tell();
  }

  setQuantity(object, quantity) {
    this.selected.set(object, Math.max(1, Math.min(quantity, this.chart.capacity(object), this.mostPlaces)));
    this.tell();
  }

  clear() {
    this.selected.clear();
    this.offer = null;
    this.tell();
  }

  /** Drops chosen objects that somebody else took meanwhile, and offers others. */
  lost(objects, holding) {
    const gone = objects.filter((object) => this.selected.has(object));
    if (gone.length > 0) {
      offerOthers(this, gone, holding);
    }
  }

  hold() {
    return this.attemptHold(() => this.holdWith({ objects: this.named(this.selected) }));
  }

  /** The indexes of a chart's categories of which nothing can be bought. */
  unpricedOf(chart) {
    return this.prices?.unpriced(chart.categories) ?? [];
  }

  /** Holds the best that is left: `count` places, of one category, of some in their order, or of any that can be bought. */
  holdBest(count, category) {
    const unpriced = this.unpricedOf(this.chart);
    const categories = category ? [category].flat()
      : unpriced.length > 0 ? bestFirst(this.chart, unpriced, count, this.isFree) : [];
    return this.attemptHold(() =>
      this.holdWith({
        bestAvailable: {
          count,
          categories,
          fallbacks: ['scattered', 'acrossSections', 'area'],
        },
      }),
    );
  }

  /** What is held while an order is open would be nobody's once that is paid, and what it is of is its own. */
  async attemptHold(action) {
    if (this.till.shut) {
      this.say(this.till.shut, 'warn');
    } else {
      await this.attempt(action);
    }
  }

  async holdWith(wanted) {
    if (!this.token || this.remainingMillis <= 0) {
      const wish = { holdMillis: this.wholeMillis, ...this.buyer };
      this.token = entryToken(this.event) || (await this.ask('POST', '/v1/hold-tokens', wish)).holdToken;
      this.extensionsLeft = this.mostExtensions;
      // Whoever loads the page again before the answer finds what was held.
      this.keep();
    }
    const body = { holdToken: this.token, ...this.coded(), ...wanted };
    const answer = await this.ask('POST', `${this.base}/holds`, body);
    const before = new Map(this.held);
    answer.objects.forEach(({ label, quantity }) => this.put(this.held, label, quantity));
    this.started(this.token, answer.remainingMillis);
    this.took(before);
  }

  /**
   * Says what is held and was not before, and chooses that no more: what was chosen while the node
   * was asked stays chosen. Answers whether there is any.
   */
  took(before) {
    const taken = [...this.held]
      .map(([object, places]) => [object, places - (before.get(object) ?? 0)])
      .filter(([, places]) => places > 0);
    if (taken.length === 0) {
      return false;
    }
    for (const [object, places] of taken) {
      const left = (this.selected.get(object) ?? 0) - places;
      if (left > 0) {
        this.selected.set(object, left);
      } else {
        this.selected.delete(object);
      }
    }
    this.offer = null;
    this.till.close();
    const names = namesOf(this.chart, taken.map(([object]) => object));
    const count = taken.reduce((sum, [, places]) => sum + places, 0);
    const places = names.length > LONG_NAMES ? text('places', { count }) : names;
    this.say(this.lasts ? text('held', { places }) : text('heldUnkept', { places }), 'good');
    return true;
  }

  /** The presale code as requests carry it. */
  coded() {
    return this.presaleCode ? { presaleCode: this.presaleCode } : {};
  }

  /** What the visitor may use besides what everybody may, as requests carry it. */
  means() {
    return { ...this.coded(), ...(this.channels.length > 0 ? { channels: this.channels } : {}) };
  }

  /** Asks for more time. */
  extend() {
    return this.attempt(async () => {
      const path = `/v1/hold-tokens/${this.token}/extensions`;
      const answer = await this.ask('POST', path, { extendMillis: this.extendMillis });
      this.extensionsLeft = answer.extensionsLeft;
      this.started(this.token, answer.remainingMillis);
      this.say(text('heldLonger', { count: Math.max(1, Math.round(answer.remainingMillis / 60_000)) }), 'good');
    });
  }

  /** Gives back all that is held, or one object of it. */
  release(object) {
    return this.attemptHold(async () => {
      const given = new Map([...this.held].filter(([held]) => object === undefined || held === object || placeOf(this.chart, held) === object));
      const body = { holdToken: this.token, objects: this.named(given) };
      await this.ask('POST', `${this.base}/releases`, body);
      for (const gone of given.keys()) {
        this.held.delete(gone);
        this.till.types.delete(gone);
      }
      if (this.held.size > 0) {
        this.keep();
      } else {
        this.forget();
      }
    });
  }

  named(objects) {
    return [...objects].map(([object, quantity]) =>
      quantity > 1
        ? { label: this.chart.labels[object], quantity }
        : this.chart.labels[object],
    );
  }

  started(token, remainingMillis) {
    this.token = token;
    this.clock.start(remainingMillis);
    this.keep();
  }

  lastCalled() {
    this.say(this.till.open ? text('minuteToPay') : text('minuteHeld'), 'warn');
    this.tell();
  }

  expired() {
    if (this.till.open) {
      this.till.follow();
      return;
    }
    if (this.till.opening) {
      // If the node has opened it, the seats are the order's, and so is the time.
      this.till.checkOut();
      return;
    }
    if (this.held.size > 0) {
      this.say(text('timeOver'), 'warn');
    }
    this.forget();
    this.tell();
  }

  /** Ends the hold here; the seats' state is the server's. */
  forget() {
    this.clock.stop();
    this.held.clear();
    this.till.clearBasket();
    this.token = '';
    this.keep();
  }

  /** Does one thing at a time, and says what went wrong. */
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

  ask(method, path, body, idempotencyKey) {
    return this.desk.ask(method, path, this.key, body, idempotencyKey);
  }
}
