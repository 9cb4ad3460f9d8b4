// @ts-check
import { html, nothing } from 'lit';
import { renderChosen } from './page-basket.js';
import { renderChoice } from './page-choice.js';
import { listsTickets, offersWaitingList, renderNext } from './page-next.js';
import { rest } from './page-parts.js';
import { STATES } from './purchase-states.js';
import { countdown } from './sale-clock.js';
import { textsOf } from './texts.js';
import { renderHeaderImage } from './venue-look.js';

/** @typedef {import('./seat-page.js').SeatPage} Page */

const text = textsOf('shop');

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
      ${desk.key.startsWith('pk_test_') ? html`<p class="note test">${text('testMode')}</p>` : nothing}
      ${known && !page.admission && shows.includes('prices') ? renderHeaderImage() : nothing}
      ${offersWaitingList(page) ? page.needRest()?.renderWaitingList() : nothing}
      ${page.rivals > 0 ? page.needRest()?.renderContest(page) : nothing} ${looking ? figures : nothing}
      ${known && (looking || state === 'choosing') ? renderTimeInside(page.shop.inside) : nothing}
      ${below ? nothing : own}
      ${known && !page.calledOff && !page.admission && shows.includes('prices') ? renderChoice(page) : nothing}
      ${below ? own : nothing} ${looking ? nothing : figures}
      ${sells || page.paymentDown ? nothing : html`<p class="note">${text('youAreWatching')}</p>`}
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

/**
 * What is the visitor's own.
 * @param {Page} page
 * @param {import('./purchase-states.js').Part[]} shows
 */
function renderOwn(page, shows) {
  const { held, selected, till: { order, paid } } = page.shop;
  const parts = order || paid.length > 0 ? page.needRest() : null;
  return shows.includes('basket') ? html`<section class="seats"><h2>${text('yourSeats')}</h2>
    ${selected.size > 0 ? renderChosen(page) : nothing}
    ${held.size > 0 ? rest.parts?.renderHeld(page) : nothing}
    ${parts && paid.map(parts.renderBought)}</section>` : parts?.renderOrders(page);
}
