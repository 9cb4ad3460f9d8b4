// @ts-check
import { LitElement, html, nothing } from 'lit';
import './language-choice.js';
import './legal-links.js';
import { amountOf, number, timeAt } from './formats.js';
import { KeptBasket } from './kept-basket.js';
import { KeptPlace } from './kept-place.js';
import { language } from './language.js';
import { request } from './single-request.js';
import { texts, textsOf } from './texts.js';
import { renderHeaderImage, renderVenue, venueStyle } from './venue-look.js';
import { waitingListStyle } from './waiting-list-style.js';

/**
 * @typedef {{eventName: string, timeZone: string, state: string, maxQuantity: number, seated: boolean, categories: {category: string, name: string}[]}} List
 * @typedef {{label: string, displayedLabel: string, categoryName: string, quantity: number, ticketType?: string, ticketTypeName?: string}} Line
 * @typedef {{places: Line[], expiresAt?: string, holdToken?: string, mail?: string, price?: {lines: Line[], total: number, currency: string, currencyDigits: number}}} Offer
 * @typedef {{status: string, quantity: number, categories: string[], split: boolean, position?: number, offer?: Offer}} Entry
 */

const text = textsOf('waiting');

const REFRESH_MILLIS = 30_000;
const WRONG_KEY = 'ORDER_KEY_NEEDED';

/** @type {Intl.DateTimeFormatOptions} */
const TIME_FORMAT = { weekday: 'long', day: 'numeric', month: 'long', hour: '2-digit', minute: '2-digit' };

/** @type {Record<string, () => string>} */
const FAILURES = {
  PLACES_AVAILABLE: () => text('available'),
  WAITING_LIST_CLOSED: () => text('closed'),
  PURCHASE_LIMIT_EXCEEDED: () => text('limit'),
  OFFER_ENDED: () => text('expired'),
  ORDER_STILL_OPEN: () => text('paying'),
  VALUE_INVALID: () => text('wrongMail'),
  MAIL_NOT_POSSIBLE: () => text('noMail'),
  ENTRY_UNKNOWN: () => text('unknown'),
  EVENT_UNKNOWN: () => text('closed'),
};

/** @type {Record<string, () => string>} */
const ENDINGS = { purchased: () => text('purchased'), expired: () => text('expired'), declined: () => text('declined'), left: () => text('left') };

/** @param {string} state a list's */
const isClosed = (state) => state === 'off' || state === 'closed';

/** @param {List} list */
function renderLinkEnded({ state }) {
  return html`<section id="link-ended"><h2>${text('unknown')}</h2>${isClosed(state) ? nothing : html`<p>${text('placeKept')}</p>`}</section>`;
}

/** The page on which a fan joins an event's waiting list, sees the position, and takes up an offer. */
export class WaitingListPage extends LitElement {
  static properties = {
    event: {}, about: { state: true }, list: { state: true }, entry: { state: true }, sentTo: { state: true }, failure: { state: true }, busy: { state: true },
    linkEnded: { state: true },
  };

  static styles = [venueStyle, waitingListStyle];

  constructor() {
    super();
    this.event = '';
    /** @type {{show: {startsAt?: string, endsAt?: string}, seller?: object} | null} */
    this.about = null;
    /** @type {List | null} */
    this.list = null;
    /** @type {Entry | null} */
    this.entry = null;
    this.sentTo = '';
    this.failure = '';
    this.busy = false;
    /** Whether the link's key has been withdrawn, which leaves the entry as it is. */
    this.linkEnded = false;
  }

  connectedCallback() {
    super.connectedCallback();
    addEventListener('hashchange', () => this.load());
    setInterval(() => !document.hidden && this.entry && this.load(), REFRESH_MILLIS);
    this.load();
  }

  get path() {
    return `/v1/events/${encodeURIComponent(this.event)}/waiting-list`;
  }

  /** The entry's path and key, from the link in an email; null without one. */
  get link() {
    const [, id, key] = /entry=(\w+)\.([\w-]+)/.exec(location.hash) ?? [];
    return id ? { path: `${this.path}/entries/${id}`, key } : null;
  }

