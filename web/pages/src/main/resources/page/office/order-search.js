// @ts-check
import { css, html, nothing } from 'lit';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { ownZone } from './office-time.js';
import { findOrders, onlyMatch } from './order-lookup.js';
import { orderTable, tableStyle } from './order-table.js';
import { textsOf } from './texts.js';

const text = textsOf('orders');

/** Brings an order to the counter. Fires `found` with the chosen one. */
export class OrderSearch extends OfficePart {
  static properties = { event: {}, found: { state: true } };

  static styles = [office, tableStyle, css`
    form { flex-wrap: nowrap; }
    .grow { min-width: 0; }
  `];

  constructor() {
    super();
    this.event = '';
    /** @type {import('./order-lookup.js').FoundOrders | null} */
    this.found = null;
  }

  /** @param {Event} submit */
  find(submit) {
    submit.preventDefault();
    const query = /** @type {HTMLInputElement} */ (this.renderRoot.querySelector('#reference')).value.trim();
    return this.attempt(async () => {
      this.found = await findOrders(this.desk, query, this.event);
      const match = onlyMatch(this.found, query, this.event);
      if (match) {
        this.choose(match);
      }
    });
  }

  /** A list needs the whole width. */
  updated() {
    this.toggleAttribute('listing', this.found !== null);
  }

  /** @param {{event: string, order: string}} order */
  choose(order) {
    this.found = null;
    this.tell('found', order);
  }

  render() {
    const { orders, names, more } = this.found ?? {};
    return html`<div class="stack tight"><form class="line" role="search" @submit=${this.find}>
        <label class="grow"><span class="unseen">${text('findHint')}</span>
          <input id="reference" type="search" required maxlength="128" autocomplete="off" spellcheck="false" placeholder=${text('findShort')}></label>
        <button class="plain low" id="find" ?disabled=${this.busy}>${text('find')}</button></form>
      ${orders?.length === 0 ? html`<p class="notice warn" role="status" id="nobody">${text('nobody')}</p>` : nothing}
      ${orders?.length ? html`<div class="scroll" id="buyers" tabindex="0" role="region" aria-label=${text('title')}>
        ${orderTable(orders, { zone: ownZone(), names, evenings: this.desk.names, choose: (order) => this.choose(order) })}</div>
        ${more ? html`<p class="hint">${text('typeMore')}</p>` : nothing}` : nothing}</div>`;
  }
}

customElements.define('order-search', OrderSearch);
