// @ts-check
import { css, html, nothing } from 'lit';
import { WishOnce, eventPath } from './office-desk.js';
import './office-extension.js';
import { OfficePart } from './office-part.js';
import { eventPlace } from './office-places.js';
import { office } from './office-style.js';
import { minorUnits } from './office-words.js';
import { balanceOf, isChanged } from './order-document.js';
import { partError, paymentName, paymentOutcome } from './order-payment.js';
import { restText } from './order-refund.js';
import { pricesOf } from './order-state.js';
import { manualRefundText, splitRefund, splitRefundText } from './refund-status.js';
import { textsOf } from './texts.js';

const text = textsOf('orders');
const moneyText = textsOf('money');

/** @typedef {import('./order-state.js').Order} Order */

/** Settles the money that is outstanding on an order, in either direction. Fires `settled` with the order, or `outdated` if it must be read again. */
export class OfficeOrderBalance extends OfficePart {
  static properties = { order: { attribute: false }, refund: { attribute: false }, event: {}, zone: {} };

  static styles = [office, css`
    .card { box-shadow: 0 0 0 1px var(--warn); }
    .card:has(> #under-way:only-child) { box-shadow: 0 0 0 1px var(--line); }
    h3 { margin: 0; font-size: 16px; }
    summary { padding: 6px 0; font-size: 14px; cursor: pointer; }
    form { max-width: 780px; margin-top: 6px; }
  `];

  constructor() {
    super();
    /** @type {Order} */
    this.order = /** @type {any} */ (null);
    /** @type {import('./refund-status.js').RefundStatus | null} */
    this.refund = null;
    this.event = '';
    this.zone = '';
    this.once = new WishOnce();
  }

  /**
   * @param {string} step
   * @param {object} body
   * @param {(changed: Order) => [words: string, tone: string]} outcome
   */
  submit(step, body, outcome) {
    const { order } = this.order;
    return this.attempt(async () => {
      try {
        const changed = await this.once.ask([step, body], (/** @type {string} */ key) => this.desk.post(eventPath(this.event, 'orders', order, step), body, key));
        this.renderRoot.querySelectorAll('form').forEach((form) => form.reset());
        this.say(...outcome(changed));
        this.tell('attention-changed', null);
        this.tell('settled', changed);
      } catch (/** @type {any} */ error) {
        if (error.code === 'REFUND_UNDER_WAY') {
          this.say(text('refundUnderWay'));
          this.tell('settled', { ...this.order });
        } else if (error.code === 'PAYMENT_DIFFERS' && this.order.awaited) {
          this.say(moneyText('due.differs', { order }), 'warn');
          this.tell('outdated', null);
        } else {
          throw error;
        }
      }
    });
  }

  /** The amount on the screen is what the clerk has compared with the money, even if a colleague has taken some since. */
  markAsPaid() {
    const { order, payment } = this.order;
    this.submit('payments', { payment, amount: balanceOf(this.order) }, (changed) => paymentOutcome(changed, text('markedAsPaid', { order })));
  }

  issueRefund() {
    this.submit('refund', {}, (changed) => (changed.refundDue > 0
      ? [`${text('stillDue', { order: changed.order })} ${restText(changed, changed.refundDue)}`, 'warn'] : [text('refunded', { order: changed.order }), 'good']));
  }

  /** @param {string} selector */
  typed(selector) {
    return /** @type {HTMLInputElement | null} */ (this.renderRoot.querySelector(selector))?.value.trim() ?? '';
  }

  /** @param {SubmitEvent} submit */
  recordRefund(submit) {
    submit.preventDefault();
    const { order, paymentsDue, currencyDigits } = this.order;
    const { payment, amount: due } = paymentsDue.find((each) => each.payment === this.typed('#refund-payment')) ?? paymentsDue[0];
    const most = Math.min(due, this.order.refundDue - (this.refund?.underWay ?? 0));
    const amount = this.typed('#refund-amount') === '' ? most : minorUnits(this.typed('#refund-amount'), currencyDigits);
    if (amount > 0 && amount <= most) {
      this.submit('refunds', { refund: this.typed('#refund-reference'), ...(amount < due || paymentsDue.length > 1 ? { payment, amount } : {}) },
        (changed) => (changed.refundDue > 0 ? [text('stillDue', { order }), 'warn'] : [text('noted', { order }), 'good']));
    } else {
      this.say(text('amountUpTo', { amount: pricesOf(this.order)(most) }), 'warn');
    }
  }

  /** @param {SubmitEvent} submit */
  recordPayment(submit) {
    submit.preventDefault();
    const { order, corrected } = this.order;
    this.submit('payments', { payment: this.typed('#paid-reference'), amount: corrected?.owed }, (changed) => paymentOutcome(changed, text('paidNoted', { order })));
  }

  /** @param {SubmitEvent} submit */
  recordPart(submit) {
    submit.preventDefault();
    const { order, payment, currencyDigits } = this.order;
    const field = /** @type {HTMLInputElement} */ (this.renderRoot.querySelector('#part-amount'));
    const amount = minorUnits(field.value.trim(), currencyDigits);
    field.setCustomValidity(partError(this.order, amount));
    if (field.reportValidity()) {
      this.submit('payments', { payment, amount, part: true }, (changed) => paymentOutcome(changed, text('paidNoted', { order }), true));
    }
  }

