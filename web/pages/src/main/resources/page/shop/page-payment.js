// @ts-check
import { html, nothing } from 'lit';
import { timeAt } from './formats.js';
import { noteAddress } from './mail-notice.js';
import { lineParts, placeName } from './map-words.js';
import { pathOf } from './order-document.js';
import './order-taxes.js';
import { stateWords } from './order-words.js';
import { readBuyer, renderBuyer } from './page-buyer.js';
import { renderClock } from './page-clock.js';
import { renderDeclined, renderRepriced, renderSaved, renderUnkept } from './page-notes.js';
import { renderPayLine } from './page-pay-line.js';
import { renderQuestions } from './page-questions.js';
import { renderSeller } from './page-seller.js';
import { kindOf } from './page-ticket.js';
import { renderWays } from './page-ways.js';
import { displayedPrice, money } from './price-list.js';
import { textsOf } from './texts.js';

/**
 * @typedef {import('./order-document.js').Line} Line
 * @typedef {import('./order-document.js').Order} Order
 * @typedef {import('./shop.js').Shop} Shop
 */

const text = textsOf('shop');
const mapText = textsOf('map');
const orderText = textsOf('order');

/** The cards of the test provider, as its documentation has them. @type {[string, () => string][]} */
const TEST_CARDS = [
  ['4242 4242 4242 4242', () => text('cardAccepted')],
  ['4000 0000 0000 0002', () => text('cardDeclined')],
  ['4000 0000 0000 0077', () => text('cardSlow')],
  ['4000 0000 0000 0085', () => text('cardTwice')],
  ['4000 0000 0000 0093', () => text('cardLate')],
];

/**
 * An order that is to be paid; the bar has the button.
 * @param {Shop} shop
 * @param {Order} order
 * @param {string} organiser the name in the organiser's profile
 */
export function renderPayment(shop, order, organiser) {
  const { till, busy } = shop;
  const pay = (/** @type {SubmitEvent} */ event) => {
    event.preventDefault();
    const { elements } = /** @type {HTMLFormElement} */ (event.target);
    const card = /** @type {HTMLInputElement | null} */ (elements.namedItem('card'))?.value.replaceAll(' ', '');
    const buyer = readBuyer(shop, elements);
    if (buyer) {
      noteAddress(shop, order.order, buyer.mail);
    }
    shop.pay(card, buyer);
  };
  const inLine = till.paying && order.paymentLine;
  return html`${inLine ? nothing : renderClock(shop, text('toPay'), text('toPayLate'))}
    ${till.ways.card ? renderPayLine(order) : nothing} ${renderRepriced(shop)}
    <form class="pay" id="payment" @submit=${pay}>
      ${renderBuyer(shop, busy)} ${renderQuestions(shop, busy, organiser)}
      ${order.total === 0 ? nothing : renderWays(shop)}
      ${order.total === 0 || !till.ways.card || !till.ways.offered?.length ? nothing : till.cards ? html`<slot name="card"></slot>${renderKeptUntil(shop)}` : renderCard(busy)}
      ${renderState(shop)} ${renderUnkept(shop)}
    </form>
    ${renderLines(order)}
    ${renderSeller(till.ways.seller)}
    <button class="quiet" id="giveup" ?disabled=${busy} @click=${() => shop.giveUp()}>${text('giveUpOrder')}</button>`;
}

/** The countdown is out of sight at a bank's or wallet's site. @param {Shop} shop */
function renderKeptUntil({ till: { ways }, remainingMillis }) {
  const time = timeAt(new Date(Date.now() + remainingMillis).toISOString(), undefined, { timeStyle: 'short' });
  return ways.chosen.methods ? html`<p class="hint" id="kept-until">${text('keptWhileAway', { time })}</p>` : nothing;
}

/**
 * An order whose buyer has left a payment unfinished at a bank's or wallet's site.
 * @param {Shop} shop
 * @param {Order} order
 */
