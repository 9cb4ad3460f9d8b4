import { Absence } from './absence.js';
import { speakAsAround } from './language.js';
import { COUNTS, FLAG, LABELS, reflect, takeEarlyValues, TEXT, WORDS } from './map-attributes.js';
import { AREA, Chart } from './map-chart.js';
import { choose } from './map-choice.js';
import { Counts } from './map-counts.js';
import { Glow } from './map-glow.js';
import { Ground } from './map-ground.js';
import { FREE, TAKEN } from './map-ink.js';
import { Layers } from './map-layers.js';
import { Link } from './map-link.js';
import { News } from './map-news.js';
import { MapView } from './map-view.js';
import { describe, detailOf } from './map-words.js';
import { giveWay } from './patience.js';
import { takeEntry } from './room-entry.js';
import { buyerOf } from './shop-desk.js';
import { Shop } from './shop.js';
import { texts, textsOf } from './texts.js';
import { addTyped, setType, typesOf } from './type-choice.js';

const text = textsOf('map');

const AGE_MILLIS = 200;
const STALE_MILLIS = 20_000;
const RESTART = new Set(['event', 'node', 'public-key', 'channels', 'hold-token']);
const SHOP_EVENTS = ['change', 'say', 'gone', 'wait', 'kept', 'prices', 'room', 'lapsed'];

/** The live map of an event, for any page; docs/MAP.md describes it. */
export class SeatkeeperMap extends MapView {
  static observedAttributes = [...RESTART, 'theme', 'buyer', 'buyer-signature'];

  constructor() {
    super();
    this.shown = ({ persisted }) => persisted && this.comeBack();
    this.forget();
  }

  /** Knows nothing of an event any more. */
  forget() {
    this.chart = null;
    this.news = null;
    this.sale = undefined;
    this.prices = undefined;
    this.marks = { selected: new Map(), held: new Set(), booked: new Set() };
    this.cursor = -1;
    this.heardAt = 0;
    this.live = false;
    this.wait = null;
    this.frame = 0;
    this.fitted = false;
  }

  // ---- what the page sets and asks ----

  /** The node's origin: the attribute, else where this module came from. */
  get node() {
    const own = new URL(import.meta.url).origin;
    return new URL(this.getAttribute('node') || own, location.href).origin;
  }

  set node(origin) {
    this.setAttribute('node', origin ?? '');
  }

  get base() {
    return `${this.node}/v1/events/${encodeURIComponent(this.getAttribute('event'))}`;
  }

  /** Who buys, by the shop's word. */
  get signedBuyer() {
    return buyerOf(this.getAttribute('buyer'), this.getAttribute('buyer-signature'));
  }

  /** Whether the map is drawn and its statuses are known. */
  get ready() {
    return this.fitted && this.news?.statuses !== undefined;
  }

  get stale() {
    return this.hasAttribute('stale');
  }

  get soldOut() {
    return this.ready && this.news.soldOut;
  }

  get ageMillis() {
    return this.heardAt ? performance.now() - this.heardAt : Infinity;
  }

  /** What is chosen and not held yet. */
  get selection() {
    return [...this.shop.selected].map(([object, count]) => this.ticketsOf(object, count, this.shop.held.get(object) ?? 0));
  }

  /** An object with the types of its tickets, from one of them on. */
  ticketsOf(object, count, from) {
    const ticketTypes = typesOf(this.shop, object).slice(from, from + count).filter(Boolean);
    return { ...detailOf(this.chart, object, count), ...(ticketTypes.length > 0 && { ticketTypes }) };
  }

  /** What is held for the visitor: `{holdToken, remainingMillis, objects, items}`; null for nothing. */
  get held() {
    const { held, lease: { token }, remainingMillis } = this.shop;
    const objects = [...held].map(([object, count]) => this.ticketsOf(object, count, 0));
    return held.size > 0 ? { holdToken: token, remainingMillis, objects, items: this.shop.basket.items() } : null;
  }

