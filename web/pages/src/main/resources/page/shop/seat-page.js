// @ts-check
import { LitElement, html, nothing } from 'lit';
import { prefetch } from './early-answers.js';
import { laterCards } from './later-cards.js';
import { LaterModule } from './later-module.js';
import { AREA } from './map-chart.js';
import { HELD } from './map-ink.js';
import { namesOf } from './map-words.js';
import { renderAside } from './page-aside.js';
import { PageFocus } from './page-focus.js';
import { renderHouse } from './page-house.js';
import { rest } from './page-parts.js';
import { giveWay } from './patience.js';
import { STATES } from './purchase-states.js';
import { takeEntry } from './room-entry.js';
import { style } from './seat-page-style.js';
import { SeatSearch } from './seat-search.js';
import { buyerOf } from './shop-desk.js';
import { Shop } from './shop.js';
import { texts, textsOf } from './texts.js';
import { venueStyle } from './venue-look.js';

/** @typedef {import('./map-counts.js').Count} Count */

const text = textsOf('shop');
const mapText = textsOf('map');

const BEATS = 60;
const SAID_MILLIS = 5200;
const COUNT_MILLIS = 200;
const RECOUNT_MILLIS = 5000;
/** The seats have the network and the processor to themselves for so long. */
const REST_MILLIS = 1000;
/** A checkout that begins later reads its settings again. */
const CHECKOUT_FRESH_MILLIS = 60_000;

const CHECKOUT_PATHS = { paymentWays: '/payment-ways', checkout: '/checkout', taxes: '/taxes' };
const EVENT_PATHS = { event: '', prices: '/prices', sale: '/sale', kept: '/kept', show: '/show' };

/** The buyer's page of one event: the live map, what is left, and the visitor's own seats. */
export class SeatPage extends LitElement {
  static properties = {
    event: {},
    key: {},
    cardKey: { attribute: 'card-key' },
    cardScript: { attribute: 'card-script' },
    /** Whether buyers get mail. */
    mails: { type: Boolean },
    /** Whether the page would sell if the node had its payment provider's key. */
    paymentDown: { type: Boolean, attribute: 'payment-down' },
    title: { state: true },
    failure: { state: true },
    counts: { state: true },
    age: { state: true },
    live: { state: true },
    stale: { state: true },
    wait: { state: true },
    offline: { state: true },
    soldOut: { state: true },
    listing: { state: true },
    said: { state: true },
    beats: { state: true },
    fenced: { state: true },
    calledOff: { state: true },
    codeRefused: { state: true },
    about: { state: true },
  };

  static styles = [venueStyle, style];

  constructor() {
    super();
    this.event = '';
    this.key = '';
    this.cardKey = '';
    this.cardScript = '';
    this.mails = false;
    this.paymentDown = false;
    this.title = '';
    this.failure = '';
    /** For each category. @type {Count[]} */
    this.counts = [];
    /** @type {Count[]} */
    this.newCounts = [];
    /** @type {number | undefined} */
    this.counting = undefined;
    this.age = Infinity;
    this.live = false;
    this.stale = false;
    /** @type {import('./shop-desk.js').Wait | null} */
    this.wait = null;
    this.offline = false;
    this.soldOut = false;
    this.listing = false;
    this.search = new SeatSearch(this);
    this.focused = new PageFocus(this);
    this.rest = new LaterModule('page-rest.js', () => rest.parts !== null, () => this.takeRest());
    /** @type {{text: string, tone: string} | null} */
    this.said = null;
    this.heard = { polite: '', urgent: '' };
    /** @type {number[]} */
    this.beats = new Array(BEATS).fill(0);
    this.fenced = false;
    /** Whether the show does not take place. */
    this.calledOff = false;
    /** Why the code that was typed last is not in use; empty when it is. */
    this.codeRefused = '';
    /** @type {import('./show-details.js').About | null} */
    this.about = null;
    /** The map and the banner begin below the heading, however many lines that has. */
    this.heading = new ResizeObserver(([{ target }]) => this.style.setProperty('--heading', `${target.clientHeight}px`));
    /** @type {import('./map-chart.js').Chart | null} */
    this.chart = null;
    this.soldBefore = -1;
    /** How many simulated fans a demonstration sends; 0 for an ordinary sale. */
    this.rivals = 0;
    /** There is one before anything is shown. */
    this.shop = /** @type {Shop} */ (/** @type {unknown} */ (null));
    /** @type {ReturnType<typeof laterCards> | null} */
    this.cards = null;
    /** What the panel showed last. */
    this.shown = '';
    this.checkoutReadAt = 0;
    this.connectionChanged = () => (this.offline = !navigator.onLine);
    /** The map is not painted again for paper: it keeps its size, and is made smaller. */
    this.printing = () => {
      const { clientWidth, clientHeight } = this.map;
      this.map.style.setProperty('--screen-width', String(clientWidth));
      this.map.style.setProperty('--screen-height', String(clientHeight));
    };
  }

