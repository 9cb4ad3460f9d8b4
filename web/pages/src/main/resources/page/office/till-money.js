// @ts-check
import { css, html, nothing } from 'lit';
import { WishOnce, eventPath } from './office-desk.js';
import { OfficePart } from './office-part.js';
import { office } from './office-style.js';
import { majorText, minorUnits, number } from './office-words.js';
import { balanceOf } from './order-document.js';
import { cancelOrder } from './order-refund.js';
import { pricesOf } from './order-state.js';
import { RefundWatch, cancellationRefund, splitRefund, splitRefundText } from './refund-status.js';
import { textsOf } from './texts.js';

const text = textsOf('money');
const orderText = textsOf('orders');

/** @typedef {import('./till-desk.js').Order} Order */

/**
 * The money of one order at a till: taken with its change, at once or in parts, or returned. Fires `paid` when that is done, and `changed-order` with
 * an order that its host is to show instead.
 */
export class TillMoney extends OfficePart {
  static properties = {
    till: { attribute: false },
    order: { attribute: false },
    received: { state: true },
    portion: { state: true },
    notice: { state: true },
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
    /** The part to take now, as typed; null to take everything. @type {string | null} */
    this.portion = null;
    /** What has just happened to an order, shown for as long as that is current. @type {{order: Order, words: string, tone: string} | null} */
    this.notice = null;
    this.once = new WishOnce();
    this.refund = new RefundWatch(this, () => this.order, () => this.reload());
  }

  /** @param {Map<string, unknown>} changed */
  willUpdate(changed) {
    if (changed.has('order')) {
      this.clear();
    }
  }

  clear() {
    this.received = '';
    this.portion = null;
  }

  /** @returns {Promise<Order>} */
  read() {
    const { event, order } = /** @type {Order} */ (this.order);
    return this.desk.get(eventPath(event, 'orders', order));
  }

  reload() {
    return this.attempt(async () => this.tell('changed-order', await this.read()));
  }

  /** What is taken now: all that is due, or the part that the clerk has entered. NaN if that is no amount, or too much. */
  get amount() {
    const order = /** @type {Order} */ (this.order);
    const due = dueOf(order);
    if (this.portion === null) {
      return due;
    }
    const part = minorUnits(this.portion, order.currencyDigits);
    return part > 0 && part <= due ? part : NaN;
  }

  /**
   * @param {'payments' | 'refunds'} what
   * @param {string} way
   */
  move(what, way) {
    const order = /** @type {Order} */ (this.order);
    const { amount, received } = this;
    const paying = what === 'payments';
    const given = paying && way === 'cash' && received !== '' ? minorUnits(received, order.currencyDigits) - amount : 0;
    return this.attempt(async () => {
      const now = await this.record(what, { event: order.event, order: order.order, way, ...(paying && amount < dueOf(order) && { amount }) });
      if (!now) {
        return;
      }
      if (!paying || now.refundDue > 0) {
        this.tell('attention-changed', null);
      }
      if (paying && balanceOf(now) > 0) {
        const price = pricesOf(now);
        const change = given > 0 ? ` ${text('till.giveChange', { price: price(given) })}` : '';
        this.show(now, text('till.partPaid', { price: price(amount) }) + change, 'good');
      } else {
        this.tell('paid', { order: now, given });
      }
    });
  }

  /**
   * Returns the order afterwards, or null if somebody else was first.
   * @param {'payments' | 'refunds'} what
   * @param {object} body
   * @returns {Promise<Order | null>}
   */
  async record(what, body) {
    // The node takes or pays out what is due now, which must be what the clerk sees. A retry would mistake its own first attempt for a colleague's.
    if (this.order?.state !== 'open' && !this.once.mayBeDone([what, body]) && await this.showIfOutdated(what)) {
      return null;
    }
    try {
      return await this.once.ask([what, body], (/** @type {string} */ key) => this.desk.post(`/v1/tills/${this.till.till}/${what}`, body, key));
    } catch (/** @type {any} */ error) {
      if ((error.status === 409 || error.field === 'amount') && await this.showIfOutdated(what)) {
        return null;
      }
      throw error;
    }
  }

  /**
   * Shows the current order with a warning if its amount is no longer the one on the screen, and returns whether that is so.
   * @param {'payments' | 'refunds'} what
   */
  async showIfOutdated(what) {
    const shown = /** @type {Order} */ (this.order);
    const now = await this.read();
    const amountOf = what === 'payments' ? dueOf : (/** @type {Order} */ { refundDue }) => refundDue;
    if (amountOf(now) === amountOf(shown)) {
      return false;
    }
    const settled = amountOf(now) === 0 && (what === 'refunds' || now.state === 'captured');
    const warning = what === 'payments' ? text('till.alreadyPaid') : text('till.alreadyRefunded');
    this.show(now, settled ? warning : text('till.outdated'), 'warn');
    return true;
  }

  /**
   * @param {Order} order
   * @param {string} words
   * @param {'good' | 'warn'} tone
   */
  show(order, words, tone) {
    this.notice = { order, words, tone };
    this.tell('changed-order', order);
  }