export function renderUnfinished(shop, order) {
  const { desk, till } = shop;
  const [title, means] = stateWords(order.state, order.paymentMethod);
  const payAnotherWay = async () => {
    await shop.step('pay', async () => till.take(await desk.ask('POST', `${desk.base}${pathOf(order)}/payment/cancellation`, { key: order.key })));
    if (till.open) {
      shop.say(text('cannotCancelPayment'), 'warn');
    }
    await shop.checkOut();
  };
  return html`${renderClock(shop, text('toPay'), text('toPayLate'))}
    <div class="ended" id="unfinished" role="status"><b>${title}</b><p>${means}</p></div>
    ${renderLines(order)}
    <button class="other" id="another-way" ?disabled=${shop.busy} @click=${payAnotherWay}>${text('payAnotherWay')}</button>`;
}

/** A field for the test provider's cards. @param {boolean} busy */
export function renderCard(busy) {
  return html`<label for="card">${text('cardNumber')}</label>
    <input id="card" name="card" required inputmode="numeric" autocomplete="off" pattern="[0-9 ]{12,23}"
      value="4242 4242 4242 4242" aria-describedby="cards" ?disabled=${busy}>
    <details id="cards"><summary>${text('testCards')}</summary><ul>${TEST_CARDS.map(([card, does]) =>
      html`<li><code>${card}</code> ${does()}</li>`)}</ul></details>`;
}

/** How the payment stands, for as long as that is so. @param {Shop} shop */
function renderState({ state, declined, till: { paying, endsSoon } }) {
  if (paying) {
    return html`<p class="hint" role="status">${text('untilTheAnswer')}</p>`;
  }
  if (state === 'waiting') {
    return html`<p class="hint" role="status">${text('mayBeOnItsWay')}</p>`;
  }
  if (endsSoon) {
    return html`<p class="hint" id="ends-soon" role="status">${mapText('endsSoon')}</p>`;
  }
  return declined ? renderDeclined() : nothing;
}

/** What an order is of, and what it costs. @param {Order} order */
export function renderLines(order) {
  const say = (/** @type {number} */ amount) => money(amount, order.currency, order.currencyDigits);
  const priceOf = (/** @type {Line} */ { price, fee }) => displayedPrice(price, fee, order.orderFee);
  const sumOf = (/** @type {(line: Line) => number} */ each) => order.lines.reduce((sum, line) => sum + each(line) * line.quantity, 0);
  const fees = sumOf(({ fee }) => fee) + order.orderFee;
  const charged = sumOf(({ price }) => price) + fees;
  // Positive if an order has kept its fee, but none of its paid tickets.
  const feeDifference = charged - sumOf(priceOf);
  const changed = order.total - charged;
  const row = (/** @type {string} */ name, /** @type {number} */ amount) => (amount === 0 ? nothing : html`<dt>${name}</dt><dd>${say(amount)}</dd>`);
  return html`<ul class="lines">${order.lines.map((line) => html`<li>
      <span><b>${placeName(lineParts(line))}</b>${line.quantity > 1 && !order.currency ? ` × ${line.quantity}` : ''}
        <small>${[kindOf(line), line.quantity > 1 && order.currency && `${line.quantity} × ${say(priceOf(line))}`].filter(Boolean).join(' · ')}</small></span>
      <em>${order.currency ? say(priceOf(line) * line.quantity) : ''}</em></li>`)}</ul>
    ${order.currency ? html`<dl class="sum">
      ${row(orderText(feeDifference > 0 ? 'bookingFee' : 'feeOnce'), feeDifference)}
      ${row(orderText(changed > 0 ? 'keptFee' : 'allowance'), changed)}
      <dt><b>${orderText('total')}</b></dt><dd><b>${say(order.total)}</b></dd>
      ${feeDifference > 0 ? nothing : row(orderText('included', { name: orderText('bookingFee') }), fees)}</dl>
      <order-taxes .order=${order}></order-taxes>` : nothing}
    ${renderSaved(order, say)}`;
}

/** An order that has ended unpaid. @param {Order} order */
export function renderEnded(order) {
  const [title, means] = stateWords(order.state, order.paymentMethod);
  return html`<div class="ended" role="status"><b>${title}</b><p>${means}</p>
    <p><a href=${order.link}>${orderText('order', { order: order.order })}</a></p></div>`;
}
