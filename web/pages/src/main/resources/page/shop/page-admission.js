// @ts-check
import { css, html, nothing } from 'lit';
import { countOf } from './basket.js';
import { buyChosen } from './direct-checkout.js';
import { timeAt } from './formats.js';
import { namesOf } from './map-words.js';
import { renderClock } from './page-clock.js';
import { renderCodeBox } from './page-code.js';
import { renderFeesIncluded } from './page-fees.js';
import { renderMoreTime } from './page-held.js';
import { renderDeclined, renderFeeOnce, renderRepriced } from './page-notes.js';
import { renderJoinCategories } from './page-waiting-list.js';
import { renderDetails } from './show-details.js';
import { textsOf } from './texts.js';

/** The page of a general admission event: a poster, a description, and ticket types with quantities. */

/**
 * @typedef {import('./seat-page.js').SeatPage} Page
 * @typedef {import('./price-list.js').TicketType} TicketType
 */

const text = textsOf('shop');
const mapText = textsOf('map');

/** A tier with more tickets left does not say how many. */
const FEW_LEFT = 20;

/** The most tickets in one order. */
const MOST_TICKETS = 100;

/** The map stays laid out but unseen: it follows the live feed. */
export const admissionStyle = css`
  :host([admission]) { display: grid; grid-template: auto 1fr / minmax(0, 1fr) 400px; gap: 0 40px; box-sizing: border-box; max-width: 1080px; height: auto; min-height: 100dvh; margin: 0 auto; padding: 36px 28px; }
  :host([admission]) .house { height: auto; }
  :host([admission]) .house seatkeeper-map { position: fixed; inset: 0 auto auto 0; width: 200px; height: 200px; visibility: hidden; }
  :host([admission]) :is(header, .banner, .doors, .wait) { position: static; transform: none; pointer-events: auto; }
  :host([admission]) header::before { content: none; }
  :host([admission]) h1 { font-size: 34px; overflow-wrap: anywhere; }
  :host([admission]) show-about { font-size: 15px; }
  :host([admission]) .banner p, :host([admission]) .doors { width: 100%; max-width: none; margin-top: 14px; box-shadow: 0 0 0 1px var(--line); }
  :host([admission]) .house .told { position: fixed; z-index: 3; inset: 12px 12px auto; margin: 0 auto; transform: none; }
  :host([admission]) aside { position: sticky; inset: 24px auto auto; grid-area: 1 / 2 / 3; align-self: start; height: auto; min-height: 0; max-height: calc(100dvh - 48px); border-radius: 16px; box-shadow: 0 0 0 1px var(--line); }
  :host([admission]) .note.test { border-radius: 16px 16px 0 0; }
  .house .header-image { margin-bottom: 14px; }
  .poster { display: block; max-width: 100%; max-height: 62dvh; margin-top: 18px; border-radius: 14px; }
  .description { margin-top: 20px; padding: 0; font-size: 16px; line-height: 1.55; overflow-wrap: anywhere; }
  .description p { margin: 0 0 12px; white-space: pre-line; }
  .description h2 { font-size: 17px; letter-spacing: 0; text-transform: none; color: var(--text); }
  .description dl { display: grid; grid-template-columns: auto minmax(0, 1fr); gap: 6px 16px; margin: 0 0 16px; }
  .description dt { color: var(--muted); }
  .description dd { margin: 0; }
  .description a { color: var(--accent); }
  .tiers { display: grid; margin: 0 0 8px; padding: 0; list-style: none; }
  .tiers li { display: flex; gap: 12px; align-items: center; justify-content: space-between; min-height: 64px; padding: 6px 0; }
  .tiers li + li { border-top: 1px solid var(--line); }
  .tiers b { display: block; font-size: 16px; font-weight: 620; overflow-wrap: anywhere; }
  .tiers span { font-variant-numeric: tabular-nums; }
  .tiers :is(small, .off) { color: var(--muted); }
  .tiers small { font-size: 13px; }
  .tiers .stepper { flex: none; }
  .tiers li > small { text-align: right; }
  .admission h3 { margin: 8px 0 0; font-size: 14px; color: var(--muted); }
  @media screen and (max-width: 860px) {
    :host([admission]) { display: block; padding: 16px 16px 88px; }
    :host([admission]) h1 { font-size: 25px; }
    :host([admission]) aside { position: static; max-height: none; margin-top: 14px; }
    :host([admission]) .onward { position: fixed; z-index: 2; inset: auto 0 0; background: var(--panel); }
    :host([admission]) .sheet { overflow: visible; }
    :host([admission]) [data-state='choosing'] h2 { display: block; }
    :host([admission]) .house:not([data-shows~='prices']) :is(.poster, .header-image), aside:not([data-shows~='prices']) + .description { display: none; }
    .poster { max-height: 34dvh; margin: 12px auto 0; }
    .header-image ~ .poster { max-height: 24dvh; }
  }
`;