  async load() {
    const { link } = this;
    const [list, entry, about] = await Promise.all([request('GET', this.path), link && request('GET', link.path, undefined, link.key),
      this.about ? null : request('GET', `/v1/events/${encodeURIComponent(this.event)}/show`)]);
    this.about ??= about?.answer;
    this.list = list.answer ?? this.list;
    this.entry = entry?.answer ?? (entry?.code === 'UNREACHABLE' ? this.entry : null);
    this.linkEnded = entry?.code === WRONG_KEY;
    this.failure = list.code || (this.linkEnded ? '' : entry?.code ?? '');
    document.title = [text('title'), this.list?.eventName].filter(Boolean).join(' · ');
  }

  /**
   * @param {string} method
   * @param {string} path
   * @param {object} [body]
   */
  async send(method, path, body) {
    this.busy = true;
    const result = await request(method, path, body, this.link?.key);
    Object.assign(this, { busy: false, failure: result.code });
    if (result.code === WRONG_KEY) {
      Object.assign(this, { entry: null, linkEnded: true, failure: '' });
    }
    return result;
  }

  /** @param {SubmitEvent} submit */
  async join(submit) {
    submit.preventDefault();
    const form = new FormData(/** @type {HTMLFormElement} */ (submit.target));
    const mail = String(form.get('mail')).trim();
    const { place } = new KeptPlace(this.event);
    const queue = place ? { secret: place.secret, batch: place.batch, leaf: place.leaf, path: place.path } : undefined;
    const { code } = await this.send('POST', `${this.path}/requests`,
      { mail, quantity: Number(form.get('quantity')), categories: form.getAll('category'), split: form.has('split'), language, queue });
    this.sentTo = code ? '' : mail;
  }

  async confirm() {
    const { answer } = await this.send('PUT', `${this.link?.path}/confirmation`, { key: this.link?.key });
    this.entry = answer ?? this.entry;
  }

  async leave() {
    const { code } = await this.send('DELETE', `${this.link?.path}`);
    if (!code) {
      await this.load();
    }
  }

  /** The event's page finds the offer as its basket. */
  async buy() {
    const { answer } = await this.send('PUT', `${this.link?.path}/claim`, { key: this.link?.key });
    this.entry = answer ?? this.entry;
    if (answer?.offer?.expiresAt) {
      const { holdToken, expiresAt, mail } = answer.offer;
      const basket = new KeptBasket(location.origin, this.event);
      if (basket.read(true).token !== holdToken) {
        basket.write({ token: holdToken });
        basket.publish({ token: holdToken }, Date.parse(expiresAt) - Date.now());
      }
      basket.noteOffer(mail ?? '');
      location.assign(`/e/${encodeURIComponent(this.event)}#guest=${holdToken}`);
    }
  }

  render() {
    const { about, list, entry, failure } = this;
    return html`<main>${renderHeaderImage()}${renderVenue()}<p class="quiet">${text('title')}</p>${list ? html`<h1>${list.eventName}</h1>` : nothing}
      ${list && about?.show.startsAt ? html`<p id="starts">${timeAt(about.show.startsAt, list.timeZone, TIME_FORMAT, about.show.endsAt)}</p>` : nothing}
      <div aria-live="polite">${list && entry ? this.renderEntry(list, entry) : nothing}
        ${list && this.linkEnded ? renderLinkEnded(list) : nothing}</div>
      ${list && (!entry || (entry.status in ENDINGS && entry.status !== 'purchased')) ? this.renderJoin(list) : nothing}
      ${failure ? html`<p role="alert">${FAILURES[failure]?.() ?? text('failed')}</p>` : nothing}
      <p><a href="/e/${encodeURIComponent(this.event)}">${text('toEvent')}</a></p>
      <legal-links .seller=${about?.seller}></legal-links><language-choice></language-choice></main>`;
  }

