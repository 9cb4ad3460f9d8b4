// @ts-check
import { LitElement, css, html, nothing } from 'lit';
import { amountOf, decimal, timeAt } from './formats.js';
import { language } from './language.js';
import { renderPdfControl } from './pdf-download.js';
import { textsOf } from './texts.js';

/**
 * @typedef {{name: string, address: string, vatNumber: string, retained?: boolean}} Recipient
 * @typedef {{kind: string, event: string, eventName: string, startsAt?: string, timeZone: string, place: string,
 *   seat?: {section: string, row: string, number: string}, ticketTypeName: string, quantity: number, price: number, amount: number, percent?: string}} Line
 * @typedef {{percent: string, reason: string, net: number, tax: number, total: number}} Tax
 * @typedef {{number: string, corrects?: string, date: string, lines: Line[], taxes?: Tax[], net: number, tax: number,
 *   total: number}} Receipt
 * @typedef {{order: string, event: string, state: string, toPay: number, currency: string, currencyDigits: number, test: boolean,
 *   seller: {name: string, address: string, taxNumber: string, vatNumber: string}, recipient?: Recipient, taxIncluded?: boolean,
 *   taxName?: string, paidBy?: string, paymentMethod?: {name: string}, receipts: Receipt[]}} Receipts
 */

const text = textsOf('receipt');
const orderText = textsOf('order');

/** @type {Record<string, () => string>} */
const CHARGES = {
  ticket: () => text('ticket'),
  fee: () => orderText('bookingFee'),
  kept: () => orderText('keptFee'),
  allowance: () => orderText('allowance'),
};

/** @type {Record<string, () => string>} */
const WAYS = {
  card: () => text('byCard'),
  transfer: () => text('byTransfer'),
  counter: () => text('atCounter'),
  cash: () => text('inCash'),
  terminal: () => text('atTerminal'),
  shop: () => text('paid'),
};

/** One receipt, as its paper has it. */
export class ReceiptSheet extends LitElement {
  static properties = {
    about: { attribute: false },
    receipt: { attribute: false },
    paper: { attribute: false },
    correction: { attribute: false },
    key: { attribute: false },
  };

  static styles = css`
    section { padding: clamp(16px, 5vw, 34px); border-radius: 14px; background: var(--panel); box-shadow: 0 0 0 1px var(--line); }
    h1 { margin: 0 0 2px; font-size: 24px; line-height: 1.25; overflow-wrap: anywhere; }
    p { margin: 0; }
    header { display: flex; flex-wrap: wrap; justify-content: space-between; gap: 12px 32px; margin-bottom: 22px; }
    .lined { white-space: pre-line; }
    small, .muted { color: var(--muted); font-size: 13.5px; }
    table { width: 100%; margin: 18px 0; border-collapse: collapse; }
    th, td { padding: 5px 0 5px 12px; text-align: right; vertical-align: top; font-variant-numeric: tabular-nums; font-weight: inherit; }
    th:first-child, td:first-child { padding-left: 0; text-align: left; }
    thead th { color: var(--muted); font-size: 13px; }
    thead { border-bottom: 1px solid var(--line); }
    tfoot { border-top: 1px solid var(--line); }
    tbody th { padding-top: 10px; font-weight: 650; }
    tfoot tr:last-child { font-weight: 680; font-size: 17px; }
    td, tfoot th { white-space: nowrap; }
    td:first-child { white-space: normal; }
    .paper { padding: 0; border: 0; background: none; color: var(--text); font: inherit; text-decoration: underline; cursor: pointer; }
    .paper:focus-visible { outline: 2px solid var(--accent); outline-offset: 2px; }
    @media print { .paper { display: none; } section { padding: 0; box-shadow: none; } }
    /* A receipt printer has 72 mm, and no grey. */
    @media print and (max-width: 90mm) { section, .muted, small, thead th { color: #000; font-size: 11px; } h1, tfoot tr:last-child { font-size: 14px; }
      th, td { padding-left: 5px; } tfoot th { white-space: normal; } header { margin-bottom: 10px; } }
  `;

  constructor() {
    super();
    /** @type {Receipts | null} */
    this.about = null;
    /** @type {Receipt | null} */
    this.receipt = null;
    this.paper = '';
    this.correction = 0;
    this.key = '';
  }

