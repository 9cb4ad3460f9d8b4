// @ts-check
import { css, html, nothing } from 'lit';
import { keyed } from 'lit/directives/keyed.js';
import { eventPath } from './office-desk.js';
import './office-guests.js';
import './office-order.js';
import { OfficePart } from './office-part.js';
import { eventPlace } from './office-places.js';
import { office } from './office-style.js';
import { ORDER_STATES, orderWords } from './office-words.js';
import { eveningOf, orderTable, tableStyle } from './order-table.js';
import { textsOf } from './texts.js';

const text = textsOf('orders');

const PAGE = 50;

/** @typedef {import('./order-table.js').Listed} Listed */
/** @typedef {{items: Listed[], next?: string, names?: {order: string, name: string}[]}} OrderPage */

/** An event's orders, newest first, or the page of the one that `about` names. */
export class OfficeOrders extends OfficePart {
  static properties = { event: {}, about: {}, zone: {}, deleted: { type: Boolean }, past: { type: Boolean }, state: { state: true }, pages: { state: true } };

  static styles = [office, tableStyle, css`
    .filter { display: flex; gap: 8px; align-items: center; }
  `];

  constructor() {
    super();
    this.event = '';
    this.about = '';
    this.zone = '';
    this.deleted = false;
    /** Whether the event was deleted permanently. */
    this.past = false;
    this.state = '';
    /** @type {OrderPage[]} */
    this.pages = [];
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (!this.about && ['event', 'about', 'state'].some((name) => changed.has(name))) {
      this.pages = [];
      this.load();
    }
    if (this.about && changed.has('about')) {
      scrollTo(0, 0);
    }
  }

  /** @param {OrderPage[]} before the pages to continue from */
  load(before = []) {
    const after = before.at(-1)?.next;
    const query = new URLSearchParams({ direction: 'newest', limit: String(PAGE), ...(this.state ? { state: this.state } : {}), ...(after ? { after } : {}) });
    return this.latest(async () => {
      /** @type {OrderPage} */
      const page = await this.desk.get(`${eventPath(this.event, 'orders')}?${query}`);
      await this.desk.names.learnOf(page.items.filter((order) => eveningOf(order) !== this.event));
      return page;
    }, (/** @type {OrderPage} */ page) => (this.pages = [...before, page]));
  }

  render() {
    const { desk, event, deleted, past } = this;
    if (this.about) {
      return keyed(`${event}/${this.about}/${past}`, html`<office-order ?deleted=${deleted} ?past=${past}
        .desk=${desk} .event=${event} .zone=${this.zone} .reference=${this.about}></office-order>`);
    }
    return html`<div class="stack"><section class="card stack">
        <div class="line ends"><h2>${text('title')}</h2><div class="line">
          <label class="filter">${text('state')} <select id="state" @change=${(/** @type {{target: HTMLSelectElement}} */ { target }) => (this.state = target.value)}>
            <option value="">${text('all')}</option>
            ${ORDER_STATES.map((state) => html`<option value=${state} ?selected=${state === this.state}>${orderWords(state).word}</option>`)}</select></label>
          ${deleted ? nothing : html`<a class="button" id="to-audience" href=${eventPlace(event, 'audience')}>${text('toAudience')}</a>`}
          <a class="button" href=${eventPath(event, 'orders.xlsx')} download="${event}-orders.xlsx">${text('spreadsheet')}</a></div></div>
        ${this.state === 'refund-due' ? html`<p class="notice"><a href="#/refunds">${text('allRefundsDue')}</a></p>` : nothing}
        ${this.renderList()}</section>
      ${deleted || desk.session?.role !== 'owner' ? nothing : html`<office-guests .desk=${desk} .event=${event} @guests-booked=${() => this.load()}></office-guests>`}</div>`;
  }

  renderList() {
    const { pages } = this;
    if (pages.length === 0) {
      return html`<p class="hint">${text('moment')}</p>`;
    }
    const orders = pages.flatMap(({ items }) => items);
    if (orders.length === 0) {
      return html`<p class="empty">${this.state ? text('noneSuch') : text('none')}</p>`;
    }
    const names = new Map(pages.flatMap((page) => page.names ?? []).map(({ order, name }) => [order, name]));
    return html`<div class="scroll" tabindex="0" role="region" aria-label=${text('title')}>${orderTable(orders, { zone: this.zone, names, event: this.event, evenings: this.desk.names })}</div>
      ${this.renderMore('more-orders', Boolean(pages.at(-1)?.next), () => this.load(pages))}`;
  }
}

customElements.define('office-orders', OfficeOrders);
