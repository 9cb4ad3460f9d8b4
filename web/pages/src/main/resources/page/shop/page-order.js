// @ts-check
import { html, nothing } from 'lit';
import { renderConfirmation } from './page-confirmation.js';
import { renderEnded, renderPayment, renderUnfinished } from './page-payment.js';
import { renderAcceptance } from './page-seller.js';
import { renderBought } from './page-ticket.js';
import { money } from './price-list.js';
import { textsOf } from './texts.js';

/** The event page's panel and main button once there is an order. */

/** @typedef {import('./seat-page.js').SeatPage} Page */

const text = textsOf('shop');
const orderText = textsOf('order');

/** @param {Page} page */
export function renderOrders(page) {
  const { shop, shop: { till: { order, open, paid } } } = page;
  const part = (/** @type {string} */ title, /** @type {unknown} */ content) => html`<section class="seats"><h2>${title}</h2>${content}</section>`;
  if (open && order?.paymentMethod) {
    return part(text('payment'), renderUnfinished(shop, order));
  }
  if (order) {
    return open ? part(text('payment'), renderPayment(shop, order, page.about?.house ?? '')) : part(text('yourOrder'), renderEnded(order));
  }
  if (shop.state === 'paid') {
    return renderConfirmation(page);
  }
  return part(paid.some(({ awaited }) => awaited) ? text('yourOrder') : text('yourTickets', { count: paid.length }), paid.map(renderBought));
}

/** @param {Page} page */
export function renderOrderStep(page) {
  const { till } = page.shop;
  if (!till.order) {
    return renderDone(page);
  }
  if (till.open && till.order.paymentMethod) {
    return html`<button class="go" id="continue-payment" ?disabled=${page.shop.busy} @click=${() => page.shop.pay()}>${text('continueWith', { method: till.order.paymentMethod.name })}</button>`;
  }
  return till.open ? renderPay(page.shop, till.order) : html`<button class="go" id="again" @click=${() => till.close()}>${text('chooseAgain')}</button>`;
}

/**
 * The button says that it costs money, whenever that is paid.
 * @param {Page['shop']} shop
 * @param {import('./order-document.js').Order} order
 */
function renderPay({ till: { ways, paying }, busy }, { total, currency, currencyDigits }) {
  return html`${renderAcceptance(ways.seller)}<button class="go" id="pay" form="payment" ?disabled=${busy || (total > 0 && !ways.offered?.length)}>${paying
    ? html`<i class="turn"></i>${total > 0 ? text('paying') : text('booking')}`
    : total === 0 ? text('book') : text(ways.card ? 'pay' : 'orderFor', { price: money(total, currency, currencyDigits) })}</button>`;
}

/** @param {Page} page */
function renderDone(page) {
  const [order] = page.shop.till.paid.slice(-1);
  return html`<a class="go order" href=${order.link}>${orderText(page.calledOff ? 'title' : order.awaited ? 'howToPay' : 'viewTickets')}</a>
    ${page.soldOut || page.shop.shut ? nothing
      : html`<button class="other" id="more" @click=${() => page.buyMore()}>${text('moreSeats')}</button>`}`;
}
