// @ts-check
import { html, nothing } from 'lit';
import { textsOf } from './texts.js';

const text = textsOf('shop');

/** Says that the listed prices include the fees. @param {import('./price-list.js').PriceList | null} prices */
export function renderFeesIncluded(prices) {
  return prices?.hasFees ? html`<p class="hint fees" id="fees-included">${prices.feePerOrder > 0
    ? text('feesIncludedOnce', { fee: prices.short(prices.feePerOrder) }) : text('feesIncluded')}</p>` : nothing;
}
