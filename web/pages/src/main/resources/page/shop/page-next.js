// @ts-check
import { html, nothing } from 'lit';
import { countOf } from './basket.js';
import { namesOf } from './map-words.js';
import { renderStepper } from './page-stepper.js';
import { textsOf } from './texts.js';

/** @typedef {import('./seat-page.js').SeatPage} Page */

const text = textsOf('shop');
const mapText = textsOf('map');

const MOST_SEATS = 10;

/** The steps before there is an order. @type {Partial<Record<import('./purchase-states.js').State, (page: Page) => unknown>>} */
const NEXT_STEPS = { looking: renderBest, choosing: renderHold, holding: renderCheckOut };

/** The bar that is always in view: what it is about, what that costs, and the one next step. @param {Page} page */
export function renderNext(page) {
  const { sells, state } = page.shop;
  return (sells || offersWaitingList(page)) && page.known && !(page.calledOff && state === 'looking')
    ? html`<div class="onward" role="group" aria-label=${text('nextStep')}>${stepOf(page)?.(page)}</div>`
    : nothing;
}

/** @param {Page} page */
function stepOf(page) {
  if (offersWaitingList(page)) {
    return page.needRest()?.renderJoin;
  }
  return listsTickets(page) ? page.needRest()?.renderGetTickets : NEXT_STEPS[page.shop.state] ?? page.needRest()?.renderOrderStep;
}

/** Whether joining the waiting list is all that this visitor can do. @param {Page} page */
export function offersWaitingList(page) {
  return page.soldOut && page.shop.state === 'looking' && hasWaitingList(page);
}

/** @param {Page} page */
export function hasWaitingList({ about, shop: { sale, closed } }) {
  return about?.waitingList && !sale.early && !closed && sale.state !== 'closed';
}

/** Whether the ticket list stands in for the map and the basket. @param {Page} page */
export function listsTickets(page) {
  return page.admission && page.shop.state in NEXT_STEPS;
}

/** @param {Page} page */
function renderBest(page) {
  const { shop: { busy, shut, chart, prices, mostPlaces }, search } = page;
  const { places } = search;
  const left = new Set(chart.categories.filter((_, index) => page.counts[index].free > 0).map(({ key }) => key));
  const category = search.order.find((key) => left.has(key));
  const join = category === undefined && page.about?.waitingList && page.needRest()?.renderJoinCategories(page, true);
  if (join) {
    return join;
  }
  const off = busy || shut !== '' || category === undefined;
  const price = off ? '' : bestPrice(prices, category, places);
  return html`${renderStepper(places, Math.min(MOST_SEATS, mostPlaces), (value) => search.want(value), false)}
    <button class="go" id="best" ?disabled=${off} @click=${() => page.best()}>${text('best', { count: places })}${price && ` · ${price}`}</button>`;
}

/**
 * What the best places of a category cost with their fees; empty where all is free.
 * @param {Page['shop']['prices']} prices
 * @param {string} category
 * @param {number} quantity
 */
function bestPrice(prices, category, quantity) {
  const tickets = (/** @type {import('./price-list.js').PriceList} */ list) => list.inTiers(new Array(quantity).fill(list.firstTypeOf(category)))
    .map((ticketType) => ({ category, ticketType, quantity: 1 }));
  return prices && !prices.free ? prices.short(prices.sum(tickets(prices)).total) : '';
}

/** @param {Page} page */
function renderHold({ shop }) {
  const { selected, basket, chart, busy, shut } = shop;
  return html`<p><b>${[placesIn(selected), basket.price(selected)].filter(Boolean).join(' · ')}</b>
      <small>${namesOf(chart, selected.keys())}</small></p>
    <button class="go" id="hold" ?disabled=${busy || shut !== ''} @click=${() => shop.hold()}>${text('hold')}</button>`;
}

/** @param {Page} page */
function renderCheckOut({ shop }) {
  const { held, basket, busy } = shop;
  const price = basket.price(held);
  const fees = (basket.sum(held)?.fees ?? 0) > 0;
  return price
    ? html`<p><b id="total">${price}</b><small>${fees ? text('placesWithFees', { count: countOf(held) }) : placesIn(held)}</small></p>
        <button class="go" id="checkout" ?disabled=${busy} @click=${() => shop.checkOut()}>${text('checkOut')}</button>`
    : html`<button class="go" id="book" ?disabled=${busy}
        @click=${() => book(shop)}>${text('bookPlaces', { count: countOf(held) })}</button>`;
}

/** Books free places at once, unless the buyer has to say a mail address first. @param {Page['shop']} shop */
async function book(shop) {
  const { ways } = shop.till;
  if (!ways.offered) {
    await ways.learn(shop.desk);
  }
  return ways.hasForm ? shop.checkOut() : shop.pay();
}

/** @param {import('./basket.js').Places} objects */
function placesIn(objects) {
  return mapText('places', { count: countOf(objects) });
}