  connectedCallback() {
    super.connectedCallback();
    takeEntry(this.event, 'guest');
    const told = new URLSearchParams(location.hash.slice(1));
    this.rivals = Math.min(1_000_000, Number.parseInt(told.get('fans') ?? '', 10) || 0);
    this.cards = this.cardScript ? laterCards(() => this.cardForm()) : null;
    this.shop = this.openShop(told);
    this.clock = setInterval(() => this.beat(), 1000);
    this.recount = this.rivals > 0 ? setInterval(() => this.shop.terms.recount(), RECOUNT_MILLIS) : 0;
    this.readCheckout(EVENT_PATHS);
    this.shop.terms.learned = this.describeEvent();
    addEventListener('online', this.connectionChanged);
    addEventListener('offline', this.connectionChanged);
    addEventListener('beforeprint', this.printing);
  }

  /** @param {URLSearchParams} told what the link says */
  openShop(told) {
    const named = told.get('key') ?? '';
    const key = this.key || (named.startsWith('pk_') ? named : '');
    const shop = new Shop(location.origin, this.event, key, buyerOf(told.get('buyer'), told.get('buyer-signature')));
    if (!told.get('buyer')) {
      shop.memory.share(shop);
    }
    shop.code.linked = new URLSearchParams(location.search).get('code') ?? '';
    shop.mails = this.mails;
    shop.till.cards = this.cards;
    shop.till.isStillHeld = () => this.showsHeld();
    shop.till.buyerNotStored = () => {
      rest.parts?.dropAddress(shop);
      this.say(text('buyerNotKept'), 'warn');
    };
    const on = (/** @type {string} */ name, /** @type {(detail: any) => void} */ action) =>
      shop.addEventListener(name, (event) => action(/** @type {CustomEvent} */ (event).detail));
    on('change', () => {
      this.requestUpdate();
      this.focused.follow(shop.busy);
    });
    on('say', (detail) => this.say(detail.text, detail.tone));
    on('gone', ({ offer }) => this.seatsWent(offer));
    // The event has a waiting room: loaded again, the page shows its line.
    on('room', () => location.reload());
    on('sale', (detail) => this.saleChanged(detail));
    return shop;
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    clearInterval(this.clock);
    clearInterval(this.recount);
    removeEventListener('online', this.connectionChanged);
    removeEventListener('offline', this.connectionChanged);
    removeEventListener('beforeprint', this.printing);
    this.heading.disconnect();
  }

  firstUpdated() {
    this.heading.observe(/** @type {Element} */ (this.renderRoot.querySelector('header')));
  }

  /** Whether ticket types are listed instead of the map. */
  get admission() {
    return this.about?.ticketList === true && (this.chart?.kind.every((kind, object) => kind === AREA || this.chart?.capacity(object) === 0) ?? true);
  }

  /** @param {import('./show-details.js').About} about */
  takeAbout(about) {
    this.about = about;
    this.shop.closed = about.bookingClosed === true;
  }

  updated() {
    const { state, till: { order, ways } } = this.shop;
    this.toggleAttribute('admission', this.admission);
    this.toggleAttribute('confirmed', state === 'paid');
    const paying = STATES[state].shows.includes('payment');
    const shown = paying ? 'paying' : state;
    if (shown !== this.shown) {
      this.shown = shown;
      this.renderRoot.querySelector('.sheet')?.scrollTo(0, 0);
      if (!STATES[state].shows.includes('prices')) {
        scrollTo(0, 0);
      }
      if (paying || state === 'holding') {
        this.rest.load();
        if (Date.now() - this.checkoutReadAt > CHECKOUT_FRESH_MILLIS) {
          this.readCheckout();
        }
      }
    }
    if (paying && order && order.total > 0 && ways.offered && ways.card) {
      this.cards?.show(order, ways.offered).catch((error) => this.say(error.message, 'warn'));
    }
  }

