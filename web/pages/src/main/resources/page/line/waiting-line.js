// @ts-check
import { takeNote } from './address-note.js';
import { KeptBasket } from './kept-basket.js';
import { KeptPlace } from './kept-place.js';
import { Presence, callVisitor, mayAsk, seen } from './line-call.js';
import { LineDesk } from './line-desk.js';
import { LineNews } from './line-news.js';
import { LineRegistration } from './line-registration.js';
import { LineShop } from './line-shop.js';
import { drawOf } from './line-slip.js';
import { LineView } from './line-view.js';
import { LineVisit } from './line-visit.js';
import { stoppedWords, wordsFor } from './line-words.js';
import { pause, waitMillis } from './patience.js';
import { broughtEntry, dropEntry, keepEntry, takeEntry } from './room-entry.js';
import { request } from './single-request.js';
import { texts, textsOf } from './texts.js';

const text = textsOf('line');

const MINUTE_MILLIS = 60_000;
/** In a larger draw nobody sees that places are shared. */
const SMALL_DRAW = 1000;

/** What the document tells the shop, which comes later. */
const OF_SHOP = ['card-key', 'card-script', 'mails'];

/** The page before an event with a waiting room, until it is the visitor's turn; then the shop takes its place, or leads on. */
class LinePage {
  /** @param {HTMLElement} element */
  constructor(element) {
    const told = new URLSearchParams(location.hash.slice(1));
    const named = (/** @type {string} */ name) => element.getAttribute(name) || told.get(name) || '';
    this.element = element;
    this.event = named('event');
    this.key = named('key');
    this.name = this.event;
    const buyer = named('buyer');
    const buyerSignature = named('buyer-signature');
    /** Whether a shop has signed who buys: others of the same browser have baskets of their own. */
    this.signed = buyer !== '';
    const shop = element.getAttribute('shop');
    /** Where people go on to; null where this page has the shop itself. */
    this.shop = shop ? new LineShop(this.event, shop) : null;
    this.kept = new KeptPlace(this.event);
    /** Whether a reload, which another language needs, finds the place again. */
    this.lasts = this.kept.memory.works;
    this.view = new LineView(element);
    this.desk = new LineDesk(this.event, this.key, buyer ? { buyer, ...(buyerSignature ? { buyerSignature } : {}) } : {});
    this.visit = new LineVisit(this.desk, this.kept, {
      changed: () => this.show(),
      letIn: (entry) => this.letIn(entry),
      hurry: () => this.news.hurry(),
      isThere: () => this.presence.isThere,
    });
    this.registration = new LineRegistration(this.view.find('#register'), this.desk, (secret) => {
      this.kept.registration = secret;
      this.visit.step();
      this.view.find('#title').focus();
    });
    this.news = new LineNews(this.event, {
      heard: (line, ageMillis) => this.heard(line, ageMillis),
      silent: (busy) => this.view.write('#trouble', busy
        ? text('busy') : text('offline')),
      // The shop says that there is no such event.
      missing: () => this.goIn(),
      isNear: () => this.visit.isNear && !this.awaited,
    });
    /** A place from a link, while this browser has another. @type {import('./kept-place.js').Place | null} */
    this.linked = null;
    this.gone = new AbortController();
    this.presence = new Presence(() => this.visit.step(), this.gone.signal);
    /** Whether the visitor is called, and is not there. */
    this.awaited = false;
    this.leaving = false;
    /** @type {Promise<any> | null} */
    this.goingIn = null;
    /** @type {HTMLLinkElement | undefined} */
    this.preload = undefined;
    /** @type {ReturnType<typeof request> | undefined} */
    this.waitingList = undefined;
  }

  begin() {
    this.takeLink();
    takeEntry(this.event, 'guest');
    if (this.shop?.refuses) {
      this.visit.stop('returned');
    } else if (!this.shop && this.isPast()) {
      this.goIn();
      return;
    }
    this.listen();
    this.rename(this.name);
    const guest = this.shop ? '' : broughtEntry(this.event);
    if (guest) {
      this.receive(guest);
    } else {
      this.news.follow();
    }
  }

  /** What the shop keeps in this browser leads past the line: seats, an order that is to be paid, or a presale's code. */
  isPast() {
    const { code, till, token } = new KeptBasket(location.origin, this.event).read(!this.signed);
    this.hasTickets = (till?.paid?.length ?? 0) > 0;
    this.hasSeats = Boolean(token);
    return Boolean(code || till?.order || till?.opening || (token && !this.kept.place?.entered));
  }