/** @param {Page} page */
export function renderPoster({ about }) {
  return about?.show.picture ? html`<img class="poster" src="/v1/pictures/${about.show.picture}" alt="">` : nothing;
}

/** @param {Page} page */
export function renderDescription({ about, event }) {
  return about ? html`<section class="description" aria-label=${text('aboutShow')}>${renderDetails(about.show, event)}</section>` : nothing;
}

/** @param {Page} page */
export function renderTicketTypes(page) {
  const { shop, shop: { chart, prices, held } } = page;
  const areas = chart.labels.map((_, object) => object).filter((object) => chart.capacity(object) > 0);
  return html`<section class="admission"><h2>${text('tickets')}</h2>
    ${held.size > 0 ? html`${renderClock(shop, mapText('heldForYou'), text('heldForYouLate'))} ${renderMoreTime(shop)}` : nothing}
    ${shop.declined ? renderDeclined() : nothing} ${renderRepriced(shop)}
    ${prices && areas.map((area) => html`${areas.length > 1 ? html`<h3>${namesOf(chart, [area])}</h3>` : nothing}
      <ul class="tiers">${typesIn(page, area).map((type) => renderType(page, area, type))}</ul>`)}
    ${renderJoinCategories(page)}
    ${renderFeeOnce(prices, shop.basket.sum(held.size > 0 ? held : shop.selected))}
    ${renderFeesIncluded(prices)} ${renderCodeBox(page)}</section>`;
}

/**
 * @param {Page} page
 * @param {number} area
 * @returns {TicketType[]}
 */
function typesIn({ shop: { prices, basket } }, area) {
  return !prices || prices.free ? [{ key: '', name: text('freeEntry') }]
    : prices.ticketTypes.filter(({ key }) => prices.amount(basket.categoryOf(area), key) !== undefined);
}

/**
 * The types of the tickets that are chosen or held in an area.
 * @param {Page['shop']} shop
 * @param {number} area
 */
function ticketsIn({ basket, held, selected }, area) {
  return basket.typesOf(area, held.get(area) ?? selected.get(area) ?? 0);
}

/**
 * @param {Page} page
 * @param {number} area
 * @param {TicketType} type
 */
function renderType(page, area, type) {
  const { shop, shop: { prices } } = page;
  const count = ticketsIn(shop, area).filter((key) => key === type.key).length;
  const price = prices && !prices.free ? prices.money(prices.withFees(shop.basket.categoryOf(area), type.key) ?? 0) : '';
  const closed = count > 0 ? '' : whyClosed(page, area, type);
  return html`<li data-type=${type.key}><div class=${closed ? 'off' : ''}><b>${type.name}</b><span>${price}</span> <small>${closed ? '' : limitOf(page, type)}</small></div>
    ${closed ? html`<small>${closed}</small>` : renderQuantity(page, area, type, count)}</li>`;
}