  /** Chooses free objects by their labels; those that cannot be had are left out. */
  select(...labels) {
    for (const object of labels.map((label) => this.chart.indexOf(label))) {
      if (object >= 0 && !this.shop.selected.has(object) && this.isFree(object)) {
        addTyped(this, object, () => this.shop.toggle(object), false);
      }
    }
  }

  deselect(...labels) {
    for (const object of labels.map((label) => this.chart.indexOf(label))) {
      if (this.shop.selected.has(object)) {
        this.shop.toggle(object);
      }
    }
  }

  /** Gives a ticket that is chosen or held a type; answers whether that was possible. */
  setTicketType(label, type, at = 0) {
    const object = this.chart.indexOf(label);
    return (this.shop.selected.has(object) || this.shop.held.has(object)) && setType(this, object, type, at);
  }

  clear() {
    this.shop.clear();
  }

  /** Holds what is chosen; needs a public key. Resolves with what is held. */
  async hold() {
    await this.shop.returns.restoring;
    await this.shop.hold();
    return this.held;
  }

  /** Holds the best that is left. */
  async holdBest(count, category = '') {
    await this.shop.returns.restoring;
    await this.shop.holdBest(count, category);
    return this.held;
  }

  /** Gives what is held back. */
  release() {
    return this.shop.release();
  }

  /** Chooses what was offered for seats that had just gone. */
  takeOffer() {
    return this.shop.takeOffer();
  }

  // ---- life ----

  connectedCallback() {
    takeEarlyValues(this);
    speakAsAround(this);
    super.connectedCallback();
    addEventListener('pageshow', this.shown);
    this.begin();
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    removeEventListener('pageshow', this.shown);
    this.end();
  }

  attributeChangedCallback(name, before, after) {
    if (before === after || !this.isConnected) {
      return;
    }
    if (name === 'theme') {
      this.applyTheme();
    } else if (name.startsWith('buyer') && this.shop) {
      this.shop.buyer = this.signedBuyer;
    } else if (RESTART.has(name) && this.link) {
      this.end();
      this.shop = undefined;
      this.forget();
      this.begin();
    }
  }

  /** @param chartVersion that the drawing must have at least; nothing for any */
  begin(chartVersion) {
    this.shop ??= new Shop(this.node, this.getAttribute('event'), this.getAttribute('public-key'), this.signedBuyer);
    this.shop.lease.given = this.holdToken;
    this.shop.isFree = (object) => this.isFree(object);
    if (this.hasAttribute('public-key')) {
      takeEntry(this.shop.event, 'holdToken');
    }
    // A server may take places of any channel, a browser only what a presale's code opens.
    const served = !this.hasAttribute('public-key');
    this.shop.terms.channels = served ? this.channels : [];
    this.shopListener = (event) => this.shopSaid(event);
    for (const name of SHOP_EVENTS) {
      this.shop.addEventListener(name, this.shopListener);
    }
    this.link = new Link(this.base, {
      heard: (message) => this.heard(message),
      waiting: (wait) => this.tellWait(wait),
      broken: (message) => this.fail(message),
    }, chartVersion);
    this.load(this.link).catch((error) => this.fail(error.message));
  }

  end() {
    this.link?.close();
    this.link = null;
    this.shop?.desk.leave();
    for (const name of SHOP_EVENTS) {
      this.shop?.removeEventListener(name, this.shopListener);
    }
    this.sizes?.disconnect();
    clearInterval(this.ageTimer);
    cancelAnimationFrame(this.frame);
    this.frame = 0;
  }

  async load(link) {
    const [drawing] = await Promise.all([link.drawing(), texts('map')]);
    const chart = drawing && new Chart(drawing);
    await giveWay();
    if (this.link !== link || !chart) {
      return;
    }
    this.tellWait(null);
    this.endSketch();
    this.chart = chart;
    const [one, other, names, light] = this.shadowRoot.querySelectorAll('canvas');
    other.style.visibility = 'hidden';
    this.layers = new Layers([one, other], this.chart, new Ground(this.chart));
    this.glow = new Glow(light, names, this.chart);
    this.counts = new Counts(this.chart);
    this.news = new News(this.chart, this.layers, this.glow, this.counts);
    this.withholdUnpriced();
    this.applyTheme();
    link.follow(this.chart).catch((error) => this.fail(error.message));
    this.sizes = new ResizeObserver(() => this.resize());
    this.sizes.observe(this);
    this.absence = new Absence();
    this.ageTimer = setInterval(() => this.beat(), AGE_MILLIS);
    this.fire('chart', { chart: this.chart });
    await this.shop.begin(this.chart);
  }

