// @ts-check
import { css, html, nothing } from 'lit';
import { eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { majorText, minorUnits, money, number } from './office-words.js';
import { cancelOrder } from './order-refund.js';
import { RefundWatch } from './refund-status.js';
import { textsOf } from './texts.js';

const text = textsOf('money');
const orderText = textsOf('orders');

/** @typedef {import('./till-desk.js').Order} Order */

/** The money of one order at a till: taken with its change, or returned. */
export class TillMoney extends OfficePart {
  static properties = {
    till: { attribute: false },
    order: { attribute: false },
    received: { state: true },
  };

  static styles = [office, css`
    .total { font-size: 34px; font-weight: 700; letter-spacing: -.02em; font-variant-numeric: tabular-nums; }
    .change { font-size: 20px; font-variant-numeric: tabular-nums; }
    .acts { display: grid; grid-template-columns: 1fr 1fr; gap: 10px; }
    .acts button { min-height: 52px; white-space: normal; }
    .notes { display: flex; gap: 8px; }
    .notes button { flex: 1; min-width: 0; min-height: 48px; padding: 0 4px; }
  `];

  constructor() {
    super();
    /** @type {any} */
    this.till = null;
    /** @type {Order | null} */
    this.order = null;
    this.received = '';
    this.refund = new RefundWatch(this, () => this.order, () => this.reload());
  }

  reload() {
    const { event, order } = /** @type {Order} */ (this.order);
    return this.attempt(async () => this.tell('changed-order', await this.desk.get(eventPath(event, 'orders', order))));
  }

  /**
   * @param {'payments' | 'refunds'} what
   * @param {string} way
   */
  move(what, way) {
    const order = /** @type {Order} */ (this.order);
    return this.attempt(async () => {
      const now = await this.desk.post(`/v1/tills/${this.till.till}/${what}`, { event: order.event, order: order.order, way });
      const given = what === 'payments' && way === 'cash' && this.received !== '' ? minorUnits(this.received, order.currencyDigits) - dueOf(order) : 0;
      this.received = '';
      if (what === 'refunds' || now.refundDue > 0) {
        this.tell('attention-changed', null);
      }
      this.tell('paid', { order: now, given });
    });
  }

  /** An online payment goes back through its provider. Any other becomes due, and is paid out here next. */
  cancel() {
    const order = /** @type {Order} */ (this.order);
    return this.attempt(async () => {
      if (this.refund.status?.automatic) {
        this.tell('changed-order', await cancelOrder(this, order, true));
      } else {
        this.tell('changed-order', await this.desk.post(eventPath(order.event, 'orders', order.order, 'cancellation'), {}));
        this.tell('attention-changed', null);
      }
    });
  }

  render() {
    const { order } = this;
    if (!order) {
      return nothing;
    }
    const price = (/** @type {number} */ amount) => money(amount, order.currency, order.currencyDigits);
    const { status } = this.refund;
    if (status?.underWay) {
      // A till pays out all that is due, which includes this amount.
      return html`<p class="notice" id="under-way">${orderText('refundUnderWayMeans', { amount: price(status.underWay) })}</p>`;
    }
    if (order.refundDue > 0) {
      return html`<div class="stack tight"><p>${text('till.toReturn')}</p><p class="total" id="to-return">${price(order.refundDue)}</p>
        ${status && status.underWay === undefined ? html`<p class="notice warn">${orderText('refundUnknown')}</p>` : nothing}
        ${status?.refundDue === order.refundDue ? this.renderActs('refunds', false) : nothing}</div>`;
    }
    if (order.state === 'captured' && !order.corrected?.owed) {
      return html`<div class="stack tight"><p>${text('till.isPaid', { price: price(order.total) })}</p>
        <div class="line"><slot></slot><button class="stop" id="cancel-to-return" ?disabled=${this.busy || !status} @click=${this.cancel}>${text('till.cancel')}</button></div></div>`;
    }
    if (order.state !== 'open' && order.state !== 'captured' && !order.awaited) {
      return html`<p class="notice">${text('till.nothing')}</p>`;
    }
    return this.renderTaking(order, price);
  }

  /**
   * @param {Order} order
   * @param {(amount: number) => string} price
   */
  renderTaking(order, price) {
    const { received } = this;
    const due = dueOf(order);
    const change = received === '' ? 0 : minorUnits(received, order.currencyDigits) - due;
    return html`<div class="stack tight"><p class="total" id="total">${price(due)}</p>
      ${due > 0 ? html`<label>${text('till.received')} <input id="received" inputmode="decimal" autocomplete="off" placeholder=${majorText(due, order.currencyDigits)}
          .value=${received} @input=${(/** @type {any} */ { target }) => (this.received = target.value.trim())}></label>
        <div class="notes">${roundSums(due, order.currencyDigits).map((sum) => html`<button class="plain"
          @click=${() => (this.received = majorText(sum, order.currencyDigits))}>${number(sum / 10 ** order.currencyDigits)}</button>`)}</div>
        <p class="change" role="status">${received === '' ? nothing : Number.isNaN(change) ? text('till.noAmount')
          : change < 0 ? text('till.missing', { price: price(-change) }) : html`${text('till.change')} <b id="change">${price(change)}</b>`}</p>` : nothing}
      ${this.renderActs('payments', !(change >= 0))}</div>`;
  }

  /**
   * @param {'payments' | 'refunds'} what
   * @param {boolean} short whether too little cash was given
   */
  renderActs(what, short) {
    const order = /** @type {Order} */ (this.order);
    const moves = what === 'refunds' || dueOf(order) > 0;
    const words = what === 'payments' ? [text('till.cash'), text('till.terminal')] : [text('till.cashBack'), text('till.terminalBack')];
    return html`<div class="acts"><button class="go" id="cash" ?disabled=${this.busy || short} @click=${() => this.move(what, 'cash')}>${moves ? words[0] : text('till.toBook')}</button>
      ${moves ? html`<button class="plain" id="terminal" ?disabled=${this.busy} @click=${() => this.move(what, 'terminal')}>${words[1]}</button>` : nothing}</div>`;
  }
}

/** What the buyer has to pay: all of it, or the difference after a change. @param {Order} order */
function dueOf(order) {
  return order.state === 'captured' ? order.corrected?.owed ?? 0 : order.total;
}

/**
 * What buyers are likely to hand over: the next sums that banknotes make.
 * @param {number} due
 * @param {number} digits
 */
function roundSums(due, digits) {
  const unit = digits > 0 ? 10 ** digits : 100;
  return [...new Set([5, 10, 20, 50, 100].map((note) => (Math.floor(due / (note * unit)) + 1) * note * unit))].sort((one, other) => one - other).slice(0, 4);
}

customElements.define('till-money', TillMoney);
