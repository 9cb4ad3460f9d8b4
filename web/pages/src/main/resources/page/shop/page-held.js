// @ts-check
import { css, html, nothing } from 'lit';
import { namesOf } from './map-words.js';
import { renderItem } from './page-basket.js';
import { renderClock } from './page-clock.js';
import { renderCodeBox } from './page-code.js';
import { renderDeclined, renderFeeOnce, renderRepriced, renderSaved, renderUnkept } from './page-notes.js';
import { textsOf } from './texts.js';

/**
 * @typedef {import('./seat-page.js').SeatPage} Page
 * @typedef {import('./price-list.js').PriceList} PriceList
 */

const text = textsOf('shop');
const mapText = textsOf('map');

/** The payment and the list of ticket types use these too. */
export const heldStyle = css`
  .clock { display: flex; align-items: center; gap: 13px; margin-bottom: 14px; }
  .clock svg { width: 42px; height: 42px; transform: rotate(-90deg); flex: none; }
  .clock circle { fill: none; stroke-width: 4; stroke: var(--raised); }
  .clock circle + circle { stroke: var(--accent); stroke-linecap: round; }
  .clock.late circle + circle { stroke: var(--warn); }
  .clock b { display: block; font-size: 21px; line-height: 1.1; font-weight: 680; font-variant-numeric: tabular-nums; }
  .clock small { color: var(--muted); font-size: 12.5px; }
  .mine em { font-style: normal; font-size: 13.5px; font-variant-numeric: tabular-nums; }
  .type { position: relative; display: block; }
  .types { display: grid; gap: 5px; }
  .types select { padding: 0 5px; }
  .sum { display: grid; grid-template-columns: 1fr auto; gap: 4px 12px; margin: 0 0 14px; font-size: 13.5px; color: var(--muted);
    font-variant-numeric: tabular-nums; }
  .sum dd { margin: 0; text-align: right; }
  .sum b { color: var(--text); font-size: 16px; }
  .more { display: flex; gap: 12px; align-items: center; justify-content: space-between; margin: 0 0 14px; padding: 10px 10px 10px 14px;
    border-radius: 11px; background: var(--raised); box-shadow: inset 3px 0 0 var(--warn); }
  .more p { margin: 0; font-size: 13.5px; }
  .more .other { flex: none; white-space: nowrap; background: var(--panel); }
`;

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
