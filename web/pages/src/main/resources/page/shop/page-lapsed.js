// @ts-check
import { html, nothing } from 'lit';
import { namesOf } from './map-words.js';
import { takeAgain } from './shop-offer.js';
import { textsOf } from './texts.js';

const text = textsOf('shop');
const mapText = textsOf('map');

/** Offers the places of an expired hold again. @param {import('./seat-page.js').SeatPage} page */
export function renderLapsed(page) {
  const { shop } = page;
  const places = [...shop.lapsed?.places.keys() ?? []];
  return html`<div class="told warn offer" id="lapsed" role="group" aria-label=${text('takeAgain')}>
    <p>${mapText('timeOver')} ${text('theyWere', { places: namesOf(shop.chart, places) })}</p>
    <div class="acts">
      ${shop.shut ? nothing : html`<button class="go" id="take-again" @click=${() => takeAgain(shop)}>${text('takeAgain')}</button>`}
      <button class="other" id="leave-lapsed" @click=${() => page.refuseOffer()}>${text('noThanks')}</button>
    </div></div>`;
}
