// @ts-check
import { html, nothing } from 'lit';
import { textsOf } from './texts.js';

const text = textsOf('shop');

/** @type {('terms' | 'privacy' | 'imprint')[]} */
const PAGES = ['terms', 'privacy', 'imprint'];

/**
 * From whom a visitor buys, and on what terms.
 * @param {import('./way-choice.js').Seller} seller
 */
export function renderSeller(seller) {
  const pages = PAGES.filter((page) => seller[page]);
  return seller.name || pages.length > 0 ? html`<p class="hint" id="seller">${seller.name ? text('soldBy', { seller: seller.name }) : nothing}
    ${pages.map((page) => html` <a href=${seller[page]} target="_blank" rel="noopener">${text(`seller.${page}`)}</a>`)}</p>` : nothing;
}
