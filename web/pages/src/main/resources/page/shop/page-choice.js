import { html, nothing } from 'lit';
import { renderCodeBox } from './page-code.js';
import { renderFeesIncluded } from './page-fees.js';
import { renderLegend } from './page-house.js';
import { rest } from './page-parts.js';
import { textsOf } from './texts.js';

const text = textsOf('shop');
const mapText = textsOf('map');

/** Fewer are seen at once. */
const MANY_PRICES = 2;

/** What there is to choose from: categories with their prices, or the list of all seats. */
export function renderChoice(page) {
  return html`<section class="choice">
    <div class="ways">
      <div class="switch" role="group" aria-label=${text('howToChoose')}>
        <button aria-pressed=${!page.listing} @click=${() => (page.listing = false)}>${text('prices')}</button>
        <button id="list" aria-pressed=${page.listing} @click=${() => (page.listing = true)}>${text('list')}</button>
      </div>
      ${renderFilter(page)}
    </div>
    ${renderFeesIncluded(page.shop.prices)}
    ${page.listing ? renderList(page) : renderCategories(page)}</section>`;
}

function renderList(page) {
  return page.needRest()
    ? html`<seatkeeper-list .map=${page.map} .categories=${page.search.wanted} @showall=${() => page.search.limit(Infinity)}
        @keydown=${(event) => page.typed(event)}></seatkeeper-list>`
    : nothing;
}

/** The categories that have places, by their indexes. */
function categoriesOf({ chart, counts }) {
  return [...chart.categories.keys()].filter((index) => Object.values(counts[index]).some((places) => places > 0));
}

function renderCategories(page) {
  const { chart, search, shop: { prices } } = page;
  return html`<div class="kinds" role="group" aria-label=${text('categories')}>${categoriesOf(page).map((index) => {
      const category = chart.categories[index];
      return html`<button aria-pressed=${search.category === index} class=${search.includes(index) ? '' : 'dear'}
          @click=${() => search.choose(index)}>
        <i .style=${`background:${category.color}`}></i>
        <span>${category.label}<small>${left(page, index)}</small></span>
        <em>${prices?.range(category.key) ?? ''}</em></button>`;
    })}</div>${rest.parts?.renderJoinCategories(page)}
    ${page.shop.held.size > 0 ? nothing : renderCodeBox(page)} ${renderLegend('inline')}`;
}

function left(page, index) {
  const { free, held, booked, off } = page.counts[index];
  if (free > 0) {
    return mapText('left', { count: free });
  }
  if (off > 0 && page.search.isKept(index)) {
    return page.shop.sale.presales.some(({ endsIn }) => endsIn > 0) ? text('keptForPresale') : mapText('keptForOthers');
  }
  return held + booked > 0 ? mapText('soldOut') : mapText('notForSale');
}

/** Up to how much a ticket may cost, where there are many prices; beside the list, which has no buttons for them, the categories too. */
function renderFilter(page) {
  const { shop: { prices }, chart, search, listing } = page;
  const amounts = prices?.amountsOf(chart.categories) ?? [];
  const limits = amounts.length < MANY_PRICES ? [] : amounts.slice(0, -1);
  const categories = listing ? categoriesOf(page) : [];
  if (limits.length === 0 && categories.length < 2) {
    return nothing;
  }
  const option = (value, chosen, text) => html`<option value=${value} .selected=${chosen}>${text}</option>`;
  const change = ({ target: { value } }) => {
    const [sort, wanted] = value.split(':');
    if (sort === 'category') {
      search.choose(Number(wanted));
    } else {
      search.limit(Number(wanted));
    }
  };
  return html`<select id="most" aria-label=${listing ? text('priceOrCategory') : text('price')} @change=${change}>
    ${option('price:Infinity', search.mostPrice === Infinity && !(listing && search.category >= 0), listing ? text('allSeats') : text('anyPrice'))}
    ${limits.map((amount) => option(`price:${amount}`, search.mostPrice === amount, text('upTo', { price: prices.short(amount) })))}
    ${categories.map((index) => option(`category:${index}`, search.category === index, text('onlyCategory', { category: chart.categories[index].label })))}</select>`;
}
