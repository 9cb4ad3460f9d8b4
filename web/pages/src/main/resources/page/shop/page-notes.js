// @ts-check
import { html, nothing } from 'lit';
import { isChanged } from './order-document.js';
import { textsOf } from './texts.js';

/** Sentences that both a basket and an order have. */

const text = textsOf('shop');
const orderText = textsOf('order');

/** A card was declined; the seats are still held. */
export function renderDeclined() {
  return html`<p class="declined"><b>${text('declined')}</b> ${text('tryAnother')}</p>`;
}

/**
 * Each displayed price includes the order fee, so several tickets cost less than their sum.
 * @param {import('./price-list.js').PriceList | null} prices
 * @param {import('./price-list.js').Sum | null} sum
 */
export function renderFeeOnce(prices, sum) {
  return prices && sum && sum.total < sum.displayed
    ? html`<dl class="sum"><dt>${orderText('feeOnce')}</dt><dd>${prices.money(sum.total - sum.displayed)}</dd></dl>` : nothing;
}

/** The basket's total has changed without the buyer's doing. @param {import('./shop.js').Shop} shop */
export function renderRepriced({ priceWatch: { notice } }) {
  return notice ? html`<p class="declined" id="repriced">${notice}</p>` : nothing;
}

/** What a reload loses where the browser keeps nothing. @param {{lasts: boolean}} shop */
export function renderUnkept({ lasts }) {
  return lasts ? nothing : html`<p class="hint unkept">${text('doNotReload')}</p>`;
}

/**
 * How much less a basket or an order costs by its code.
 * @param {{saved?: number, code?: string, corrected?: import('./order-document.js').Corrected}} order
 * @param {(amount: number) => string} say
 */
export function renderSaved({ saved = 0, code = '', corrected }, say) {
  // Places that were exchanged since have prices of their own.
  return saved > 0 && !isChanged({ corrected }) ? html`<p class="hint" id="saved">${orderText('saved', { price: say(saved), code })}</p>` : nothing;
}