  /** @param {List} list */
  renderJoin({ state, maxQuantity, seated, categories }) {
    if (isClosed(state)) {
      return html`<section><p>${text('closed')}</p></section>`;
    }
    if (this.sentTo) {
      return html`<section role="status"><h2>${text('checkMail')}</h2><p>${text(this.linkEnded ? 'sentAgain' : 'sent', { to: this.sentTo })}</p></section>`;
    }
    const wanted = new URLSearchParams(location.hash.slice(1));
    return html`<section><p>${text(this.linkEnded ? 'newLinkHow' : 'how')}</p><form @submit=${this.join}>
      <label>${text('mail')} <input id="mail" name="mail" type="email" autocomplete="email" required maxlength="254"></label>
      <label>${text('quantity')} <select id="quantity" name="quantity">${Array.from({ length: maxQuantity }, (_, at) => html`
        <option ?selected=${Number(wanted.get('quantity')) === at + 1}>${at + 1}</option>`)}</select></label>
      ${categories.length > 1 ? html`<fieldset><legend>${text('categories')}</legend>${categories.map(({ category, name }) => html`
        <label class="check"><input type="checkbox" name="category" value=${category} ?checked=${wanted.getAll('category').includes(category)}>${name}</label>`)}</fieldset>` : nothing}
      ${seated ? html`<label class="check"><input type="checkbox" name="split">${text('split')}</label>` : nothing}
      <button class="go" id="join" ?disabled=${this.busy}>${text(this.linkEnded ? 'newLink' : 'join')}</button></form></section>`;
  }

  /**
   * @param {List} list
   * @param {Entry} entry
   */
  renderEntry(list, { status, quantity, categories, split, position = 0, offer }) {
    if (offer) {
      return this.renderOffer(list, offer);
    }
    if (status in ENDINGS) {
      return html`<section><p>${ENDINGS[status]()}</p></section>`;
    }
    const names = list.categories.filter(({ category }) => categories.includes(category)).map(({ name }) => name);
    const wanted = html`<p>${[text('tickets', { count: quantity }), names.join(', '), split ? text('split') : ''].filter(Boolean).join(' · ')}</p>`;
    if (status === 'unconfirmed') {
      return html`<section><h2>${text('confirmTitle')}</h2>${wanted}<button class="go" id="confirm" ?disabled=${this.busy} @click=${this.confirm}>${text('confirm')}</button></section>`;
    }
    return html`<section><h2>${text('position')}</h2><p class="position" id="position">${number(position)}</p>${wanted}
      <p class="quiet">${list.state === 'open' || list.state === 'paused' ? text('waits') : text('closed')}</p>${this.renderLeave(text('leave'))}</section>`;
  }

  /**
   * @param {List} list
   * @param {Offer} offer
   */
  renderOffer({ timeZone }, { places, expiresAt, price }) {
    const time = expiresAt && timeAt(expiresAt, timeZone, TIME_FORMAT);
    return html`<section><h2>${text('offer')}</h2>
      <ul>${(price?.lines ?? places).map(({ displayedLabel, categoryName, ticketTypeName, quantity }) => html`
        <li>${quantity} × ${[...new Set([displayedLabel, categoryName, ticketTypeName])].filter(Boolean).join(' · ')}</li>`)}</ul>
      ${price?.total ? html`<p id="total"><b>${text('total', { amount: amountOf(price.total, price.currency, price.currencyDigits) })}</b></p>` : nothing}
      ${time ? html`<p>${text('until', { time })}</p>` : nothing}
      ${price || time ? html`<button class="go" id="buy" ?disabled=${this.busy} @click=${this.buy}>${text('buy')}</button>` : html`<p>${text('onHold')}</p>`}
      ${this.renderLeave(text('decline'))}</section>`;
  }

  /** @param {string} label */
  renderLeave(label) {
    return html`<details><summary>${label}</summary><p>${text('leaveMeans')}</p><button id="leave" ?disabled=${this.busy} @click=${this.leave}>${label}</button></details>`;
  }
}

Promise.all(['common', 'waiting'].map(texts)).then(() => customElements.define('waiting-list-page', WaitingListPage));
