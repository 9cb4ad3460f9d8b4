// @ts-check
import { css, html, nothing } from 'lit';
import { eventPlace } from './office-places.js';
import { textsOf } from './texts.js';

/** The way through an event: four steps while it is set up, four places while it sells, and the rest under settings. */

const text = textsOf('office');

export const STEPS = ['show', 'map', 'prices', 'sale'];
const SELLING = ['live', 'orders', 'till', 'door'];
const OTHERS = ['codes', 'room', 'rules', 'checkout', 'resale', 'audience', 'dates', 'books', 'seat', 'end'];

/** @typedef {{what: 'date' | 'price' | 'seller' | 'payment' | 'mail', step: string, place?: string}} Lack */

export const pathStyle = css`
  .tabs i { flex: none; display: grid; place-items: center; width: 21px; height: 21px; border-radius: 50%; font-style: normal; font-size: 12px; font-weight: 700;
    box-shadow: inset 0 0 0 1px currentColor; }
  .tabs i.done { background: var(--good); color: var(--page); box-shadow: none; }
  .tabs.rest { margin-top: -10px; }
  .tabs.rest a { padding: 7px 12px; font-size: 13.5px; }
  .onward { position: sticky; bottom: 0; z-index: 3; margin-top: 16px; padding-block: 12px; box-shadow: var(--shadow), 0 0 0 1px var(--line); }
  @media (min-width: 481px) { #more .short { display: none; } }
  @media (max-width: 480px) { #more .long { display: none; } }
  @media (max-width: 640px) { .tabs.main a { flex: 1 1 auto; justify-content: center; gap: 4px; padding-inline: 3px; font-size: 13px; } .tabs i { width: 16px; height: 16px; font-size: 10px; } }
`;

/**
 * What a show lacks before it goes on sale.
 * @param {{dated: boolean, priced: boolean, real: boolean, seller?: {name?: string, address?: string}, payable?: boolean, mails?: boolean}} has
 * @returns {Lack[]}
 */
export function lacksOf({ dated, priced, real, seller = {}, payable = true, mails = true }) {
  /** @type {[boolean, Lack][]} */
  const all = [
    [!dated, { what: 'date', step: 'show' }],
    [!priced, { what: 'price', step: 'prices' }],
    [priced && !payable, { what: 'payment', step: 'prices', place: '#/connections' }],
    [!seller.name || (real && !seller.address), { what: 'seller', step: 'sale', place: '#/profile' }],
    [real && !mails, { what: 'mail', step: 'sale', place: '#/connections' }],
  ];
  return all.filter(([lacks]) => lacks).map(([, lack]) => lack);
}

/**
 * A list of what is missing, each with the way to it.
 * @param {Lack[]} lacks
 * @param {string} event empty while there is none to lead to
 * @param {string} here the step that is shown
 */
export function renderLacks(lacks, event, here = '') {
  return html`<ul class="lacks">${lacks.map(({ what, step, place }) => html`<li>${text(`lack.${what}`)}
    ${event && (place || step !== here) ? html`<a href=${place ?? eventPlace(event, step)}>${text(`mend.${what}`)}</a>` : nothing}</li>`)}</ul>`;
}

/**
 * Where somebody begins who names no tab.
 * @param {boolean} draft
 * @param {Lack[]} lacks
 */
export function firstTab(draft, lacks) {
  return draft ? lacks[0]?.step ?? 'sale' : 'live';
}

/**
 * @param {string} event
 * @param {string} tab the one that is shown
 * @param {boolean} draft
 * @param {Lack[]} lacks
 */
export function renderTabs(event, tab, draft, lacks) {
  const main = draft ? STEPS : SELLING;
  const rest = draft ? [...OTHERS.slice(0, -1), ...SELLING, 'end'] : [...STEPS, ...OTHERS];
  const link = (/** @type {string} */ to, /** @type {unknown} */ sign = nothing) => html`
    <a href=${eventPlace(event, to)} aria-current=${tab === to ? 'page' : nothing}>${sign}${text(`tab.${to}`)}</a>`;
  const sign = (/** @type {string} */ step, /** @type {number} */ at) => (step === 'sale' || lacks.some((lack) => lack.step === step)
    ? html`<i aria-hidden="true">${at + 1}</i>` : html`<i class="done" role="img" aria-label=${text('stepDone')}>✓</i>`);
  return html`<nav class="tabs main" aria-label=${text('parts')}>${main.map((one, at) => link(one, draft ? sign(one, at) : nothing))}
      <a id="more" href=${eventPlace(event, rest[0])} aria-current=${rest.includes(tab) ? 'true' : nothing}>
        ${draft ? text('moreTabs') : html`<span class="long">${text('area.settings')}</span><span class="short">${text('moreTabs')}</span>`}</a></nav>
    ${rest.includes(tab) ? html`<nav class="tabs rest" aria-label=${text('moreTabs')}>${rest.map((one) => link(one))}</nav>` : nothing}`;
}

/**
 * Below a step of a draft: the button that leads on.
 * @param {string} tab
 * @param {(next: string) => unknown} goOn
 */
export function renderOnward(tab, goOn) {
  const at = STEPS.indexOf(tab);
  const next = at < 0 ? undefined : STEPS[at + 1];
  return next ? html`<div class="card line ends onward"><span class="hint">${text('stepOf', { step: at + 1, steps: STEPS.length })}</span>
    <button class="go" id="onward" @click=${() => goOn(next)}>${text('onward', { step: text(`tab.${next}`) })} <span aria-hidden="true">→</span></button></div>` : nothing;
}
