import { html, nothing } from 'lit';
import './office-disputes.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { ownZone } from './office-time.js';
import './office-unmatched-payments.js';
import { orderTable, tableStyle } from './order-table.js';
import { readRefundStatus, refundKey } from './refund-status.js';
import { textsOf } from './texts.js';

const text = textsOf('sell');

const EVERY_MILLIS = 10_000;
const PAGE = 1000;
/** Each is a call to the payment provider. */
const STATUSES_PER_ROUND = 20;

/** Every order of the workspace whose money has to be returned. */
export class OfficeRefunds extends OfficePart {
  static properties = { orders: { state: true }, failure: { state: true } };

  static styles = [office, tableStyle];

  constructor() {
    super();
    this.orders = null;
    /** The pending amounts, by `refundKey`. */
    this.underWay = new Map();
    this.pages = 1;
    this.more = false;
    this.failure = '';
  }

  connectedCallback() {
    super.connectedCallback();
    this.repeat(EVERY_MILLIS, () => this.load().then(() => this.loadStatuses()));
  }

  async load() {
    try {
      const { items, buyers, more } = await this.desk.pages(`/v1/refunds-due?limit=${PAGE}`, this.pages);
      await this.desk.names.learnOf(items);
      this.buyers = buyers;
      this.orders = items;
      this.more = more;
      this.failure = '';
    } catch (error) {
      this.failure = error.message;
      throw error;
    }
  }

  /** Refunds of cards are rarely pending, so only other methods are looked up. */
  async loadStatuses() {
    const unknown = this.orders.filter((order) => order.paymentMethod && !this.underWay.has(refundKey(order)));
    for (const order of unknown.slice(0, STATUSES_PER_ROUND)) {
      this.underWay.set(refundKey(order), (await readRefundStatus(this.desk, order)).underWay);
      this.requestUpdate();
    }
  }

  loadMore() {
    this.pages++;
    return this.load();
  }

  render() {
    const orders = this.orders?.map((order) => ({ ...order, underWay: this.underWay.get(refundKey(order)) })) ?? null;
    return html`<div class="stack"><div><h1>${text('refunds.title')}</h1>
        <p class="hint">${text('refunds.hint', { zone: ownZone() })}</p></div>
      ${this.failure ? html`<p class="notice warn" role="alert">${this.failure}</p>` : nothing}
      <section class="card stack">${orders === null ? html`<p class="hint">${text('moment')}</p>`
        : orders.length === 0 ? html`<p class="empty">${text('refunds.none')}</p>`
          : html`<p>${this.more ? text('refunds.waitingMore', { count: orders.length }) : text('refunds.waiting', { count: orders.length })}</p>
            <div class="scroll" tabindex="0" role="region" aria-label=${text('refunds.title')}>${orderTable(orders, { zone: ownZone(), names: this.buyers, evenings: this.desk.names })}</div>`}
        ${this.renderMore('more', this.more, () => this.loadMore())}</section>
      <office-unmatched-payments .desk=${this.desk}></office-unmatched-payments>
      <office-disputes .desk=${this.desk}></office-disputes></div>`;
  }
}

customElements.define('office-refunds', OfficeRefunds);
