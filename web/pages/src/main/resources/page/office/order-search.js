// @ts-check
import { css, html, nothing } from 'lit';
import { eventPath } from './office-desk.js';
import { byDate } from './office-names.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { ownZone } from './office-time.js';
import { orderTable, tableStyle } from './order-table.js';
import { textsOf } from './texts.js';

const text = textsOf('orders');

/** Each is read by itself. */
const MOST_SHOWN = 25;

/** @typedef {import('./order-table.js').Listed} Listed */

/** Finds orders of all evenings by a name, an address or a reference. Tells `found` with the one that is meant. */
export class OrderSearch extends OfficePart {
  static properties = { event: {}, bare: { type: Boolean }, orders: { state: true } };

  static styles = [office, tableStyle, css`
    form { flex-wrap: nowrap; }
    .grow { min-width: 0; }
  `];

  constructor() {
    super();
    /** The evening whose orders come first; may be empty. */
    this.event = '';
    /** Whether it stands in somebody else's card. */
    this.bare = false;
    /** @type {Listed[] | null} */
    this.orders = null;
    /** @type {Map<string, string>} */
    this.names = new Map();
    this.more = false;
  }

  /** @param {Event} submit */
  find(submit) {
    submit.preventDefault();
    const typed = /** @type {HTMLInputElement} */ (this.renderRoot.querySelector('#reference')).value.trim();
    return this.attempt(async () => {
      const found = await this.search(typed).catch((error) => this.findInOwnEvent(typed, error));
      await this.desk.names.learnOf(found);
      const [only] = found;
      // What a shop has booked under a text of its own is no order, and has a page all the same.
      const meant = found.length === 1 && (!this.event || only.lines.some(({ event }) => event === this.event)) ? only
        : found.length === 0 && this.event && /[\d-]/.test(typed) ? { event: this.event, order: typed } : null;
      this.orders = meant ? null : found;
      if (meant) {
        this.tell('found', meant);
      }
    });
  }

  /**
   * @param {string} typed
   * @returns {Promise<Listed[]>}
   */
  async search(typed) {
    // Keys that only look are not told who people are.
    const { items } = /** @type {{items: {event: string, order: string, name: string, mail: string}[]}} */ (
      await this.desk.post('/v1/people/search', { text: typed }).catch((/** @type {any} */ error) => (error.status === 403 ? { items: [] } : Promise.reject(error))));
    const { names } = this.desk;
    await names.learnOf(items);
    const evenings = [this.event, ...byDate(items.flatMap(({ event }) => names.evenings.get(event) ?? [])).map(({ key }) => key)];
    const rank = (/** @type {string} */ event) => (evenings.includes(event) ? evenings.indexOf(event) : evenings.length);
    const buyers = items.toSorted((one, other) => rank(one.event) - rank(other.event));
    this.names = new Map(buyers.map(({ order, name, mail }) => [order, name || mail]));
    this.more = buyers.length > MOST_SHOWN;
    const orders = buyers.length === 0 ? await this.byReference(typed)
      : await Promise.all(buyers.slice(0, MOST_SHOWN).map(({ event, order }) => this.desk.get(eventPath(event, 'orders', order)).catch(() => null)));
    const found = [...new Map(orders.filter(Boolean).map((order) => [order.order, order])).values()];
    if (found.length > 0) {
      return found;
    }
    // Who has bought in a shop of the house's own knows only that shop's name for the order.
    const ofShop = await this.desk.pages(`/v1/orders?${new URLSearchParams({ reference: typed, limit: String(MOST_SHOWN) })}`, 1);
    this.more = ofShop.more;
    return ofShop.items;
  }

  /**
   * Finds an order that has no buyer's name.
   * @param {string} order
   * @returns {Promise<Listed[]>}
   */
  async byReference(order) {
    const ask = () => this.desk.get(`/v1/orders/${encodeURIComponent(order)}`)
      .catch((/** @type {any} */ error) => (error.status === 404 ? { items: [] } : Promise.reject(error)));
    return /^\w{4}[- ]?\w{4}$/.test(order) ? (await ask()).items : [];
  }

  /**
   * A search needs all cells, but reading an order of this event by its reference does not.
   * @param {string} order
   * @param {{code?: string}} failure of the search
   * @returns {Promise<Listed[]>}
   */
  async findInOwnEvent(order, failure) {
    const found = failure.code === 'CELL_UNAVAILABLE' && this.event && await this.desk.get(eventPath(this.event, 'orders', order)).catch(() => null);
    return found ? [found] : Promise.reject(failure);
  }

  /** A list needs the whole width. */
  updated() {
    this.toggleAttribute('listing', this.orders !== null);
  }

  /** @param {Listed} order */
  choose(order) {
    this.orders = null;
    this.tell('found', order);
  }

  render() {
    const { orders } = this;
    return html`<div class="stack tight ${this.bare ? '' : 'card'}"><form class="line" role="search" @submit=${this.find}>
        <label class="grow"><span class=${this.bare ? 'unseen' : ''}>${text('findHint')}</span>
          <input id="reference" type="search" required maxlength="128" autocomplete="off" spellcheck="false" placeholder=${this.bare ? text('findShort') : ''}></label>
        <button class="${this.bare ? 'plain' : 'go'} low" id="find" ?disabled=${this.busy}>${text('find')}</button></form>
      ${orders?.length === 0 ? html`<p class="notice warn" role="status" id="nobody">${text('nobody')}</p>` : nothing}
      ${orders?.length ? html`<div class="scroll" id="buyers" tabindex="0" role="region" aria-label=${text('title')}>
        ${orderTable(orders, { zone: ownZone(), names: this.names, evenings: this.desk.names, choose: (order) => this.choose(order) })}</div>
        ${this.more ? html`<p class="hint">${text('typeMore')}</p>` : nothing}` : nothing}</div>`;
  }
}

customElements.define('order-search', OrderSearch);