  // ---- what happens ----

  fire(name, detail) {
    return this.dispatchEvent(new CustomEvent(name, { detail, cancelable: name === 'pick' }));
  }

  fail(message) {
    this.endSketch();
    this.fire('failed', { message });
  }

  heard(message) {
    if (message.chartVersion && this.chart.version && message.chartVersion !== this.chart.version) {
      // The event has another chart: what the visitor has is found again by its names.
      this.end();
      this.forget();
      this.begin(message.chartVersion);
      return;
    }
    switch (message.type) {
      case 'snapshot':
      case 'changes':
        this.alive(message.ageMillis ?? 0);
        this.tell((news) => news.take(message));
        break;
      case 'sale':
        this.sale = message.detail;
        this.shop.terms.takeSale(message.detail);
        this.fire('sale', message.detail);
        break;
      case 'prices':
        if (JSON.stringify(message.detail) === JSON.stringify(this.prices)) {
          break;
        }
        this.prices = message.detail;
        this.shop.takePrices(message.detail);
        this.fire('prices', message.detail);
        break;
      case 'alive':
        this.alive(message.ageMillis);
        break;
      case 'lost':
        this.live = false;
        this.tellAge();
        break;
      default:
        throw new Error(`the map does not know ${message.type}`);
    }
  }

  alive(ageMillis) {
    this.heardAt = performance.now() - ageMillis;
    this.live = true;
  }

  /** Has the news learn something, and says what has become of the house. */
  tell(learn) {
    const { news } = this;
    const first = news.statuses === undefined;
    const wasSoldOut = news.soldOut;
    learn(news);
    if (news.statuses === undefined) {
      return;
    }
    this.fire('counts', { counts: this.counts.categories });
    this.loseGone();
    this.endBooked();
    this.fire('state', { fenced: news.fenced });
    this.wake();
    if (first) {
      this.select(...this.startSelection);
      this.fire('ready', { name: this.chart.name, categories: this.chart.categories });
    }
    if (news.soldOut !== wasSoldOut) {
      this.fire('soldout', { soldOut: news.soldOut });
    }
    if (news.returned.length > 0) {
      const objects = news.returned.map((object) => detailOf(this.chart, object));
      news.returned = [];
      this.fire('returned', { objects });
    }
  }

  /** Offers nothing that has no price while other things have. */
  withholdUnpriced() {
    if (this.news) {
      this.tell((news) => news.withhold({ unpriced: this.shop.unpricedOf(this.chart) }));
    }
  }

  /** Drops what is chosen and went to somebody else. */
  loseGone() {
    const { shop } = this;
    const lost = [...shop.selected.keys()]
      .filter((object) => this.chart.kind[object] !== AREA && this.lookOf(object) !== FREE);
    if (lost.length > 0 && !shop.busy) {
      shop.lost(lost, false);
    }
  }

  /** A hold ends when the shop's server books its seats: nobody else tells this page. */
  endBooked() {
    const { shop } = this;
    const booked = [...shop.held.keys()]
      .some((object) => this.chart.kind[object] !== AREA && this.lookOf(object) === TAKEN);
    if (booked && !shop.busy && !shop.till.ordering) {
      shop.attempt(() => shop.lease.recall());
    }
  }