  render() {
    const { about, receipt } = this;
    if (!about || !receipt) {
      return nothing;
    }
    const { seller, recipient } = about;
    const query = new URLSearchParams({ lang: language, correction: String(this.correction) });
    return html`<section>
      <header><div><b>${seller.name}</b><p class="lined">${seller.address}</p>
          ${seller.taxNumber ? html`<small>${text('taxNumber', { number: seller.taxNumber })}</small><br>` : nothing}
          ${seller.vatNumber ? html`<small>${text('vatNumber', { number: seller.vatNumber })}</small>` : nothing}</div>
        ${recipient ? html`<div class="recipient"><b>${recipient.name}</b><p class="lined">${recipient.address}</p>
          ${recipient.vatNumber ? html`<small>${text('vatNumber', { number: recipient.vatNumber })}</small>` : nothing}</div>` : nothing}</header>
      <h1>${receipt.corrects ? text('correction') : text('title')} <span class="number">${receipt.number}</span></h1>
      <p class="muted">${timeAt(receipt.date, 'UTC', { dateStyle: 'long' })} · ${orderText('order', { order: about.order })}
        ${about.test ? html`· <b>${text('test')}</b>` : nothing}</p>
      ${receipt.corrects ? html`<p>${text('corrects', { number: receipt.corrects })}</p>` : nothing}
      ${this.renderTable(about, receipt)}
      ${receipt.taxes?.filter(({ reason }) => reason).map((tax) => html`<p class="muted">${this.rate(tax.percent)}: ${tax.reason}</p>`)}
      ${about.paidBy && !receipt.corrects ? html`<p>${about.paymentMethod ? text('byMethod', { method: about.paymentMethod.name }) : WAYS[about.paidBy]?.() ?? text('paid')}</p>` : nothing}
      <p>${renderPdfControl(`${this.paper}?${query}`, this.key, text('print'), { look: 'paper' })}</p></section>`;
  }

  /** @param {string} percent */
  rate(percent) {
    return `${this.about?.taxName ?? text('vat')} ${rateOf(percent)}`;
  }

  /**
   * @param {Receipts} about
   * @param {Receipt} receipt
   */
  renderTable(about, receipt) {
    const say = (/** @type {number} */ amount) => decimal(amount / 10 ** about.currencyDigits, about.currencyDigits);
    let show = '';
    return html`<table><thead><tr><th></th><th>${receipt.taxes ? about.taxName ?? text('vat') : ''}</th>
        <th>${text('price')}</th><th>${text('amount')}</th></tr></thead>
      <tbody>${receipt.lines.map((line) => {
        const its = showOf(line);
        const isNew = its !== '' && its !== show;
        show = its;
        const name = [placeOf(line), line.ticketTypeName].filter(Boolean).join(', ') || CHARGES[line.kind]?.();
        return html`${isNew ? html`<tr><th colspan="4">${its}</th></tr>` : nothing}
          <tr><td>${line.quantity} × ${name}</td><td>${line.percent ? rateOf(line.percent) : ''}</td>
            <td>${say(line.price)}</td><td>${say(line.amount)}</td></tr>`;
      })}</tbody>
      <tfoot>${receipt.taxes ? html`<tr><th colspan="3">${text('net')}</th><td>${say(receipt.net)}</td></tr>` : nothing}
        ${receipt.taxes?.map((tax) => html`<tr><th colspan="3">${text('taxOn', { tax: this.rate(tax.percent), net: say(tax.net) })}</th><td>${say(tax.tax)}</td></tr>`)}
        <tr><th colspan="3">${orderText('total')}</th>
          <td class="total">${amountOf(receipt.total, about.currency, about.currencyDigits)}</td></tr></tfoot></table>`;
  }
}

/** @param {string} percent such as 8.875 */
function rateOf(percent) {
  return `${decimal(Number(percent), percent.split('.')[1]?.length ?? 0)}${language === 'en' ? '' : '\u00A0'}%`;
}

/** @param {Line} line */
function placeOf({ place, seat }) {
  const parts = seat && { section: seat.section, row: seat.row, seat: seat.number };
  return !parts ? place : parts.section ? text('seatOfSection', parts) : text('seatInRow', parts);
}

/** @param {Line} line */
function showOf({ eventName, startsAt, timeZone }) {
  return startsAt ? `${eventName}, ${timeAt(startsAt, timeZone, { dateStyle: 'long', timeStyle: 'short' })}` : eventName;
}

customElements.define('receipt-sheet', ReceiptSheet);
