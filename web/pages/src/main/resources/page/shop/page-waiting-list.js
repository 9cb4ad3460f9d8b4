// @ts-check
import { css, html } from 'lit';
import { bestDistances } from './map-neighbours.js';
import { hasWaitingList } from './page-next.js';
import { textsOf } from './texts.js';

/** @typedef {import('./seat-page.js').SeatPage} Page */

const text = textsOf('shop');

/** Kept as long as the search's own result, because it visits every seat. @type {WeakMap<string[], {now: boolean[], ever: boolean[]}>} */
const fits = new WeakMap();

export const waitingListLinkStyle = css`
  .join-categories { display: flex; align-items: center; min-height: 44px; color: var(--accent); font-size: 14px; }
`;

/** @param {string} event */
const listPath = (event) => `/e/${encodeURIComponent(event)}/waiting-list`;

/** The main button of a sold-out event that has a waiting list. @param {Page} page */
export function renderJoin({ event }) {
  return html`<a class="go" id="join-waiting-list" href=${listPath(event)}>${text('joinWaitingList')}</a>`;
}

/**
 * The way to the list while other tickets remain; null unless a category is too full for this party.
 * @param {Page} page
 * @param {boolean} main whether it is the main button
 */
export function renderJoinCategories(page, main = false) {
  const { event, search, soldOut, shop: { state } } = page;
  const full = hasWaitingList(page) && !soldOut && (state === 'looking' || state === 'choosing') ? fullCategories(page) : [];
  if (full.length === 0) {
    return null;
  }
  const wanted = new URLSearchParams([['quantity', String(search.places)], ...full.map(({ key }) => ['category', key])]);
  const names = main ? '' : ` (${full.map(({ label }) => label).join(', ')})`;
  return html`<a class=${main ? 'go' : 'join-categories'} href="${listPath(event)}#${wanted}">${text('joinWaitingList')}${names}</a>`;
}

/** The wanted categories that would have room for the party if tickets came back. @param {Page} page */
function fullCategories({ counts, search, shop: { chart, isFree, selected } }) {
  const fitting = (/** @type {(object: number) => boolean} */ usable) => bestDistances(chart, search.places, usable).map((distance) => distance < Number.MAX_VALUE);
  const seats = fits.get(search.order) ?? { now: fitting(isFree), ever: fitting(() => true) };
  fits.set(search.order, seats);
  const areas = new Map([...chart.crowds.keys()].map((area) => [chart.category[area], area]));
  return chart.categories.filter((_, index) => {
    const { free, held, booked } = counts[index];
    const area = areas.get(index);
    // Somebody who has chosen the last standing places may want more.
    const full = area === undefined ? seats.ever[index] && !seats.now[index] : free < search.places || free === selected.get(area);
    return full && held + booked > 0 && search.includes(index);
  });
}

export function renderWaitingList() {
  return html`<section><h2>${text('waitingList')}</h2><p class="hint">${text('waitingListMeans')}</p></section>`;
}
