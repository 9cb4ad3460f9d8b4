import { BOUGHT_MILLIS } from './kept-basket.js';
import { AREA } from './map-chart.js';
import { pause } from './patience.js';
import { askAgainMillis, requireTime } from './pay-line.js';
import { Refusal, randomKey } from './shop-desk.js';
import { textsOf } from './texts.js';
import { WayChoice } from './way-choice.js';

const text = textsOf('map');

const LOOK_MILLIS = 3000;
/** Who approves a payment at the bank until then may have got more time. */
const SOON_MILLIS = 30_000;
/** More than an answer is late. */
const MORE_MILLIS = 5000;
/** Where nothing was paid yet, one look of so many is enough. */
const CALM_LOOKS = 3;
/** An order is settled long before that. */
const MOST_LOOKS = 600;

/** The states of an order that is paid, or costs nothing. */
const PAID = new Set(['confirmed', 'captured']);

/**
 * Where what is held becomes an order, and the order is paid.
 *
 * Every step may be repeated: how the order was asked for is kept over a reload until its answer is
 * known, and a payment that is asked for again joins the one under way.
 */
export class Till {
  constructor(shop) {
    this.shop = shop;
    /** The order that is to be paid, or that ended unpaid; null for none. */
    this.order = null;
    /** Orders that are done. */
    this.paid = [];
    /** For each object that is held, the ticket types of its tickets. */
    this.types = new Map();
    this.opening = null;
    /** What takes cards here; null for test cards. */
    this.cards = null;
    this.ways = new WayChoice();
    /** What stands for the card with which the open order is paid; empty for a test card. */
    this.token = '';
    this.paying = false;
    /** Whether the open order was paid for, and nobody has said what came of it. */
    this.asked = false;
    this.declined = false;
    this.following = false;
    /** Names of orders from before a reload that have not been looked up yet. */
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

  /** Why nothing more can be held, or given back, before the order is dealt with; empty when it can. */
  get shut() {
    if (this.open) {
      return text('payFirst');
    }
    const { busy, prices } = this.shop;
    if (!this.opening || busy) {
      return '';
    }
    return prices && !prices.free ? text('checkOutAgain') : text('bookAgain');
  }

  /** Whether the order ends before its buyer could pay with a card: nobody is to pay for places that are gone. */
  get tooLate() {
    const { cards, order, shop } = this;
    return Boolean(cards) && this.open && !this.asked && order.total > 0 && this.ways.card && shop.remainingMillis < cards.leastMillis;
  }

  // ---- the basket ----

  /** The ticket types of an object's tickets, one for each person in an area. */
  typesOf(object, places = this.shop.held.get(object) ?? 1) {
    const { chart, prices } = this.shop;
    const tickets = chart.kind[object] === AREA ? places : 1;
    const first = prices?.firstTypeOf(this.categoryOf(object)) ?? '';
    const chosen = this.types.get(object) ?? [];
    // A type that a code had opened may be gone with the code.
    const isOffered = (type) => type !== undefined && prices?.amount(this.categoryOf(object), type) !== undefined;
    return Array.from({ length: tickets }, (_, at) => (isOffered(chosen[at]) ? chosen[at] : first));
  }

  clearBasket() {
    this.types.clear();
    this.opening = null;
    this.declined = false;
  }

  setType(object, at, type) {
    const types = this.typesOf(object);
    types[at] = type;
    this.types.set(object, types);
    this.shop.keep();
    this.shop.tell();
  }

  categoryOf(object) {
    const { chart } = this.shop;
    return chart.categories[chart.category[object]].key;
  }

  /** What an order of all that is held would have, as the API asks for it. */
  items() {
    const { chart, held } = this.shop;
    const items = [];
    for (const object of held.keys()) {
      const counts = new Map();
      this.typesOf(object).forEach((type) => counts.set(type, (counts.get(type) ?? 0) + 1));
      for (const [ticketType, quantity] of counts) {
        items.push({ label: chart.labels[object], quantity, ...(ticketType ? { ticketType } : {}) });
      }
    }
    return items;
  }

  /** What some objects cost as far as the page knows: `{tickets, fees, total}`; the order counts. */
  sum(objects) {
    const ticketsOf = ([object, places]) => this.typesOf(object, places)
      .map((ticketType) => ({ category: this.categoryOf(object), ticketType, quantity: 1 }));
    return this.shop.prices.sum([...objects].flatMap(ticketsOf));
  }

  /** What some objects cost, with their fees, in words; empty where all is free. */
  price(objects) {
    const { prices } = this.shop;
    return prices && !prices.free ? prices.money(this.sum(objects).total) : '';
  }

  // ---- the order ----

  /** Opens the order: from then on its price is fixed, and there is a time to pay it. */
  checkOut() {
    return this.shop.attempt(() => this.openOrder());
  }

  async openOrder() {
    const { shop } = this;
    if (this.opening?.body.holdToken !== shop.token) {
      const body = { holdToken: shop.token, items: this.items(), ...shop.coded(), ...shop.code.coded() };
      this.opening = { key: randomKey(), body };
      shop.keep();
    }
    try {
      this.opened(await this.finishOpening());
    } catch (error) {
      if (error instanceof Refusal && !error.unknown) {
        this.opening = null;
        shop.keep();
      }
      throw error;
    }
  }

  /** Asks for the order as it was asked for first: the answer is the same however often. */
  finishOpening() {
    const { shop, opening } = this;
    return shop.ask('POST', `${shop.base}/orders`, opening.body, opening.key);
  }

  opened(order) {
    this.order = order;
    this.opening = null;
    this.asked = false;
    this.shop.started(this.shop.token, order.remainingMillis);
    this.follow();
  }

  /** Pays with a card, or takes what costs nothing; opens an order first where there is none. */
  pay(number) {
    return this.shop.attempt(async () => {
      this.paying = true;
      try {
        if (!this.open) {
          await this.openOrder();
        }
        if (this.order.total > 0 && !this.ways.card) {
          await this.settle({ way: this.ways.chosen.way });
        } else if (this.tooLate) {
          throw new Refusal(409, { code: 'ORDER_ENDS_SOON' });
        } else if (this.cards && this.order.total > 0) {
          this.order = (await this.shop.read(this.pathWithKey(this.order), 1)) ?? this.order;
          requireTime(this.order);
          this.token = await this.cards.token();
          await this.settle({ card: { number: this.token } });
        } else {
          await this.settle(number ? { card: { number } } : {});
        }
      } finally {
        this.paying = false;
      }
    });
  }

  async settle(means) {
    const { asked, shop } = this;
    this.asked = true;
    this.declined = false;
    shop.keep();
    try {
      await this.became(await this.answerTo(means));
    } catch (error) {
      this.asked = asked || error.unknown === true;
      shop.keep();
      this.follow();
      throw error;
    }
  }

  /** What an order has become by a payment. */
  async answerTo(means) {
    const body = { key: this.order.key, ...means };
    let order = this.order;
    try {
      order = await this.shop.ask('POST', `${this.path()}/payment`, body);
      while (order.state === 'open') {
        this.waits(order);
        if (order.approval) {
          await this.cards.approve(order.approval);
          body.approval = order.approval;
        } else {
          await pause(askAgainMillis(order));
        }
        order = await this.askAgain(body);
      }
    } catch (error) {
      if (error.code !== 'ORDER_ENDED') {
        throw error;
      }
      order = await this.look(this.order);
    }
    return order;
  }

  /** Has the clock follow: an order gets more time while its buyer approves the payment. */
  timed(order) {
    const { shop } = this;
    if (order.state === 'open' && order.remainingMillis > shop.remainingMillis + MORE_MILLIS) {
      shop.started(shop.token, order.remainingMillis);
      shop.tell();
    }
  }

  /** Asks again how the payment stands. A node that would have no time for it does not know that it waits at another one. */
  async askAgain(body) {
    try {
      return await this.shop.ask('POST', `${this.path()}/payment`, body);
    } catch (error) {
      if (error.code !== 'PAYMENT_LINE_TOO_LONG') {
        throw error;
      }
      return this.look(this.order);
    }
  }

  /** Takes how the open order stands: the line before its payment, and its time, which may have become longer. */
  waits(order) {
    this.order = order;
    this.shop.started(this.shop.token, order.remainingMillis);
    this.shop.tell();
  }

  /** Takes what an order has become. */
  async became(order) {
    const { shop } = this;
    this.order = order;
    this.asked &&= order.state === 'open';
    if (PAID.has(order.state)) {
      this.order = null;
      this.paid.push({ ...order, until: Date.now() + BOUGHT_MILLIS });
      this.mark(order);
      shop.forget();
      shop.say(order.awaited ? text('keptUntilPaid') : text('booked'), 'good');
    } else if (order.state === 'failed') {
      this.order = null;
      shop.keep();
      await shop.recall();
      this.declined = shop.held.size > 0;
      shop.say(this.declined ? text('declinedHeld') : text('declinedOver'), 'warn');
    } else if (order.state === 'voided') {
      shop.forget();
      shop.say(text('notAccepted'), 'warn');
    } else if (order.state !== 'open') {
      shop.forget();
      shop.say(order.state === 'cancelled' ? text('orderCancelled') : text('paidTooLate'), 'warn');
    }
    shop.keep();
    shop.tell();
    if (order.state !== 'open') {
      await shop.code.wasOrdered(PAID.has(order.state));
    }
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
    const { shop } = this;
    const { signal } = shop.left;
    for (let look = 1; look < MOST_LOOKS && this.open && !signal.aborted; look++) {
      const { order } = this;
      const calm = !this.asked && shop.remainingMillis > 0 && look % CALM_LOOKS > 0;
      const soon = shop.remainingMillis < SOON_MILLIS;
      const known = calm || (this.paying && !soon) ? null : await shop.read(this.pathWithKey(order), 1);
      if (known && known.state !== 'open' && this.order === order && !this.paying) {
        await shop.attempt(() => this.became(known));
      } else if (known && this.order === order && this.paying) {
        this.timed(known);
      } else if (known && this.order === order) {
        this.waits(known);
      }
      if (this.open) {
        await pause(LOOK_MILLIS, signal);
      }
    }
    this.following = false;
  }

  /** Gives the order and its seats up. */
  giveUp() {
    return this.shop.attempt(async () => {
      try {
        await this.shop.ask('POST', `${this.path()}/cancellation`, { key: this.order.key });
      } catch (error) {
        this.follow();
        throw error;
      }
      this.order = null;
      this.shop.forget();
    });
  }

  /** Puts an ended order away. */
  close() {
    this.order = null;
    this.shop.keep();
    this.shop.tell();
  }

  /** Has new tabs begin anew: whoever wants more has seen the tickets. */
  putAway() {
    this.paid = this.paid.map((order) => ({ ...order, until: 0 }));
    this.shop.keep();
  }

  path() {
    return `${this.shop.base}/orders/${encodeURIComponent(this.order.order)}`;
  }

  /** An order's path below the event's, with what shows it to anybody. */
  pathWithKey({ order, key }) {
    return `/orders/${encodeURIComponent(order)}?key=${encodeURIComponent(key)}`;
  }

  look(order) {
    return this.shop.ask('GET', this.shop.base + this.pathWithKey(order));
  }

  mark(order) {
    for (const { event, label, quantity } of order.lines) {
      if (event === this.shop.event) {
        this.shop.put(this.shop.booked, label, quantity);
      }
    }
  }

  // ---- over a reload ----

  kept() {
    const name = ({ order, key, until }) => ({ order, key, until });
    const { chart } = this.shop;
    return {
      types: [...this.types].map(([object, types]) => [chart.labels[object], types]),
      opening: this.opening,
      order: this.order ? name(this.order) : this.unseen.order,
      asked: this.asked,
      token: this.token,
      paid: [...this.paid.map(name), ...this.unseen.paid],
    };
  }

  /** Takes the ticket types, and the names of what this tab had ordered, from before it was loaded again; begin() looks them up. */
  remember({ types = [], opening = null, order = null, asked = false, token = '', paid = [] }) {
    this.types = new Map(types.map(([label, chosen]) => [this.shop.chart.indexOf(label), chosen]));
    this.opening = opening;
    this.order = null;
    this.asked = asked;
    this.token = token;
    this.paid = [];
    this.unseen = { order, paid };
  }

  /** Has begin() look up the open order once more. */
  doubt() {
    this.unseen.order = this.open ? this.order : this.unseen.order;
  }

  get remembers() {
    return this.opening !== null || this.unseen.order !== null || this.unseen.paid.length > 0;
  }

  /** Looks up what this tab had ordered; a name is kept until its order is known. */
  async begin() {
    const { shop, unseen } = this;
    while (unseen.paid.length > 0) {
      const known = await shop.insist(() => this.look(unseen.paid[0]));
      const { until } = unseen.paid.shift();
      if (PAID.has(known?.state)) {
        this.paid.push({ ...known, until });
        this.mark(known);
      }
    }
    if (unseen.order) {
      const known = await shop.insist(() => this.look(unseen.order));
      unseen.order = null;
      await this.resume(known);
    } else if (this.opening) {
      const { holdToken } = this.opening.body;
      const known = holdToken === shop.token ? await shop.insist(() => this.finishOpening()) : null;
      this.opening = null;
      await this.resume(known);
    }
    shop.keep();
  }

  /** Goes on with an order that was on its way; null for none. */
  async resume(order) {
    if (order?.state === 'open') {
      const { asked } = this;
      this.opened(order);
      this.asked = asked;
      if (asked && this.token && this.cards) {
        // The bank has sent the buyer back: the payment goes on with the same card.
        this.settle({ card: { number: this.token } }).catch(() => this.shop.tell());
      }
    } else if (order) {
      await this.became(order);
    }
  }
}
