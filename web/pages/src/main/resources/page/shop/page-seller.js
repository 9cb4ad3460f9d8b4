// @ts-check
import { html, nothing } from 'lit';
import { textsOf } from './texts.js';

const text = textsOf('shop');

/** @type {('terms' | 'privacy' | 'imprint')[]} */
const PAGES = ['terms', 'privacy', 'imprint'];

/**
 * The sentence beside the order button by which the buyer accepts the terms.
 * @param {import('./way-choice.js').Seller} seller
 */
export function renderAcceptance({ terms }) {
  const [before, link = '', after = ''] = text('acceptTerms').split(/[[\]]/);
  return terms ? html`<small class="accept" id="accept">${before}<a href=${terms} target="_blank" rel="noopener">${link}</a>${after}</small>` : nothing;
}

/**
 * From whom a visitor buys, and on what terms.
 * @param {import('./way-choice.js').Seller} seller
 */
export function renderSeller(seller) {
  const pages = PAGES.filter((page) => seller[page]);
  return seller.name || pages.length > 0 ? html`<p class="hint" id="seller">${seller.name ? text('soldBy', { seller: seller.name }) : nothing}
    ${pages.map((page) => html` <a href=${seller[page]} target="_blank" rel="noopener">${text(`seller.${page}`)}</a>`)}</p>` : nothing;
}
