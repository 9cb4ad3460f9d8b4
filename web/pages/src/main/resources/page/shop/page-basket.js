// @ts-check
import { html, nothing } from 'lit';
import { loneSeat } from './lone-seats.js';
import { AREA } from './map-chart.js';
import { namesOf, sortOf } from './map-words.js';
import { renderClock } from './page-clock.js';
import { renderCodeBox } from './page-code.js';
import { renderDeclined, renderFeeOnce, renderRepriced, renderSaved, renderUnkept } from './page-notes.js';
import { renderStepper } from './page-stepper.js';
import { textsOf } from './texts.js';

/**
 * @typedef {import('./seat-page.js').SeatPage} Page
 * @typedef {import('./price-list.js').PriceList} PriceList
 */

const text = textsOf('shop');
const mapText = textsOf('map');

/** So many are soon taken away one by one. */
const FEW = 3;

/** What is chosen and not held yet; the bar has the button that holds it. @param {Page} page */
export function renderChosen(page) {
  const { shop, shop: { chart } } = page;
  return html`${shop.shut ? html`<p class="hint">${shop.shut}</p>` : renderLone(page)}
    <ul class="mine">${[...shop.selected].map(([object, count]) => renderItem(page, object, html`
      ${chart.kind[object] === AREA
        ? renderStepper(count, Math.min(shop.mostPlaces, chart.capacity(object)), (value) => shop.setQuantity(object, value), true) : nothing}
      <button class="drop" aria-label=${text('remove', { place: namesOf(chart, [object]) })} @click=${() => shop.toggle(object)}>×</button>`))}</ul>
    ${shop.selected.size > FEW
      ? html`<button class="quiet" id="clear" ?disabled=${shop.busy} @click=${() => shop.clear()}>${text('chooseNone')}</button>` : nothing}`;
}

/** Points out a seat that nobody would want, to who has a choice as good. @param {Page} page */
function renderLone({ shop }) {
  const { chart } = shop;
  const lone = loneSeat(chart, shop.selected, shop.isFree);
  return lone ? html`<div class="hint" id="lone">${text('leftAlone', { place: namesOf(chart, [lone.alone]) })}
    <button class="quiet" @click=${() => [lone.instead, lone.alone].forEach((object) => shop.toggle(object))}>
      ${text('takeInsteadOf', { place: namesOf(chart, [lone.instead]) })}</button></div>` : nothing;
}

/** What is held, with its ticket types; the bar has the total and what comes next. @param {Page} page */
export function renderHeld(page) {
  const { shop } = page;
  const { held, till, busy, prices, orderFirst } = shop;
  const sum = shop.basket.sum(held);
  return html`${renderClock(shop, mapText('heldForYou'), text('heldForYouLate'))} ${renderMoreTime(shop)}
    ${shop.declined ? renderDeclined() : nothing} ${renderRepriced(shop)}
    <ul class="mine">${[...held.keys()].map((object) => renderHeldItem(page, object))}</ul>
    ${renderFeeOnce(prices, sum)}
    ${prices && sum ? renderSaved({ saved: sum.saved, code: shop.code.taken?.code }, (amount) => prices.money(amount)) : nothing}
    ${renderCodeBox(page)}
    ${orderFirst ? html`<p class="hint">${orderFirst}</p>` : nothing}
    ${renderUnkept(shop)}
    <button class="quiet" id="release" ?disabled=${busy || till.ordering} @click=${() => shop.release()}>${text('giveAllBack')}</button>`;
}

/** In the last minute, and where the whole hold is short: more time for who needs it. @param {Page['shop']} shop */
export function renderMoreTime(shop) {
  const wanted = shop.lease.clock.late && shop.lease.extensionsLeft > 0;
  return wanted
    ? html`<div class="more"><p>${text('needMoreTime')}</p>
        <button class="other" id="extend" ?disabled=${shop.busy} @click=${() => shop.extend()}>${text('keepMySeats')}</button></div>`
    : nothing;
}

/** @param {Page} page @param {number} object */
function renderHeldItem(page, object) {
  const { shop, shop: { chart, prices } } = page;
  const category = chart.categories[chart.category[object]];
  const name = namesOf(chart, [object]);
  const types = shop.basket.typesOf(object);
  const drop = html`<button class="drop" aria-label=${text('release', { place: name })} ?disabled=${shop.busy || shop.till.ordering}
    @click=${() => shop.release(object)}>×</button>`;
  if (!prices || prices.free) {
    return renderItem(page, object, html`${types.length > 1 ? html`<em>${mapText('places', { count: types.length })}</em>` : nothing} ${drop}`);
  }
  // A basket that spans two tiers has tickets of one that is not yet on sale to others.
  const onSale = prices.typesOf(category.key);
  const offered = prices.ticketTypes.filter((type) => onSale.includes(type) || types.includes(type.key));
  const select = (/** @type {string} */ type, /** @type {number} */ at) => html`<label class="type">
    <span class="ear">${types.length > 1 ? text('typeOfTicket', { place: name, ticket: at + 1 }) : text('typeOf', { place: name })}</span>
    <select ?disabled=${shop.till.ordering} @change=${(/** @type {{target: HTMLSelectElement}} */ { target }) => shop.setType(object, at, target.value)}>
      ${offered.map(({ key, name: typeName }) => html`<option value=${key} ?selected=${key === type}>
        ${typeName} ${prices.short(prices.withFees(category.key, key) ?? 0)}</option>`)}</select></label>`;
  const price = offered.length > 1 ? html`<div class="types">${types.map(select)}</div>`
    : html`<em>${offered.length === 1 ? amount(prices, category.key, types) : text('notSoldHere')}</em>`;
  return renderItem(page, object, html`${price} ${drop}`);
}

/** @param {PriceList} prices @param {string} category @param {string[]} types */
function amount(prices, category, types) {
  const each = prices.money(prices.withFees(category, types[0]) ?? 0);
  return types.length > 1 ? `${types.length} × ${each}` : each;
}

/** @param {Page} page @param {number} object @param {unknown} acts */
function renderItem({ shop: { chart } }, object, acts) {
  const category = chart.categories[chart.category[object]];
  return html`<li><i .style=${`background:${category.color}`}></i>
    <div><b>${namesOf(chart, [object])}</b><small>${[category.label, sortOf(chart, object)].filter(Boolean).join(' · ')}</small></div>
    <div class="acts">${acts}</div></li>`;
}
