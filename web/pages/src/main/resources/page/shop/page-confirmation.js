// @ts-check
import { css, html, nothing } from 'lit';
import { renderMailNotice } from './mail-notice.js';
import { kindOf, renderBought, renderPlaces } from './page-ticket.js';
import { money } from './price-list.js';
import { addressOf, renderCalendarLink } from './show-details.js';
import { summaryOf } from './show-summary.js';
import { textsOf } from './texts.js';
import { renderQrCode } from './ticket-qr.js';
import { hideBroken } from './venue-look.js';

/**
 * @typedef {import('./order-document.js').Order} Order
 * @typedef {import('./seat-page.js').SeatPage} Page
 * @typedef {import('./ticket-card.js').Ticket} Ticket
 */

const text = textsOf('order');
const shopText = textsOf('shop');

/** The order's page has the tickets too, so a busy node is not asked for long. */
const TRIES = 3;

/** Null while they are loading. An order that is looked up again is a new key. @type {WeakMap<Order, Ticket[] | null>} */
const loaded = new WeakMap();

export const confirmationStyle = css`
  .confirmation { overflow-wrap: anywhere; }
  .confirmation h2 { margin: 0; font-size: 28px; line-height: 1.2; font-weight: 720; letter-spacing: -.025em; text-transform: none; color: var(--text); }
  .confirmation p { margin: 4px 0 0; color: var(--muted); font-size: 14px; }
  .confirmation > .other { display: grid; place-items: center; margin-bottom: 12px; text-decoration: none; }
  .ticket { margin: 12px 0; padding: 14px 16px; border-radius: 16px; background: var(--raised); box-shadow: 0 0 0 1px var(--line); }
  .ticket .event { display: flex; gap: 14px; align-items: center; margin-bottom: 12px; padding-bottom: 12px; border-bottom: 1px dashed var(--line-strong); }
  .ticket img { flex: none; max-width: 96px; max-height: 96px; border-radius: 8px; }
  .ticket h3 { margin: 0; font-size: 18px; line-height: 1.2; font-weight: 680; }
  .ticket .when { color: var(--text); }
  .ticket .places b { font-size: 20px; }
  .ticket figure { min-height: 204px; margin: 12px 0; color: var(--muted); font-size: 13px; text-align: center; }
  .ticket svg { display: block; width: 180px; margin: 0 auto 5px; border-radius: 8px; }
  .ticket .done { color: var(--good); }
  .ticket .due { color: var(--warn); }
  :host([admission][confirmed]) { display: block; max-width: 496px; }
  :host([admission][confirmed]) aside { position: static; max-height: none; margin-top: 8px; }
  :host([admission][confirmed]) :is(.poster, show-about, .banner, .description, .told.good, .header-image) { display: none; }
  :host([admission][confirmed]) h1 { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); }
  @media screen and (min-width: 861px) {
    :host([admission][confirmed]) .onward { position: sticky; bottom: 0; border-radius: 0 0 16px 16px; background: var(--panel); }
  }
  @media screen and (max-width: 860px) {
    :host([confirmed]:not([admission])) aside { height: 100%; max-height: none; border-radius: 0; }
    :host([confirmed]) .told.warn { z-index: 3; }
  }
`;

/** The end of a purchase: the latest order with its first ticket, and links to earlier ones. @param {Page} page */
export function renderConfirmation(page) {
  const { about, calledOff, shop: { lasts, till } } = page;
  const [order, ...earlier] = till.paid.toReversed();
  const show = about?.show ?? {};
  const going = !order.awaited && !calledOff;
  return html`<section class="confirmation">
    <h2>${calledOff ? shopText('calledOff') : text(going ? 'going' : 'reserved')}</h2>
    ${order.awaited && !calledOff ? html`<p>${text('toBePaidMeans')}</p>` : nothing}
    ${calledOff ? nothing : renderMailNotice(page, order)}
    ${lasts ? nothing : html`<p class="unkept">${text('saveTheLink')}</p>`}
    <article class="ticket" aria-label=${text(going ? 'ticketsOf' : 'order', { order: order.order })}>
      ${renderEvent(order, show)} ${renderPlaces(order)}
      <p>${[...new Set(order.lines.map(kindOf))].join('; ')}</p>
      ${going ? renderFirstTicket(ticketsOf(page, order)) : nothing}
      ${calledOff ? nothing : renderStatus(order)}</article>
    ${going && show.startsAt ? renderCalendarLink(page.event, 'other') : nothing}
    ${earlier.map(renderBought)}</section>`;
}

/**
 * @param {Order} order
 * @param {import('./show-details.js').Show} show
 */
function renderEvent({ eventName }, { picture, startsAt, endsAt, timeZone, place }) {
  return html`<div class="event">${picture ? html`<img src="/v1/pictures/${picture}" alt="" @error=${hideBroken}>` : nothing}
    <div><h3>${eventName}</h3>
      ${startsAt ? html`<p class="when">${summaryOf({ startsAt, endsAt, timeZone })}</p>` : nothing}
      ${place ? html`<p>${addressOf(place)}</p>` : nothing}</div></div>`;
}

/** @param {Order} order */
function renderStatus({ order, awaited, total, currency, currencyDigits }) {
  const amount = total > 0 ? ` · ${text(awaited ? 'toPay' : 'paid', { price: money(awaited?.amount ?? total, currency, currencyDigits) })}` : '';
  return html`<p><b class=${awaited ? 'due' : 'done'}>${text(awaited ? 'toBePaid' : 'booked')}</b>${amount}<br>
    ${text('orderNumber')} <span id="reference">${order}</span></p>`;
}

/**
 * @param {Page} page
 * @param {Order} order
 */
function ticketsOf(page, order) {
  if (!loaded.has(order)) {
    loaded.set(order, null);
    page.shop.desk.readOrder(order, '/tickets', TRIES).then((found) => {
      loaded.set(order, found?.tickets ?? []);
      page.requestUpdate();
    });
  }
  return loaded.get(order);
}

/** Its space is kept while it loads, so that nothing moves under a finger. @param {Ticket[] | null | undefined} tickets */
function renderFirstTicket(tickets) {
  if (!tickets) {
    return html`<figure></figure>`;
  }
  const [first] = tickets;
  return first?.picture ? html`<figure>${renderQrCode(first, shopText('yourTickets', { count: 1 }))}
    <figcaption>${tickets.length > 1 ? `${text('firstTicket', { total: tickets.length })} · ` : ''}${first.number}</figcaption></figure>` : nothing;
}
