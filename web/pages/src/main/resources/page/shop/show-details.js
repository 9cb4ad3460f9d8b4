// @ts-check
import { html, nothing } from 'lit';
import { timeAt } from './formats.js';
import { renderMarked } from './marked-text.js';
import { textsOf } from './texts.js';

/**
 * @typedef {{name: string, street?: string, postalCode?: string, town?: string, country?: string}} Place
 * @typedef {{subtitle?: string, startsAt?: string, endsAt?: string, doorsAt?: string, timeZone?: string, text?: string, organiser?: string,
 *   website?: string, ageLimit?: number, access?: string, picture?: string, place?: Place}} Show
 * @typedef {{event: string, startsAt: string, timeZone?: string, soldOut: boolean}} OtherDate
 * @typedef {{show: Show, calledOff?: string, house?: string, logo?: string, otherDates?: OtherDate[],
 *   seller?: import('./way-choice.js').Seller, ticketList?: boolean, bookingClosed?: boolean, waitingList?: boolean}} About the response of GET …/show
 */

const text = textsOf('shop');

/** Countries whose addresses have the postcode after the town. */
const TOWN_FIRST = ['GB', 'IE', 'US', 'CA', 'AU', 'NZ', 'IN', 'ZA'];

/** @param {Place} place */
export function addressOf({ name, street, postalCode, town, country = '' }) {
  const locality = TOWN_FIRST.includes(country) ? [town, postalCode] : [postalCode, town];
  return [name, street, locality.filter(Boolean).join(' ')].filter(Boolean).join(', ');
}

/**
 * An event's description and practical details.
 * @param {Show} show
 * @param {string} event
 */
export function renderDetails(show, event) {
  const zone = show.timeZone || 'UTC';
  const day = (/** @type {string} */ at) => timeAt(at, zone, { dateStyle: 'medium' });
  const clock = (/** @type {string | undefined} */ at) =>
    at && timeAt(at, zone, { dateStyle: day(at) === day(show.startsAt ?? '') ? undefined : 'medium', timeStyle: 'short' });
  const rows = [
    [text('showDoors'), clock(show.doorsAt)],
    [text('showBegins'), clock(show.startsAt)],
    [text('showEnds'), clock(show.endsAt)],
    [text('showVenue'), show.place ? addressOf(show.place) : ''],
    [text('showAge'), show.ageLimit ? text('showFromAge', { count: show.ageLimit }) : ''],
    [text('showAccess'), show.access ?? ''],
    [text('showOrganiser'), show.website ? html`<a href=${show.website} rel="noopener" target="_blank">${show.organiser || show.website}</a>` : show.organiser ?? ''],
  ].filter(([, value]) => value);
  return html`${show.subtitle ? html`<p><b>${show.subtitle}</b></p>` : nothing}
    ${show.text ? renderMarked(show.text) : nothing}
    <dl>${rows.map(([name, value]) => html`<dt>${name}</dt><dd>${value}</dd>`)}</dl>
    ${show.startsAt ? html`<p>${renderCalendarLink(event)}</p>` : nothing}`;
}

/**
 * @param {string} event
 * @param {string} look the link's class
 */
export function renderCalendarLink(event, look = '') {
  return html`<a class=${look} href="/e/${encodeURIComponent(event)}/show.ics" download="${event}.ics">${text('showCalendar')}</a>`;
}
