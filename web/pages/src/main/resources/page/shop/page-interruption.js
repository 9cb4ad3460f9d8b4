// @ts-check
import { html, nothing } from 'lit';
import { explain } from './shop-interruption.js';
import { textsOf } from './texts.js';

const text = textsOf('shop');
const commonText = textsOf('common');

/** Explains why a basket or an order has gone, until the buyer goes on. @param {import('./seat-page.js').SeatPage} page */
export function renderInterruption(page) {
  const { shop } = page;
  const { places, unpaid, paid } = shop.interruption ?? {};
  const label = places ? text('startAgain') : text('closeNotice');
  return html`<div class="told warn offer" id="interruption" role="group" aria-label=${label}>
    ${explain(shop).map((paragraph) => html`<p>${paragraph}</p>`)}
    <div class="acts">
      <button class=${places ? 'go' : 'other'} id="start-again" @click=${() => page.refuseOffer()}>${label}</button>
      ${shop.mails && (unpaid || paid) ? html`<a href="/orders">${commonText('findOrder')}</a>` : nothing}
    </div></div>`;
}
