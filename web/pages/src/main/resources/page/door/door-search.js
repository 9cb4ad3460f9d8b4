// @ts-check
import { html, nothing } from 'lit';
import { entryWords } from './door-words.js';
import { textsOf } from './texts.js';

/**
 * @typedef {import('./door-page.js').DoorPage} Page
 * @typedef {import('./door-event.js').DoorEvent} DoorEvent
 * @typedef {import('./door-places.js').Place} Place
 */

const text = textsOf('door');

/** Finds places by seat or name, and lets their people in by hand. @param {Page} page */
export function renderSearch(page) {
  const found = page.desk.events.flatMap((event) => event.places.search(page.typed).map((place) => ({ event, place })));
  return html`<section id="found">
    <label>${text('seatOrName')}<input id="seat" type="search" autocomplete="off" .value=${page.typed}
      @input=${(/** @type {{target: HTMLInputElement}} */ { target }) => {
        page.typed = target.value;
        page.requestUpdate();
      }}></label>
    ${page.typed && found.length === 0 ? html`<p role="status">${text('nobody')}</p>` : nothing}
    <ul>${found.map(({ event, place }) => renderPlace(page, event, place))}</ul></section>`;
}

/** @param {Page} page @param {DoorEvent} event @param {Place} place */
function renderPlace(page, event, place) {
  const { inside, entries } = event.scans.history(place);
  const last = entries.at(-1);
  const mayPass = inside === page.goingOut;
  return html`<li><span><b>${event.places.labelOf(place.object)}</b> ${[place.type, place.name].filter(Boolean).join(' · ')}
      ${event.places.isTransferred(place) ? html`<small>${text('transferredByBuyer')}</small>` : nothing}
      ${inside && last ? html`<small>${text('isIn', { entry: entryWords(last) })}</small>` : nothing}</span>
    <button ?disabled=${!mayPass} @click=${() => page.pass(event, [place], true)}>${page.goingOut ? text('letOut') : text('letIn')}</button></li>`;
}