  /** Cash that falls short is most likely the first part. */
  async payInParts() {
    const order = /** @type {Order} */ (this.order);
    this.portion = minorUnits(this.received, order.currencyDigits) < dueOf(order) ? this.received : '';
    await this.updateComplete;
    /** @type {HTMLElement | null} */ (this.renderRoot.querySelector('#part'))?.focus();
  }

  /** Who would refund what if the order were cancelled. */
  get split() {
    const order = /** @type {Order} */ (this.order);
    return splitRefund(order, this.refund.status, cancellationRefund(order, this.refund.status));
  }

  /** An online payment goes back through its provider. Any other becomes due, and is paid out here next. */
  cancel() {
    const order = /** @type {Order} */ (this.order);
    return this.attempt(async () => {
      if (this.split.automatic > 0) {
        this.tell('changed-order', await cancelOrder(this, order, true));
      } else {
        this.tell('changed-order', await this.desk.post(eventPath(order.event, 'orders', order.order, 'cancellation'), {}));
        this.tell('attention-changed', null);
      }
    });
  }

  render() {
    const { order, notice } = this;
    if (!order) {
      return nothing;
    }
    return html`<div class="stack tight">${notice?.order === order
      ? html`<p class="notice ${notice.tone}" id="outcome" role=${notice.tone === 'warn' ? 'alert' : 'status'}>${notice.words}</p>` : nothing}
      ${this.renderState(order)}</div>`;
  }

  /** @param {Order} order */
  renderState(order) {
    const price = pricesOf(order);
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
      const split = splitRefundText(this.split, price);
      return html`<div class="stack tight"><p>${text('till.isPaid', { price: price(order.total) })}</p>
        <div class="line"><slot></slot><button class="stop" id="cancel-to-return" ?disabled=${this.busy || !status} @click=${this.cancel}>${text('till.cancel')}</button></div>
        ${split ? html`<p class="hint" id="split">${text('till.ifCancelled')} ${split}</p>` : nothing}</div>`;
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
    const { amount, received, portion } = this;
    const due = dueOf(order);
    const change = received === '' ? 0 : minorUnits(received, order.currencyDigits) - amount;
    return html`<div class="stack tight"><div class="line ends"><p class="total" id="total">${price(due)}</p>
        ${due > 0 ? html`<button class="plain small" id="in-parts" @click=${portion === null ? this.payInParts : this.clear}>${
          portion === null ? text('till.inParts') : text('till.atOnce')}</button>` : nothing}</div>
      ${due < order.total ? html`<p class="hint" id="paid-so-far">${text('paidOfTotal', { paid: price(order.total - due), total: price(order.total) })}</p>` : nothing}
      ${portion === null ? nothing : this.renderPart(due, price)}
      ${amount > 0 ? html`<label>${text('till.received')} <input id="received" inputmode="decimal" autocomplete="off" placeholder=${majorText(amount, order.currencyDigits)}
          .value=${received} @input=${(/** @type {any} */ { target }) => (this.received = target.value.trim())}></label>
        <div class="notes">${roundSums(amount, order.currencyDigits).map((sum) => html`<button class="plain"
          @click=${() => (this.received = majorText(sum, order.currencyDigits))}>${number(sum / 10 ** order.currencyDigits)}</button>`)}</div>
        <p class="change" role="status">${received === '' ? nothing : Number.isNaN(change) ? text('till.noAmount')
          : change < 0 ? text('till.missing', { price: price(-change) }) : html`${text('till.change')} <b id="change">${price(change)}</b>`}</p>` : nothing}
      ${this.renderActs('payments', !(change >= 0))}</div>`;
  }

  /**
   * @param {number} due
   * @param {(amount: number) => string} price
   */
  renderPart(due, price) {
    const { amount } = this;
    return html`<label>${text('till.part')} <input id="part" inputmode="decimal" autocomplete="off" aria-describedby="rest" .value=${this.portion}
        @input=${(/** @type {any} */ { target }) => (this.portion = target.value.trim())}></label>
      <p class="hint" id="rest" role="status">${amount > 0 ? text('till.rest', { price: price(due - amount) }) : orderText('amountUpTo', { amount: price(due) })}</p>`;
  }

  /**
   * @param {'payments' | 'refunds'} what
   * @param {boolean} short whether too little cash was given
   */
  renderActs(what, short) {
    const order = /** @type {Order} */ (this.order);
    const moves = what === 'refunds' || dueOf(order) > 0;
    const blocked = this.busy || Number.isNaN(this.amount);
    const words = what === 'payments' ? [text('till.cash'), text('till.terminal')] : [text('till.cashBack'), text('till.terminalBack')];
    return html`<div class="acts"><button class="go" id="cash" ?disabled=${blocked || short} @click=${() => this.move(what, 'cash')}>${moves ? words[0] : text('till.toBook')}</button>
      ${moves ? html`<button class="plain" id="terminal" ?disabled=${blocked} @click=${() => this.move(what, 'terminal')}>${words[1]}</button>` : nothing}</div>`;
  }
}

/** What the buyer has to pay: all of it, the rest after a deposit, or the difference after a change. @param {Order} order */
function dueOf(order) {
  return order.state === 'open' ? order.total : balanceOf(order);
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