  render() {
    const { awaited, refundDue, corrected } = this.order;
    return html`<section class="card stack tight">${awaited ? this.renderReservation() : nothing}
      ${refundDue > 0 ? this.renderRefund() : nothing} ${corrected?.owed ? this.renderOwed(corrected.owed) : nothing}</section>`;
  }

  /** A changed reservation needs the amount received, which the list of payments asks for. */
  renderReservation() {
    const { currency } = this.order;
    return html`<div class="line ends"><h3>${text('isToPay', { money: pricesOf(this.order)(balanceOf(this.order)) })}</h3>
        ${isChanged(this.order) ? html`<a class="button go" href="#/payments">${text('markAsPaid')}</a>` : html`<button class="go" id="mark-paid" ?disabled=${this.busy}
          @click=${this.markAsPaid}>${text('markAsPaid')}</button>`}</div>
      <details><summary id="part-paid">${text('recordPart')}</summary><form class="line" @submit=${this.recordPart}>
        <label class="grow">${moneyText('due.received', { currency })} <input id="part-amount" required inputmode="decimal" autocomplete="off"
          @input=${(/** @type {any} */ { target }) => target.setCustomValidity('')}></label>
        <button class="plain low" id="record-part" ?disabled=${this.busy}>${text('notePayment')}</button> ${this.renderCounterLink()}</form></details>
      <office-extension .desk=${this.desk} .order=${this.order} .zone=${this.zone}
        @extended=${(/** @type {CustomEvent} */ { detail }) => this.tell('settled', detail)}></office-extension>`;
  }

  renderRefund() {
    if (!this.refund) {
      return html`<p class="hint">${text('moment')}</p>`;
    }
    const { refundDue, underWay } = this.refund;
    const left = refundDue - (underWay ?? 0);
    return html`${underWay ? html`<div id="under-way"><h3>${text('refundUnderWay')}</h3>
        <p>${text('refundUnderWayMeans', { amount: pricesOf(this.order)(underWay) })}</p></div>` : nothing}
      ${underWay === undefined ? html`<p class="notice warn">${text('refundUnknown')}</p>` : nothing}
      ${left > 0 ? this.renderRefundDue(left) : nothing}`;
  }

  /** @param {number} refundDue without what is under way */
  renderRefundDue(refundDue) {
    const { paymentsDue, failedRefunds } = this.order;
    const split = splitRefund(this.order, this.refund, refundDue);
    const byProvider = split.automatic > 0;
    const form = html`<form class="line" @submit=${this.recordRefund}>
      <label class="grow">${text('refundReference')} <small>${text('returnedHint')}</small><input id="refund-reference" required maxlength="128" autocomplete="off"></label>
      ${paymentsDue.length > 1 ? html`<label class="low">${text('payment')} <select id="refund-payment">
        ${paymentsDue.map(({ payment, amount }) => html`<option value=${payment}>${paymentName(payment)}: ${pricesOf(this.order)(amount)}</option>`)}</select></label>` : nothing}
      <label>${text('amount')} <small>${text('amountHint')}</small><input id="refund-amount" inputmode="decimal" autocomplete="off" size="8"></label>
      <button class="plain low" ?disabled=${this.busy}>${text('note')}</button> ${this.renderCounterLink()}</form>`;
    return html`<div class="line ends"><div><h3>${text('toReturn', { money: pricesOf(this.order)(refundDue) })}</h3>
          ${failedRefunds ? html`<p id="came-back">${text('cameBackMeans')}</p>` : html`<p>${
            byProvider ? splitRefundText(split, pricesOf(this.order)) || text('notRefundedYet') : manualRefundText(this.order, this.refund)}</p>`}</div>
        ${byProvider ? html`<button class="go" id="refund" ?disabled=${this.busy} @click=${this.issueRefund}>${
          split.manual > 0 ? text('returnPart', { amount: pricesOf(this.order)(split.automatic) }) : text('returnMoney')}</button>` : nothing}</div>
      ${byProvider ? html`<details><summary id="refunded-otherwise">${text('returned')}</summary>${form}</details>` : form}`;
  }

  /** @param {number} owed */
  renderOwed(owed) {
    const amount = pricesOf(this.order)(owed);
    return html`<h3>${text('isToPay', { money: amount })}</h3><form class="line" @submit=${this.recordPayment}>
      <label class="grow">${text('paidLater', { amount })} <small>${text('paidLaterHint')}</small><input id="paid-reference" required maxlength="128" autocomplete="off"></label>
      <button class="plain low" id="note-payment" ?disabled=${this.busy}>${text('notePayment')}</button> ${this.renderCounterLink()}</form>`;
  }

  renderCounterLink() {
    return html`<a class="button low" id="at-till" href=${eventPlace(this.event, 'till', this.order.order)}>${text('atTill')}</a>`;
  }
}

customElements.define('office-order-balance', OfficeOrderBalance);
