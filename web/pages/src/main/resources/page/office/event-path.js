// @ts-check
import { css, html, nothing } from 'lit';
import { eventPlace } from './office-places.js';
import { textsOf } from './texts.js';

/** The four steps of a draft, and what an event needs before it goes on sale. */

const text = textsOf('office');

const STEPS = ['show', 'map', 'prices', 'sale'];

/** @typedef {{what: 'date' | 'price' | 'seller' | 'payment' | 'mail', step: string, place?: string}} Lack */

export const pathStyle = css`
  .onward { position: sticky; bottom: 0; z-index: 3; margin-top: 16px; padding-block: 12px; box-shadow: var(--shadow), 0 0 0 1px var(--line); }
`;

/** @typedef {{dated: boolean, priced: boolean, real: boolean, seller?: {name?: string, address?: string}, payable?: boolean, mails?: boolean}} Setup */

/** @param {Setup} setup */
export function requirementsOf({ dated, priced, real, seller = {}, payable = true, mails = true }) {
  /** @type {(Lack & {met: boolean, applies?: boolean})[]} */
  const all = [
    { what: 'date', step: 'show', met: dated },
    { what: 'price', step: 'prices', met: priced },
    { what: 'payment', step: 'prices', place: '#/connections', met: payable, applies: priced },
    { what: 'seller', step: 'sale', place: '#/profile', met: Boolean(seller.name && (!real || seller.address)) },
    { what: 'mail', step: 'sale', place: '#/connections', met: mails, applies: real },
  ];
  return all.filter(({ applies = true }) => applies);
}

/** @param {Setup} setup */
export function lacksOf(setup) {
  return requirementsOf(setup).filter(({ met }) => !met);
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
 * @param {string} role
 * @param {boolean} draft
 * @param {Lack[]} lacks
 */
export function firstTab(role, draft, lacks) {
  if (role === 'box-office') {
    return 'till';
  }
  return draft && role === 'owner' ? lacks[0]?.step ?? 'sale' : 'live';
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
