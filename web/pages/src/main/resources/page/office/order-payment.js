// @ts-check
import { css, html, nothing } from 'lit';
import { groupBy } from './group-by.js';
import { when } from './office-words.js';
import { balanceOf, depositOf } from './order-document.js';
import { pricesOf } from './order-state.js';
import { ticketCount } from './seat-words.js';
import { textsOf } from './texts.js';

/** An order's amounts and references. Its single payments and refunds are in `order-movements.js`. */

const text = textsOf('orders');
const books = textsOf('books');
const moneyText = textsOf('money');

const PAID = ['captured', 'refund-due', 'refunded'];

/** @typedef {import('./order-state.js').Order} Order */

export const paymentStyle = css`
  .amounts td { padding: 5px 0; border: 0; vertical-align: top; overflow-wrap: anywhere; }
  .amounts td.number { padding-left: 16px; }
  .amounts tbody tr:last-child td { padding-bottom: 10px; }
  .amounts tfoot tr:first-child td { padding-top: 10px; border-top: 1px solid var(--line); font-weight: 660; }
  .references { padding-top: 12px; border-top: 1px solid var(--line); font-size: 13.5px; }
`;

/**
 * @param {Order} order
 * @param {string} zone
 */
export function renderPayment(order, zone) {
  const { buyer, reference, code, saved, paymentMethod } = order;
  const expected = order.payment && !PAID.includes(order.state);
  return html`<section class="card stack tight"><h3>${text('payment')}</h3>
    ${order.currency ? renderAmounts(order) : html`<p>${books('way.free')}</p>`}
    <dl class="references"><dt>${text('opened')}</dt><dd>${when(order.openedAt, zone)}</dd>
      ${expected ? html`<dt>${text('payment')}</dt><dd>${paymentName(order.payment)}</dd>` : nothing}
      ${expected && paymentMethod ? html`<dt>${books('paidBy')}</dt><dd id="method">${paymentMethod.name}</dd>` : nothing}
      ${paymentMethod?.refundableUntil && order.state !== 'refunded' ? html`<dt>${text('refundableUntil')}</dt><dd>${when(paymentMethod.refundableUntil, zone)}</dd>` : nothing}
      ${code ? html`<dt>${text('code')}</dt><dd id="code"><code>${code}</code>${saved ? ` · ${text('savedBy', { amount: pricesOf(order)(saved) })}` : ''}</dd>` : nothing}
      ${reference ? html`<dt>${text('shopReference')}</dt><dd id="shop-reference"><code>${reference}</code></dd>` : nothing}
      ${order.source ? html`<dt>${text('source')}</dt><dd id="source">${Object.entries(order.source).map(([name, value]) => html`<div><code>${name}</code> ${value}</div>`)}</dd>` : nothing}
      ${buyer && !buyer.startsWith('token:') ? html`<dt>${text('buyer')}</dt><dd><code>${buyer}</code></dd>` : nothing}</dl></section>`;
}

/** @param {Order} order */
function renderAmounts(order) {
  const { lines, orderFee, total, corrected } = order;
  const price = pricesOf(order);
  const row = (/** @type {string} */ name, /** @type {number} */ amount) => html`<tr><td>${name}</td><td class="number">${price(amount)}</td></tr>`;
  const unlessZero = (/** @type {string} */ name, amount = 0) => (amount === 0 ? nothing : row(name, amount));
  const allowance = corrected?.allowance ?? 0;
  // A fee retained when the last ticket went back is not part of the total.
  const keptInTotal = lines.reduce((rest, line) => rest - line.total, total - orderFee + allowance);
  const paid = PAID.includes(order.state) ? corrected?.paid ?? total : depositOf(order);
  const groups = groupBy(lines, (line) => JSON.stringify([line.category, line.ticketType, line.price]));
  return html`<table class="amounts" aria-label=${text('lines')}>
    <tbody>${[...groups.values()].map((alike) => {
      const [line] = alike;
      const count = ticketCount(alike);
      return row(`${count} × ${[...new Set([line.ticketTypeName, line.categoryName])].filter(Boolean).join(' · ')}`, count * line.price);
    })}
      ${unlessZero(books('fees'), lines.reduce((sum, { fee, quantity }) => sum + fee * quantity, 0))} ${unlessZero(text('orderFee'), orderFee)}
      ${unlessZero(text('keptOfIt'), keptInTotal)} ${unlessZero(text('allowed'), -allowance)}</tbody>
    <tfoot>${row(text('total'), total)} ${paid === total ? nothing : unlessZero(text('paidInAll'), paid)}
      ${unlessZero(text('state.refunded'), -order.refunded)} ${unlessZero(text('toBeReturned'), order.refundDue)}
      ${unlessZero(text('keptOfIt'), (corrected?.kept ?? 0) - keptInTotal)} ${unlessZero(text('stillToPay'), paid > 0 ? balanceOf(order) : 0)}</tfoot></table>`;
}

/** @param {Order} order */
export function hasHadMoney(order) {
  return (PAID.includes(order.state) && Boolean(order.payment)) || depositOf(order) > 0;
}

/**
 * What to tell staff who have recorded a payment. Only the response knows, because the page may have been out of date.
 * @param {Order} after
 * @param {string} settled for when nothing is due in either direction
 * @param {boolean} [part] whether staff expect a rest
 * @returns {[words: string, tone: string]}
 */
export function paymentOutcome(after, settled, part = false) {
  const named = (/** @type {number} */ amount) => ({ order: after.order, price: pricesOf(after)(amount) });
  if (after.refundDue > 0) {
    return [moneyText('due.toReturn', named(after.refundDue)), 'warn'];
  }
  return balanceOf(after) > 0 ? [moneyText('due.stillOwed', named(balanceOf(after))), part ? 'good' : 'warn'] : [settled, 'good'];
}

/**
 * Why a typed amount cannot be a part of what is left to pay; empty if it can.
 * @param {Parameters<typeof balanceOf>[0] & Parameters<typeof pricesOf>[0]} order
 * @param {number} amount
 */
export function partError(order, amount) {
  return amount > 0 && amount <= balanceOf(order) ? '' : text('amountUpTo', { amount: pricesOf(order)(balanceOf(order)) });
}

/**
 * The venue's own payment methods by name, and any other payment by its reference.
 * @param {string} reference
 */
export function paymentName(reference) {
  const [, way] = reference.match(/^(transfer|cash|terminal)\//) ?? [];
  return way ? books(`way.${way}`) : reference.startsWith('counter/') ? text('atCounter') : reference;
}