  shopSaid({ type, detail }) {
    if (type === 'wait') {
      this.tellWait(detail);
    } else if (type === 'kept') {
      this.tell((news) => news.withhold({ kept: detail.ranges }));
    } else if (type === 'prices') {
      this.withholdUnpriced();
    } else if (type === 'gone') {
      const details = (objects) => objects.map((object) => detailOf(this.chart, object));
      this.fire('gone', { gone: details(detail.gone), offer: details(detail.offer), text: detail.text });
    } else if (type === 'lapsed') {
      this.fire('expired', { objects: [...detail].map(([object, count]) => detailOf(this.chart, object, count)) });
    } else if (type === 'room') {
      this.fire('room', null);
      this.fire('say', { text: text('roomFirst'), tone: 'warn' });
    } else if (type === 'say') {
      this.fire('say', detail);
    } else {
      const { selected, held, booked, offer } = this.shop;
      this.marks = {
        selected: new Map(selected),
        held: new Set(held.keys()),
        booked: new Set(booked.keys()),
        offered: new Set(offer?.take ?? []),
      };
      if (this.chart) {
        this.hover(this.cursor, null);
        this.wake();
        this.fire('selection', { selection: this.selection, held: this.held });
      }
    }
  }

  /** Says that the node cannot answer yet, and when it is asked again; null when it can. */
  tellWait(wait) {
    if (wait !== this.wait) {
      this.wait = wait;
      this.fire('wait', wait);
    }
  }

  beat() {
    this.tellAge();
    if (!document.hidden && !this.shop.busy && this.absence.over()) {
      this.link.reopen();
      this.shop.returns.lookAgain();
    }
  }

  /** The visitor went back to this page: another one of the same tab may have bought meanwhile. */
  comeBack() {
    if (this.chart) {
      this.link.reopen();
      this.shop.returns.beginAgain();
    }
  }

  tellAge() {
    const { ageMillis, live } = this;
    const stale = this.ready && (!live || ageMillis > STALE_MILLIS);
    if (stale !== this.stale) {
      this.toggleAttribute('stale', stale);
      this.fire('stale', { stale, ageMillis });
    }
    this.fire('age', { ageMillis, live });
  }

  /** What happens when a visitor points at an object, here or in the list: the page may prevent the choice. */
  offerPick(object) {
    const { sign, plain } = this.describe(object);
    if (this.fire('pick', { ...detailOf(this.chart, object), status: plain, free: sign === FREE }) && this.selectable) {
      choose(this, object);
    }
  }

  /** The same on the map, which speaks what has become of the object. */
  pick(object) {
    const { status } = this.describe(object);
    this.offerPick(object);
    if (this.describe(object).status !== status) {
      this.tellObject(object);
    }
  }

  // ---- what others may ask ----

  /** How an object looks now: one of the looks of map-ink.js. */
  lookOf(object) {
    return this.layers.lookOf(object);
  }

  /** Whether an object, or a place of an area, can be had as far as the map knows. */
  isFree(object) {
    if (this.chart.kind[object] !== AREA) {
      return this.lookOf(object) === FREE;
    }
    return this.layers.crowdOf(object).left > 0;
  }

  /** What an object is and how it is, in words. */
  describe(object) {
    return describe(this.chart, this.layers, this.marks, this.shop.prices, object);
  }

  /** Where the object with a label is on the screen, and its status; null while unknown. */
  locate(label) {
    const object = this.chart?.indexOf(label) ?? -1;
    if (object < 0 || !this.ready) {
      return null;
    }
    const box = this.getBoundingClientRect();
    const [x, y] = this.camera.toScreen(this.chart.x[object], this.chart.y[object]);
    const status = this.news.statuses[this.layers.states[object] & 0x3f];
    return { object, x: box.left + x, y: box.top + y, status };
  }
}

reflect(SeatkeeperMap, {
  'event': TEXT, 'public-key': TEXT, 'hold-token': TEXT, 'buyer': TEXT, 'buyer-signature': TEXT, 'channels': WORDS, 'selectable': FLAG,
  'theme': TEXT, 'start-selection': LABELS, 'ask-ticket-type': FLAG, 'ticket-type-limits': COUNTS,
});
customElements.define('seatkeeper-map', SeatkeeperMap);
