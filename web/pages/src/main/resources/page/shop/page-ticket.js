// @ts-check
import { html, nothing } from 'lit';
import { groupsOf, lineParts, ownName, placeName, placesName } from './map-words.js';
import { textsOf } from './texts.js';

/**
 * @typedef {import('./order-document.js').Order} Order
 */

const text = textsOf('order');

/** Where somebody sits, to be read at the door. @param {Order} order */
export function renderPlaces({ lines }) {
  const groups = groupsOf(lines.map((line) => ({ ...line, ...lineParts(line) })));
  return html`<ul class="places">${groups.map((places) => {
    const [{ section, row }] = places;
    const one = (/** @type {string} */ what, /** @type {string} */ which) => html`<div><small>${what}</small><b>${which}</b></div>`;
    const seats = [...new Set(places.map(({ number }) => number))];
    const people = places.reduce((sum, { quantity }) => sum + quantity, 0);
    return html`<li>
      ${section ? one(text('section'), section) : nothing}
      ${row ? html`${one(text('row'), row)} ${one(text('seats', { count: seats.length }), seats.join(', '))}`
        : one(text('places', { count: people }), ownName(places[0]))}</li>`;
  })}</ul>`;
}

/** A line's category, unless that is also its place's name, and its ticket type. @param {Order['lines'][number]} line */
export function kindOf(line) {
  return [line.categoryName === placeName(lineParts(line)) ? '' : line.categoryName, line.ticketTypeName].filter(Boolean).join(', ');
}

/** An order that is done, while the visitor goes on buying. @param {Order} order */
export function renderBought(order) {
  return html`<p class="bought">${text('bought')} <a class="order" href=${order.link}>${placesName(order.lines.map(lineParts))}</a></p>`;
}
