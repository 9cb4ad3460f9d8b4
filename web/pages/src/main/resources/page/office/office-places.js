// @ts-check
import { html, nothing } from 'lit';
import { textsOf } from './texts.js';

/** The places of the box office, and the ways between them. */

const text = textsOf('office');

/** Invitations and reset links carry their token after this. */
const PASSWORD_LINK = '#password=';

/** @typedef {{view: string, event: string, tab: string, about: string}} Place */

/** These have documents of their own. @type {Record<string, string>} */
const PATHS = { '/admin/cluster': 'cluster', '/admin/cards': 'cards' };

/** The views of each link at the top; the first one that somebody may see is where it leads. @type {Record<string, string[]>} */
const AREAS = {
  events: ['events'],
  orders: ['find'],
  money: ['books', 'payments', 'refunds'],
  settings: ['profile', 'connections', 'staff', 'keys', 'webhooks', 'texts', 'cluster'],
};

/** Views that no link leads to, by the one that they belong to. @type {Record<string, string>} */
const BELOW = { new: 'events', event: 'events', house: 'events', real: 'profile', cards: 'connections' };

/**
 * `#/event/show/map` and so on, taken apart.
 * @returns {Place}
 */
export function placeHere() {
  if (location.pathname in PATHS) {
    return { view: PATHS[location.pathname], event: '', tab: '', about: '' };
  }
  if (location.hash.startsWith(PASSWORD_LINK)) {
    return { view: 'password', event: '', tab: '', about: location.hash.slice(PASSWORD_LINK.length) };
  }
  const [view = '', event = '', tab = '', about = ''] = location.hash.replace(/^#\/?/, '').split('/').map(decodeURIComponent);
  return { view: view || 'events', event, tab, about };
}

/**
 * The address of an event, or of something in it.
 * @param {string} event
 * @param {string[]} rest
 */
export function eventPlace(event, ...rest) {
  return ['#/event', ...[event, ...rest].map(encodeURIComponent)].join('/');
}

/** @param {string} view */
function addressOf(view) {
  return view === 'cluster' ? '/admin/cluster' : `/admin#/${view === 'events' ? '' : view}`;
}

/**
 * @param {string} area
 * @param {string} role
 */
function viewsOf(area, role) {
  return AREAS[area].filter((view) => role === 'owner' || (role === 'door' ? view === 'events' : !['connections', 'staff', 'webhooks'].includes(view)));
}

/** @param {string} view */
function areaOf(view) {
  return Object.keys(AREAS).find((area) => AREAS[area].includes(BELOW[view] ?? view)) ?? 'events';
}

/**
 * The links at the top.
 * @param {Place} place
 * @param {string} role
 */
export function renderAreas({ view }, role) {
  return Object.keys(AREAS).filter((area) => viewsOf(area, role).length > 0).map((area) => html`
    <a href=${addressOf(viewsOf(area, role)[0])} aria-current=${areaOf(view) === area ? 'page' : nothing}>${text(`area.${area}`)}</a>`);
}

/**
 * The links between the views of an area that has several.
 * @param {Place} place
 * @param {string} role
 */
export function renderViews({ view }, role) {
  const area = areaOf(view);
  const views = viewsOf(area, role);
  return views.length < 2 ? nothing : html`<nav class="tabs views" aria-label=${text(`area.${area}`)}>${views.map((one) => html`
    <a href=${addressOf(one)} aria-current=${(BELOW[view] ?? view) === one ? 'page' : nothing}>${text(`place.${one}`)}</a>`)}</nav>`;
}