  /** @param {Record<string, string>} [others] more resources to read in the same request */
  readCheckout(others) {
    const { desk, till } = this.shop;
    this.checkoutReadAt = Date.now();
    prefetch(desk.base, { ...CHECKOUT_PATHS, ...others });
    till.ways.learn(desk).then(() => this.requestUpdate());
  }

  /** Whether the live map shows all of the visitor's places as held. */
  showsHeld() {
    const { map: { live, layers }, shop: { held, chart } } = this;
    return Boolean(live && layers && held.size > 0 && [...held].every(([object, count]) =>
      (chart.kind[object] === AREA ? layers.crowdOf(object).held >= count : layers.lookOf(object) === HELD)));
  }

  takeRest() {
    rest.parts?.reportToOpener(this.shop);
    this.shadowRoot?.adoptedStyleSheets.push(...rest.parts?.styles.flatMap((each) => each.styleSheet ?? []) ?? []);
    this.requestUpdate();
  }

  async cardForm() {
    await this.rest.load();
    const { CardForm } = /** @type {NonNullable<typeof rest.parts>} */ (rest.parts);
    return new CardForm(this, this.cardKey, this.cardScript);
  }

  /** What page-rest.js brings; null while that is on its way. */
  needRest() {
    return this.rest.need() ? rest.parts : null;
  }

  /** Takes a code if it is good for something now. @param {string} code */
  async enterCode(code) {
    this.codeRefused = await this.shop.code.enter(code);
    if (!this.codeRefused) {
      this.say(text(this.shop.code.taken ? 'pricesRight' : 'codeRight'), 'good');
      await this.focused.moveTo('#drop-code');
    }
  }

  dropCode() {
    this.shop.code.drop();
    return this.focused.moveTo('.presale summary');
  }

  buyMore() {
    const pressed = this.focused.now();
    this.shop.till.putAway();
    return this.focused.goOn(pressed);
  }

  get map() {
    return /** @type {import('./map-element.js').SeatkeeperMap} */ (this.renderRoot.querySelector('seatkeeper-map'));
  }

  async describeEvent() {
    const known = await this.shop.terms.learn();
    if (known && known.mode !== 'test' && !this.key) {
      this.shop.desk.key = '';
    }
    this.title = known?.name || this.event;
    document.title = `${this.title} · Seatkeeper`;
  }

  /** @param {CustomEvent<{chart: import('./map-chart.js').Chart}>} event */
  chartLoaded({ detail }) {
    this.chart = detail.chart;
    this.requestUpdate();
  }

  /** Takes new counts, a few times a second at most. @param {CustomEvent<{counts: Count[]}>} event */
  counted({ detail }) {
    this.newCounts = detail.counts;
    if (this.counts.length === 0) {
      this.counts = [...detail.counts];
      setTimeout(() => this.rest.load(), REST_MILLIS);
      return;
    }
    this.counting ??= setTimeout(() => {
      this.counting = undefined;
      this.counts = [...this.newCounts];
      this.shop.priceWatch.soon();
    }, COUNT_MILLIS);
  }

  /** A visitor who only watches is told so where another would choose. @param {Event} event */
  picked(event) {
    if (!this.shop.sells) {
      event.preventDefault();
      this.say(text(this.paymentDown ? 'paymentDown' : 'onlyWatching'), '');
    }
  }

  /** Says what has become of the sale to everybody who is here. @param {{before: string, state: string}} change */
  saleChanged({ before, state }) {
    /** @type {Record<string, string>} */
    const words = {
      'on-sale': before === 'paused' ? text('saleGoesOn') : text('doorsOpen'),
      paused: mapText('pausedForAMoment'),
      closed: mapText('saleClosed'),
    };
    if (words[state] && this.known) {
      this.say(words[state], state === 'on-sale' ? 'good' : 'warn');
    }
  }

  /** @param {CustomEvent<{objects: {label: string}[]}>} event */
  returned({ detail: { objects } }) {
    const { chart } = this.shop;
    const places = namesOf(chart, objects.slice(0, 3).map(({ label }) => chart.indexOf(label)));
    const count = objects.length - 3;
    this.say(count > 0 ? text('moreBackOnSale', { places, count }) : text('backOnSale', { places }), 'good');
  }