/**
 * Why a ticket type cannot be chosen; empty when it can.
 * @param {Page} page
 * @param {number} area
 * @param {TicketType} type
 */
function whyClosed(page, area, { key, tier }) {
  const status = page.shop.prices?.statusOf(key) ?? 'on-sale';
  if (status === 'ended') {
    return text('tierEnded');
  }
  if (status === 'sold-out' || (roomIn(page, area) === 0 && !page.shop.shut)) {
    return text('tierSoldOut');
  }
  const starts = tier?.from && Date.parse(tier.from) > Date.now() ? text('tierFrom', { time: timeOf(page, tier.from) }) : text('tierNext');
  return status === 'upcoming' ? starts : '';
}

/**
 * @param {Page} page
 * @param {TicketType} type
 */
function limitOf(page, { key, tier }) {
  const remaining = page.shop.prices?.availability.get(key)?.remaining ?? Infinity;
  if (remaining <= FEW_LEFT) {
    return mapText('left', { count: remaining });
  }
  return tier?.until ? text('tierUntil', { time: timeOf(page, tier.until) }) : '';
}

/**
 * @param {Page} page
 * @param {string} at
 */
function timeOf({ about }, at) {
  return timeAt(at, about?.show.timeZone || 'UTC', { day: 'numeric', month: 'short', hour: 'numeric', minute: '2-digit' });
}

/**
 * The places that this buyer could have in an area, at most.
 * @param {Page} page
 * @param {number} area
 */
function roomIn({ counts, shop: { chart, held } }, area) {
  return Math.min(counts[chart.category[area]].free, chart.capacity(area)) + (held.get(area) ?? 0);
}

/**
 * @param {Page} page
 * @param {number} area
 * @param {TicketType} type
 * @param {number} count
 */
function renderQuantity(page, area, { key, name }, count) {
  const { shop, shop: { prices, held, selected } } = page;
  const tickets = ticketsIn(shop, area);
  const locked = !shop.sells || shop.busy || shop.shut !== '';
  const full = countOf(held) + countOf(selected) >= Math.min(shop.mostPlaces, MOST_TICKETS) || tickets.length >= roomIn(page, area)
    || (key !== '' && prices?.tierFor(key, tickets) === '');
  return html`<div class="stepper" role="group" aria-label=${name}>
    <button class="fewer" aria-label=${text('fewer')} ?disabled=${locked || count === 0}
      @click=${() => choose(shop, area, tickets.filter((_, at) => at !== tickets.lastIndexOf(key)))}>−</button>
    <output>${count}</output>
    <button class="add" aria-label=${text('more')} ?disabled=${locked || full} @click=${() => choose(shop, area, [...tickets, key])}>+</button></div>`;
}

/**
 * Changes the choice. Whatever is held is released first, and stays chosen.
 * @param {Page['shop']} shop
 * @param {number} area
 * @param {string[]} tickets
 */
async function choose(shop, area, tickets) {
  const wanted = new Map([...shop.held.keys()].map((other) => [other, ticketsIn(shop, other)])).set(area, tickets);
  if (shop.held.size > 0) {
    await shop.release();
  }
  for (const [object, types] of shop.held.size > 0 ? [] : wanted) {
    shop.basket.types.set(object, types);
    shop.selected[types.length > 0 ? 'set' : 'delete'](object, types.length);
  }
  shop.priceWatch.notice = '';
  shop.refuseOffer();
}

/** The one button, with the total. @param {Page} page */
export function renderGetTickets({ shop }) {
  const places = shop.held.size > 0 ? shop.held : shop.selected;
  const price = places.size > 0 ? shop.basket.price(places) : '';
  return html`<button class="go" id="get-tickets" ?disabled=${shop.busy || places.size === 0 || (shop.selected.size > 0 && shop.shut !== '')}
    @click=${() => (shop.selected.size > 0 ? buyChosen(shop) : shop.checkOut())}>${text('getTickets')}${price && ` · ${price}`}</button>`;
}
