// @ts-check
import { html, nothing } from 'lit';
import { entryWords } from './door-words.js';
import { textsOf } from './texts.js';

/**
 * @typedef {import('./door-page.js').DoorPage} Page
 * @typedef {import('./door-desk.js').DoorDesk} Desk
 * @typedef {import('./door-event.js').DoorEvent} DoorEvent
 */

const text = textsOf('door');

/** Whether the node is heard, and what it has not got yet. @param {Desk} desk */
export function renderNetwork({ offline, unsent }) {
  return html`<span id="network" class=${offline ? 'offline' : ''}><i aria-hidden="true">${offline ? '○' : '●'}</i>
    ${offline ? text('offline') : text('online')} ${unsent > 0 ? text('unsent', { count: unsent }) : nothing}</span>`;
}

/** How many came in at this entrance, and how many are inside. @param {Desk} desk */
export function renderCount({ door, events }) {
  const entrance = door?.entrance ?? '';
  const sum = (/** @type {(event: DoorEvent) => number} */ of) => events.reduce((all, event) => all + of(event), 0);
  return html`<dl><div><dt>${text('inHere')}</dt><dd id="here">${sum(({ scans }) => scans.comeInAt(entrance))}</dd></div>
    <div><dt>${text('inside')}</dt><dd id="inside">${text('ofExpected', { inside: sum(({ scans }) => scans.inside), expected: sum(({ places }) => places.people) })}</dd></div></dl>`;
}

/** Tickets that came in twice while one of the phones had no network, one after the other. @param {Page} page */
export function renderTwice(page) {
  const { alarms } = page.desk;
  if (alarms.length === 0) {
    return nothing;
  }
  const [{ event, ticket }] = alarms;
  const seen = () => {
    alarms.shift();
    page.requestUpdate();
  };
  return html`<section class="alarm" role="alert"><p><b>${text('twice', { place: event.places.labelOf(ticket.object) })}</b>
    ${event.scans.history(ticket).twice.at(-1)?.map((entry) => html`<br>${entryWords(entry)}`)}</p><button id="seen" @click=${seen}>${text('seen')}</button></section>`;
}
