// @ts-check
import { css, html, nothing } from 'lit';
import { icon, iconStyle } from './office-icons.js';
import { dateOf } from './office-names.js';
import { OfficePart } from './office-part.js';
import { eventPlace } from './office-places.js';
import { office } from './office-style.js';
import { ownZone } from './office-time.js';
import { findOrders, onlyMatch } from './order-lookup.js';
import { eveningOf, orderTable, tableStyle } from './order-table.js';
import { textsOf } from './texts.js';

const text = textsOf('office');
const orderText = textsOf('orders');

const DEBOUNCE_MILLIS = 350;
/** Shorter queries wait for Enter. */
const MIN_LENGTH = 3;
const EVENT_PAGE = 5;

/** @typedef {import('./order-lookup.js').FoundOrders & {events: import('./office-names.js').Evening[], moreEvents: boolean, pages: number, failure: string}} Results */

/** The search in the top bar: orders, people and events. */
export class OfficeSearch extends OfficePart {
  static properties = { event: {}, results: { state: true } };

  static styles = [office, iconStyle, tableStyle, css`
    :host { flex: 0 1 480px; }
    form { position: relative; }
    form .icon { position: absolute; top: 10px; left: 11px; color: var(--muted); pointer-events: none; }
    input { height: 39px; padding-left: 37px; border-color: var(--line); text-overflow: ellipsis; }
    input::placeholder { color: var(--muted); }
    #results { position: absolute; top: 100%; left: 14px; width: min(820px, 100% - 28px); max-height: min(620px, 100dvh - 80px); margin-top: 4px; padding: 14px;
      overflow-y: auto; outline: none; box-shadow: var(--shadow), 0 0 0 1px var(--line); }
    .event { display: flex; flex-wrap: wrap; gap: 0 12px; justify-content: space-between; padding: 9px 14px; border-radius: 9px; text-decoration: none; overflow-wrap: anywhere; }
    .event:hover { background: var(--raised); }
    .orders .wide { display: none; }
    @media (max-width: 640px) { .event { padding-inline: 0; } }
  `];

  constructor() {
    super();
    /** The open event, whose orders come first. */
    this.event = '';
    /** @type {Results | null} */
    this.results = null;
    this.timer = 0;
    this.closeIfOutside = (/** @type {Event} */ event) => event.composedPath().includes(this) || this.close();
    this.addEventListener('keydown', (key) => this.onKey(key));
  }

  connectedCallback() {
    super.connectedCallback();
    ['pointerdown', 'keyup', 'hashchange'].forEach((type) => addEventListener(type, this.closeIfOutside));
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    ['pointerdown', 'keyup', 'hashchange'].forEach((type) => removeEventListener(type, this.closeIfOutside));
    this.close();
  }

  get field() {
    return /** @type {HTMLInputElement} */ (this.renderRoot.querySelector('input'));
  }

  /** Also discards the search in progress. */
  close() {
    clearTimeout(this.timer);
    this.asked = undefined;
    this.results = null;
  }

  onInput() {
    const { results } = this;
    this.close();
    if (this.field.value.trim().length >= MIN_LENGTH) {
      this.results = results;
      this.timer = setTimeout(() => this.show(1), DEBOUNCE_MILLIS);
    }
  }

  /** @param {KeyboardEvent} event */
  onKey(event) {
    const stops = [this.field, ...this.renderRoot.querySelectorAll('a')];
    if (event.key === 'Escape') {
      this.field.focus();
      this.close();
    } else if (event.key === 'ArrowDown' || event.key === 'ArrowUp') {
      event.preventDefault();
      stops[stops.findIndex((stop) => stop.matches(':focus')) + (event.key === 'ArrowDown' ? 1 : -1)]?.focus();
    }
  }

  /** @param {number} pages of events */
  show(pages) {
    return this.latest(() => this.search(this.field.value.trim(), pages), (/** @type {Results} */ results) => (this.results = results));
  }

  /**
   * Enter opens the only match.
   * @param {Event} submit
   */
  submit(submit) {
    submit.preventDefault();
    clearTimeout(this.timer);
    const query = this.field.value.trim();
    return query && this.latest(() => this.search(query, 1), (/** @type {Results} */ results) => {
      const { events, orders, failure } = results;
      const order = events.length === 0 && (!failure || orders.length > 0) && onlyMatch(results, query, this.event);
      if (order) {
        this.openOrder(order);
      } else if (events.length === 1 && orders.length === 0 && !failure) {
        this.open(eventPlace(events[0].key));
      } else {
        this.results = results;
      }
    });
  }

  /**
   * Returns what could be found, even if a part of the search failed.
   * @param {string} search
   * @param {number} pages
   * @returns {Promise<Results>}
   */
  async search(search, pages) {
    let failure = '';
    const failed = (/** @type {Error} */ error) => {
      failure = error.message;
      return { orders: [], items: [], more: false };
    };
    const list = (/** @type {string} */ period) => this.desk.names.listReachable(period, { search, limit: EVENT_PAGE }, pages).catch(failed);
    const [orders, upcoming, past] = await Promise.all([findOrders(this.desk, search, this.event).catch(failed), list('upcoming'), list('past')]);
    return { ...orders, events: [...upcoming.items, ...past.items], moreEvents: upcoming.more || past.more, pages, failure };
  }

  /** @param {{event: string, order: string}} order */
  openOrder(order) {
    this.open(eventPlace(eveningOf(order), 'orders', order.order));
  }

  /** @param {string} place */
  open(place) {
    this.reset();
    location.assign(`/admin${place}`);
  }

  reset() {
    this.close();
    this.field.value = '';
    this.field.blur();
  }

  render() {
    const { results } = this;
    return html`<form role="search" aria-label=${text('search')} @submit=${this.submit}>${icon('search')}
        <input id="search-all" type="search" aria-label=${text('search')} placeholder=${text('search')} maxlength="128" autocomplete="off" spellcheck="false" @input=${this.onInput}></form>
      <span class="unseen" aria-live="polite">${results ? text('search.count', { count: results.events.length + results.orders.length }) : ''}</span>
      ${results ? this.renderResults(results) : nothing}`;
  }

  /** @param {Results} results */
  renderResults({ events, moreEvents, pages, orders, names, more, failure }) {
    return html`<div class="card stack" id="results">
      ${failure ? html`<p class="notice warn" role="alert">${failure}</p>` : nothing}
      ${!failure && events.length + orders.length === 0 ? html`<p class="hint">${this.desk.session?.role === 'reader' ? text('search.noPeople') : text('search.none')}</p>` : nothing}
      ${events.length === 0 ? nothing : html`<div><p class="kicker">${text('events')}</p>${events.map((event) => html`
        <a class="event" href="/admin${eventPlace(event.key)}" @click=${this.reset}><b>${event.name || event.key}</b> <span class="hint">${dateOf(event) || text('noDate')}</span></a>`)}
        ${this.renderMore('more-events', moreEvents, () => this.show(2 * pages))}</div>`}
      ${orders.length === 0 ? nothing : html`<div><p class="kicker">${orderText('title')}</p>
        ${orderTable(orders, { zone: ownZone(), names, evenings: this.desk.names, choose: (order) => this.openOrder(order) })}
        ${more ? html`<p class="hint">${orderText('typeMore')}</p>` : nothing}</div>`}</div>`;
  }
}

customElements.define('office-search', OfficeSearch);
