// @ts-check
import { html, nothing } from 'lit';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { ownZone } from './office-time.js';
import { orderTable, tableStyle } from './order-table.js';
import { textsOf } from './texts.js';

const text = textsOf('orders');

const MOST_EVENINGS = 12;
const MOST_ORDERS = 15;

/** @typedef {import('./order-table.js').Listed} Listed */

/** The latest orders of the next events. */
export class OfficeFind extends OfficePart {
  static properties = { orders: { state: true } };

  static styles = [office, tableStyle];

  constructor() {
    super();
    /** @type {Listed[]} */
    this.orders = [];
    /** @type {Map<string, string>} */
    this.names = new Map();
  }

  connectedCallback() {
    super.connectedCallback();
    this.latest(() => this.read(), (/** @type {{items: Listed[], names?: {order: string, name: string}[]}[]} */ pages) => {
      this.names = new Map(pages.flatMap(({ names = [] }) => names.map(({ order, name }) => [order, name])));
      const orders = new Map(pages.flatMap(({ items }) => items.map((order) => [order.order, order])));
      this.orders = [...orders.values()].sort((one, other) => Date.parse(other.openedAt) - Date.parse(one.openedAt)).slice(0, MOST_ORDERS);
    });
  }

  async read() {
    const { names } = this.desk;
    const lists = await Promise.all([names.list('/v1/upcoming-events'), names.list(`/v1/past-events?limit=${MOST_EVENINGS}`)]);
    /** @type {import('./office-names.js').Evening[]} */
    const evenings = lists.flatMap(({ items }) => items);
    return Promise.all(evenings.filter(({ saleState }) => saleState !== 'draft').slice(0, MOST_EVENINGS)
      .map(({ key }) => this.desk.get(`${eventPath(key, 'orders')}?direction=newest&limit=${MOST_ORDERS}`)));
  }

  render() {
    return html`<div class="stack"><h1>${text('title')}</h1>
      <p class="hint">${text('searchAbove')}</p>
      ${this.orders.length > 0 ? html`<section class="card stack"><h2>${text('latest')}</h2><div class="scroll" tabindex="0" role="region" aria-label=${text('latest')}>
        ${orderTable(this.orders, { zone: ownZone(), names: this.names, evenings: this.desk.names })}</div></section>` : nothing}</div>`;
  }
}

customElements.define('office-find', OfficeFind);
