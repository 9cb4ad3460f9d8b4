// @ts-check
import { html, nothing } from 'lit';
import './language-choice.js';
import { renderChosen, renderHeld } from './page-basket.js';
import { renderChoice } from './page-choice.js';
import { listsTickets, renderNext } from './page-next.js';
import { STATES } from './purchase-states.js';
import { countdown } from './sale-clock.js';
import { textsOf } from './texts.js';

/** @typedef {import('./seat-page.js').SeatPage} Page */

const text = textsOf('shop');
const commonText = textsOf('common');

/** The panel beside the map: what the state of the purchase shows, and the bar with the next step. @param {Page} page */
export function renderAside(page) {
  const { listing, known, shop: { state, sells, desk } } = page;
  const { shows } = STATES[state];
  const looking = state === 'looking';
  // The list stays where it is while somebody chooses from it.
  const below = listing && state === 'choosing';
  const figures = page.rivals > 0 && known ? page.needRest()?.renderFigures(page) : nothing;
  const types = known && !page.calledOff && listsTickets(page);
  const own = types ? page.needRest()?.renderTicketTypes(page) : known ? renderOwn(page, shows) : nothing;
  return html`<aside data-state=${state} data-shows=${shows.join(' ')} class=${listing ? 'listing' : ''} aria-label=${page.admission ? text('tickets') : text('seatsAndBasket')}>
    <div class="sheet">
      ${page.rivals > 0 ? renderContest(page) : nothing} ${looking ? figures : nothing}
      ${known && (looking || state === 'choosing') ? renderTimeInside(page.shop.inside) : nothing}
      ${below ? nothing : own}
      ${known && !page.calledOff && !page.admission && shows.includes('prices') ? renderChoice(page) : nothing}
      ${below ? own : nothing} ${looking ? nothing : figures}
      ${sells && !desk.key.startsWith('pk_test_') ? nothing
        : html`<p class="note ${sells ? 'test' : ''}">${sells ? text('testMode') : text('youAreWatching')}</p>`}
      ${page.mails && known && looking ? html`<p class="find"><a href="/orders">${commonText('findOrder')}</a></p>` : nothing}
      ${shows.includes('payment') ? nothing : html`<legal-links .seller=${page.about?.seller}></legal-links>`}
      ${known && mayReload(page) ? html`<language-choice></language-choice>` : nothing}
    </div>
    ${renderNext(page)}</aside>`;
}

/** Seats that are held have a clock of their own. @param {import('./time-inside.js').TimeInside} inside */
function renderTimeInside({ remainingMillis, stoppedMillis, over }) {
  if (remainingMillis === null) {
    return over ? html`<p class="inside">${text('insideOver')}</p>` : nothing;
  }
  return html`<p class="inside" role="timer"><b id="inside">${countdown(remainingMillis)}</b> ${stoppedMillis === null ? text('inside') : text('insideStopped')}</p>`;
}

/** Another language loads the page anew: that must not disturb a purchase, nor lose one where the browser keeps nothing. @param {Page} page */
function mayReload({ shop: { state, lasts, till } }) {
  return state === 'looking' && (lasts || till.paid.length === 0);
}

/**
 * What is the visitor's own.
 * @param {Page} page
 * @param {import('./purchase-states.js').Part[]} shows
 */
function renderOwn(page, shows) {
  const { held, selected, till: { order, paid }, lasts } = page.shop;
  const part = (/** @type {string} */ title, /** @type {unknown} */ content) => html`<section class="seats"><h2>${title}</h2>${content}</section>`;
  const rest = order || paid.length > 0 ? page.needRest() : null;
  const bought = rest ? paid.map(rest.renderBought) : nothing;
  if (order) {
    return shows.includes('payment') ? part(text('payment'), rest?.renderPayment(page.shop, order, page.about?.house ?? '')) : part(text('yourOrder'), rest?.renderEnded(order));
  }
  if (shows.includes('basket')) {
    return part(text('yourSeats'), html`
      ${selected.size > 0 ? renderChosen(page) : nothing}
      ${held.size > 0 ? renderHeld(page) : nothing}
      ${bought}`);
  }
  const tickets = text('yourTickets', { count: paid.length });
  if (shows.includes('tickets')) {
    return part(paid.some(({ awaited }) => awaited) ? text('yourOrder') : tickets, paid.toReversed().map((each) => rest?.renderTicket(each, lasts)));
  }
  return paid.length > 0 ? part(tickets, bought) : nothing;
}

/** A demonstration is a contest until it is won. @param {Page} page */
function renderContest(page) {
  const told = { count: page.rivals };
  return html`<h2 class="contest">${page.shop.till.paid.length > 0 ? text('youWon', told) : text('winTwoSeats', told)}</h2>`;
}