  /**
   * Lets a guest in past the line, while the link is good.
   * @param {string} holdToken
   */
  async receive(holdToken) {
    const remainingMillis = await this.desk.timeOf(holdToken);
    if (remainingMillis > 0) {
      await this.letIn({ holdToken, remainingMillis, pass: '' });
      return;
    }
    dropEntry(this.event);
    this.visit.stop('guest');
    this.news.follow();
  }

  end() {
    this.gone.abort();
    this.visit.ended = true;
    this.news.end();
    clearInterval(this.clock);
  }

  listen() {
    const { signal } = this.gone;
    const on = (/** @type {string} */ id, /** @type {() => void} */ action) =>
      this.view.find(id).addEventListener('click', action, { signal });
    // Who pressed a button that is gone stands before what comes next.
    on('#go', () => {
      this.shop?.forgive();
      this.visit.joinAgain();
      this.view.find('#title').focus();
    });
    on('#tickets', () => this.goIn());
    on('#presale', () => this.goIn());
    on('#waiting-list', () => location.assign(`/e/${encodeURIComponent(this.event)}/waiting-list`));
    const ask = (/** @type {boolean} */ leaving, /** @type {string} */ next) => {
      this.leaving = leaving;
      this.show();
      this.view.find(next).focus();
    };
    on('#leave', () => ask(true, '#stay'));
    on('#stay', () => ask(false, '#leave'));
    on('#leave-now', () => {
      this.visit.leave();
      ask(false, '#go');
    });
    on('#take', () => this.takeLinked());
    on('#copy', () => this.copyLink());
    on('#notify', async () => {
      await Notification.requestPermission();
      this.show();
    });
    const back = () => {
      if (!document.hidden) {
        this.news.hurry();
        this.visit.step();
      }
    };
    document.addEventListener('visibilitychange', back, { signal });
    addEventListener('online', back, { signal });
    addEventListener('pageshow', ({ persisted }) => persisted && back(), { signal });
    addEventListener('storage', () => this.visit.step(), { signal });
    addEventListener('hashchange', () => this.takeLink(), { signal });
    this.clock = setInterval(() => this.show(), 1000);
  }

  /**
   * All that the page shows is in the line's answer, which a cache gives: the node hears of nobody who only waits.
   * @param {import('./line-news.js').Line} line
   * @param {number} ageMillis
   */
  heard(line, ageMillis) {
    const { view } = this;
    view.write('#trouble', '');
    if (line.state === 'off') {
      this.goIn();
      return;
    }
    if (line.name && line.name !== this.name) {
      this.rename(line.name);
    }
    view.offer('#presale', !this.shop && line.presale === true && line.state !== 'over');
    view.write('#message p', line.message ?? '');
    view.offer('#message', Boolean(line.message));
    view.showStock(line.state === 'over' ? { ...line, left: [] } : line);
    this.visit.heard(line, ageMillis);
    this.offerWaitingList(line.state === 'sold-out');
    if (this.visit.isNear && !this.shop) {
      this.preloadShop();
    }
  }

  /** The list's state is read once, and only after the sell-out. @param {boolean} soldOut */
  async offerWaitingList(soldOut) {
    if (soldOut) {
      this.waitingList ??= request('GET', `/v1/events/${encodeURIComponent(this.event)}/waiting-list`);
    }
    this.view.offer('#waiting-list', soldOut && ['open', 'paused'].includes((await this.waitingList)?.answer?.state));
  }

  /** @param {string} name */
  rename(name) {
    this.name = name;
    this.view.write('#event', name);
    document.title = `${name} · Seatkeeper`;
  }

  /** The shop is there when its turn comes. Most who wait never need it: it is asked for near the head of the line only. */
  preloadShop() {
    this.preload ??= document.head.appendChild(
      Object.assign(document.createElement('link'), { rel: 'modulepreload', href: new URL('./main.js', import.meta.url).href }));
  }