  /** Whoever pressed Hold and was refused stands before the answer. @param {number[]} offered */
  async seatsWent(offered) {
    await this.updateComplete;
    const here = this.focused.element;
    if (offered.length > 0 && (here === null || here.id === 'hold')) {
      this.focused.all('#take')[0]?.focus();
    }
  }

  /** T takes what is offered, for those who are on the map or in the list. @param {KeyboardEvent} event */
  typed(event) {
    if (event.key.toLowerCase() === 't' && !event.ctrlKey && !event.metaKey && !event.altKey) {
      this.takeOffer();
    }
  }

  async takeOffer() {
    const { offer, chart } = this.shop;
    if (offer) {
      const held = this.shop.takeOffer();
      this.say(text('chosenInstead', { places: namesOf(chart, offer.take) }), 'good');
      await held;
    }
  }

  refuseOffer() {
    this.said = null;
    this.shop.refuseOffer();
  }

  async best() {
    const before = new Set(this.shop.held.keys());
    await this.shop.holdBest(this.search.places, this.search.order);
    const found = [...this.shop.held.keys()].filter((object) => !before.has(object));
    if (found.length > 0) {
      this.map.focusOn(found);
    }
  }

  /** Shows a sentence for a while, and has it spoken; a warning at once. @param {string} said @param {string} tone */
  say(said, tone) {
    this.said = { text: said, tone };
    this.heard = tone === 'warn' ? { polite: '', urgent: said } : { polite: said, urgent: '' };
    clearTimeout(this.saying);
    this.saying = setTimeout(() => (this.said = null), SAID_MILLIS);
  }

  /** Once a second: how many were sold in it. */
  beat() {
    this.search.lookAgain();
    const { booked } = this.sums;
    const sold = this.soldBefore < 0 ? 0 : Math.max(0, booked - this.soldBefore);
    if (this.counts.length > 0) {
      this.soldBefore = booked;
      this.beats = [...this.beats.slice(1), sold];
    }
    this.requestUpdate();
  }

  /** Whether the map shows what is: before the first news every seat would look free. */
  get known() {
    return this.chart !== null && this.counts.length > 0;
  }

  /** How many places there are, by how they are. */
  get sums() {
    const sum = (/** @type {keyof Count} */ how) => this.counts.reduce((places, count) => places + count[how], 0);
    return { free: sum('free'), held: sum('held'), booked: sum('booked'), off: sum('off') };
  }

  async goToList() {
    this.listing = true;
    await this.rest.load();
    await this.updateComplete;
    /** @type {any} */ (this.renderRoot.querySelector('seatkeeper-list'))?.scroll.focus();
  }

  /** @param {string} theme */
  restyle(theme) {
    document.documentElement.dataset.theme = theme;
    this.map?.applyTheme();
    this.requestUpdate();
  }

  render() {
    /** @type {(action: (detail: any) => unknown) => (event: CustomEvent) => unknown} */
    const told = (action) => ({ detail }) => action(detail);
    return html`
      <button class="skip" @click=${this.goToList} ?hidden=${!this.known || this.admission}>${text('chooseFromList')}</button>
      <main class="house" data-shows=${STATES[this.shop.state].shows.join(' ')} @keydown=${this.typed}>
        <seatkeeper-map class=${this.calledOff ? 'off' : ''} ?inert=${this.calledOff || this.admission} event=${this.event} selectable .shop=${this.shop}
          @chart=${this.chartLoaded}
          @counts=${this.counted}
          @age=${told(({ ageMillis, live }) => Object.assign(this, { age: ageMillis, live }))}
          @stale=${told(({ stale }) => (this.stale = stale))}
          @wait=${told((wait) => (this.wait = wait))}
          @state=${told(({ fenced }) => (this.fenced ||= fenced))}
          @soldout=${told(({ soldOut }) => (this.soldOut = soldOut))}
          @returned=${this.returned}
          @pick=${this.picked}
          @failed=${told(({ message }) => (this.failure = message))}></seatkeeper-map>
        ${renderHouse(this)}
      </main>
      ${this.known || !this.failure ? renderAside(this) : nothing}
      ${this.admission ? this.needRest()?.renderDescription(this) : nothing}
      ${rest.parts?.renderFooter(this)}
      <div class="ear" role="status">${this.heard.polite}</div>
      <div class="ear" role="alert">${this.heard.urgent}</div>`;
  }
}

Promise.all(['common', 'map', 'order', 'shop'].map(texts)).then(giveWay).then(() => customElements.define('seat-page', SeatPage));
