import { html, nothing } from 'lit';
import './office-guests.js';
import './office-order.js';
import './order-search.js';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { eventPlace } from './office-places.js';
import { office } from './office-style.js';
import { ORDER_STATES, orderWords } from './office-words.js';
import { eveningOf, orderTable, tableStyle } from './order-table.js';
import { textsOf } from './texts.js';

const text = textsOf('orders');

const PAGE = 50;

/** An event's orders, the newest first, and one of them. */
export class OfficeOrders extends OfficePart {
  static properties = {
    event: {},
    about: {},
    zone: {},
    past: { type: Boolean },
    state: { state: true },
    orders: { state: true },
    next: { state: true },
  };

  static styles = [office, tableStyle];

  constructor() {
    super();
    this.about = '';
    this.past = false;
    this.state = '';
    this.orders = null;
    this.next = null;
    /** Who bought them, by their references. */
    this.names = new Map();
  }

  connectedCallback() {
    super.connectedCallback();
    this.load();
  }

  /** The first page, or with `more` the next one. */
  load(more = false) {
    const state = this.state ? `&state=${this.state}` : '';
    const after = more && this.next ? `&after=${encodeURIComponent(this.next)}` : '';
    return this.latest(() => this.desk.get(`${eventPath(this.event, 'orders')}?direction=newest&limit=${PAGE}${state}${after}`), ({ items, next, names = [] }) => {
      this.names = new Map([...more ? this.names : [], ...names.map(({ order, name }) => [order, name])]);
      this.orders = more ? [...this.orders, ...items] : items;
      this.next = next;
      this.desk.names.learnOf(items.filter((order) => eveningOf(order) !== this.event)).then(() => this.requestUpdate(), () => {});
    });
  }

  /** An order that was chosen far down in the list is shown at the top. */
  updated(changed) {
    if (changed.get('about') !== undefined && this.about) {
      scrollTo(0, 0);
    }
  }

  filter(event) {
    this.state = event.target.value;
    this.load();
  }

  render() {
    return html`<div class="stack">
      <order-search .desk=${this.desk} .event=${this.event} @found=${({ detail }) => (location.hash = eventPlace(eveningOf(detail), 'orders', detail.order))}></order-search>
      ${this.about ? html`<office-order ?past=${this.past} .desk=${this.desk} .event=${this.event} .zone=${this.zone} .reference=${this.about} @order=${() => this.load()}></office-order>` : nothing}
      <section class="card stack">
        <div class="line ends"><h2>${text('title')}</h2><div class="line">
          <label>${text('state')} <select id="state" @change=${this.filter}><option value="">${text('all')}</option>
            ${ORDER_STATES.map((state) => html`<option value=${state} ?selected=${state === this.state}>${orderWords(state).word}</option>`)}</select></label>
          ${this.past ? nothing : html`<a class="button low" id="to-audience" href=${eventPlace(this.event, 'audience')}>${text('toAudience')}</a>`}
          <a class="button low" href="${eventPath(this.event, 'orders.xlsx')}" download="${this.event}-orders.xlsx">${text('spreadsheet')}</a></div></div>
        ${this.renderList()}</section>
      ${this.past || this.desk.session?.role !== 'owner' ? nothing : html`<office-guests .desk=${this.desk} .event=${this.event} @guests-booked=${() => this.load()}></office-guests>`}</div>`;
  }

  renderList() {
    const { orders } = this;
    if (!orders) {
      return html`<p class="hint">${text('moment')}</p>`;
    }
    if (orders.length === 0) {
      return html`<p class="empty">${this.state ? text('noneSuch') : text('none')}</p>`;
    }
    return html`<div class="scroll" tabindex="0" role="region" aria-label=${text('title')}>${orderTable(orders, { zone: this.zone, names: this.names, event: this.event, evenings: this.desk.names })}</div>
      ${this.next ? html`<div><button class="plain" @click=${() => this.load(true)}>${text('more')}</button></div>` : nothing}`;
  }
}

customElements.define('office-orders', OfficeOrders);