  show() {
    const { view, visit } = this;
    const { line, stopped } = visit;
    if (!line) {
      return;
    }
    if (stopped === 'used' && this.hasSeats) {
      // The time for the seats was extended.
      this.goIn();
      return;
    }
    const { place } = this.kept;
    const { position } = visit;
    const over = line.state === 'over';
    const waits = place !== null && !stopped && !over;
    const awaited = visit.isCalled && !this.presence.isThere && !place?.entered;
    if (awaited && !this.awaited) {
      callVisitor(this.name);
    }
    this.awaited = awaited;
    const { mustRegister, stays, closing, next } = visit;
    const drawn = (place && drawOf(line, place)?.people) ?? 0;
    const words = stopped && !over
      ? stoppedWords(visit, line, this.hasTickets === true)
      : wordsFor({
        line, position, joined: place !== null, stays, closing, next, mustRegister, awaited, rough: drawn > 1 && drawn < SMALL_DRAW,
        until: { opens: visit.until('opens'), draw: visit.until('draw'), doors: visit.until('doors') },
      });
    view.show(words);
    view.offer('#go', words.go ?? false);
    view.offer('#tickets', this.hasTickets === true && (stopped === 'used' || over));
    this.registration.offer(mustRegister && !over && !stopped ? line.registration ?? [] : []);
    view.offer('#device', waits);
    view.offer('#leave', waits && !this.leaving);
    view.offer('#leaving', waits && this.leaving);
    view.offer('#kept', waits);
    view.offer('#onward', this.shop !== null && waits && text('onward', { shop: this.shop.host }));
    view.offer('language-choice', place === null || this.lasts);
    view.offer('#notify', waits && mayAsk());
    const { check } = this.kept;
    view.write('#check', check);
    view.offer('#proof', check !== '');
    view.offer('#linked', this.linked !== null);
    view.showWay(position === null || !waits ? null : Math.min(1, line.called / Math.max(1, position)));
    const link = view.find('#link');
    if (link instanceof HTMLInputElement && link.value !== this.kept.link) {
      link.value = this.kept.link;
    }
    view.speak(words);
  }

  /** Takes the registration or the place that a link has brought, unless this browser has another place. */
  takeLink() {
    const registration = takeNote('registration');
    if (registration) {
      this.kept.registration = registration;
      this.visit.step();
    }
    const place = KeptPlace.fromAddress();
    const own = this.kept.place;
    if (place && own && own.secret !== place.secret) {
      this.linked = place;
      this.show();
    } else if (place && !own) {
      this.kept.write(place);
      this.visit.step();
    }
  }

  takeLinked() {
    if (this.linked) {
      this.kept.write(this.linked);
      this.linked = null;
      this.visit.stop('');
      this.visit.step();
    }
  }

  async copyLink() {
    const link = this.view.find('#link');
    if (link instanceof HTMLInputElement) {
      link.select();
      const copied = await navigator.clipboard?.writeText(link.value).then(() => true, () => false);
      this.view.write('#copy', copied || document.execCommand('copy') ? text('copied') : text('copyByHand'));
    }
  }

  /** @param {import('./line-visit.js').Entry} entry */
  async letIn(entry) {
    const { holdToken, remainingMillis } = entry;
    if (this.shop) {
      await this.goOn(this.shop, entry);
      return;
    }
    keepEntry(holdToken);
    const page = await this.goIn();
    page.say(text('yourTurnFor', { count: Math.max(1, Math.round(remainingMillis / MINUTE_MILLIS)) }), 'good');
  }

  /**
   * Goes on to a shop's own page once the visitor looks.
   * @param {LineShop} shop
   * @param {import('./line-visit.js').Entry} entry
   */
  async goOn(shop, entry) {
    const over = performance.now() + entry.remainingMillis;
    this.end();
    this.view.write('#title', text('yourTurn'));
    await seen();
    if (performance.now() < over) {
      shop.enter(entry);
    } else {
      location.reload();
    }
  }

  /** Has the shop take the line's place on the page. */
  goIn() {
    return (this.goingIn ??= this.loadShop());
  }

  async loadShop() {
    this.end();
    this.view.write('#title', text('comingIn'));
    if (this.shop) {
      // There is no line any more: the node leads on.
      return this.loadAgain();
    }
    // The page needs these at once; they come with its modules.
    ['map', 'order', 'shop'].forEach(texts);
    await import('./main.js').catch(() => {
      this.view.write('#trouble', text('offline'));
      return this.loadAgain();
    });
    await customElements.whenDefined('seat-page');
    const page = /** @type {any} */ (document.createElement('seat-page'));
    page.setAttribute('event', this.event);
    page.setAttribute('key', this.key);
    for (const name of OF_SHOP.filter((each) => this.element.hasAttribute(each))) {
      page.setAttribute(name, this.element.getAttribute(name));
    }
    this.element.replaceWith(page);
    return page;
  }

  /** Browsers remember that a module could not be loaded: the whole page is loaded again once the node answers. */
  async loadAgain() {
    for (let tries = 0; ; tries++) {
      await pause(waitMillis(tries, 0));
      const response = await fetch(location.href, { redirect: 'manual' }).catch(() => null);
      if (response?.ok || response?.type === 'opaqueredirect') {
        location.reload();
        return new Promise(() => {});
      }
    }
  }
}

class WaitingLine extends HTMLElement {
  connectedCallback() {
    this.page = new LinePage(this);
    this.page.begin();
  }

  disconnectedCallback() {
    this.page?.end();
  }
}

Promise.all(['common', 'line'].map(texts)).then(() => customElements.define('waiting-line', WaitingLine));
