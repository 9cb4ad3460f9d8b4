// @ts-check
import { html, nothing } from 'lit';
import { AREA } from './map-chart.js';
import { namesOf, sortOf } from './map-words.js';
import { rest } from './page-parts.js';
import { renderStepper } from './page-stepper.js';
import { textsOf } from './texts.js';

/** @typedef {import('./seat-page.js').SeatPage} Page */

const text = textsOf('shop');

/** So many are soon taken away one by one. */
const FEW = 3;

/** What is chosen and not held yet; the bar has the button that holds it. @param {Page} page */
export function renderChosen(page) {
  const { shop, shop: { chart } } = page;
  return html`${shop.shut ? html`<p class="hint">${shop.shut}</p>` : rest.parts?.renderLone(page)}
    <ul class="mine">${[...shop.selected].map(([object, count]) => renderItem(page, object, html`
      ${chart.kind[object] === AREA
        ? renderStepper(count, Math.min(shop.mostPlaces, chart.capacity(object)), (value) => shop.setQuantity(object, value), true) : nothing}
      <button class="drop" aria-label=${text('remove', { place: namesOf(chart, [object]) })} @click=${() => shop.toggle(object)}>×</button>`))}</ul>
    ${shop.selected.size > FEW
      ? html`<button class="quiet" id="clear" ?disabled=${shop.busy} @click=${() => shop.clear()}>${text('chooseNone')}</button>` : nothing}`;
}

/** @param {Page} page @param {number} object @param {unknown} acts */
export function renderItem({ shop: { chart } }, object, acts) {
  const category = chart.categories[chart.category[object]];
  return html`<li><i .style=${`background:${category.color}`}></i>
    <div><b>${namesOf(chart, [object])}</b><small>${[category.label, sortOf(chart, object)].filter(Boolean).join(' · ')}</small></div>
    <div class="acts">${acts}</div></li>`;
}
