// @ts-check
import { eventPlace } from './office-places.js';
import { textsOf } from './texts.js';

/** The entries of the navigation, and which role gets them. */

const text = textsOf('office');

/**
 * @typedef {{name: string, pages: string[]}} Section leads to its first page; a page with the section's name has no link of its own
 * @typedef {{page: string, label: string, href: string}} Link
 * @typedef {{name: string, label: string, href: string, pages: string[], links: Link[]}} Entry
 */

/** @type {Section[]} */
const WORKSPACE = [
  { name: 'shift', pages: ['shift'] },
  { name: 'events', pages: ['events'] },
  { name: 'find', pages: ['find'] },
  { name: 'finance', pages: ['books', 'payments', 'refunds'] },
  { name: 'settings', pages: ['profile', 'appearance', 'connections', 'staff', 'keys', 'webhooks', 'texts', 'cluster'] },
];

/** @type {Section[]} */
const EVENT = [
  { name: 'live', pages: ['live', 'monitor'] },
  { name: 'orders', pages: ['orders'] },
  { name: 'prices', pages: ['prices', 'sale', 'rules', 'resale', 'room'] },
  { name: 'map', pages: ['map', 'seat'] },
  { name: 'show', pages: ['show', 'checkout', 'dates'] },
  { name: 'marketing', pages: ['codes', 'audience', 'embed'] },
  { name: 'onSite', pages: ['door', 'till'] },
  { name: 'reports', pages: ['reports', 'books'] },
];

/** The pages that only some roles can use. @type {Record<string, string[]>} */
const ROLES = {
  shift: ['box-office'],
  appearance: ['owner'],
  connections: ['owner'],
  staff: ['owner'],
  webhooks: ['owner'],
  codes: ['owner', 'box-office'],
  till: ['owner', 'box-office'],
};

/** The pages that other roles can see, but only an owner can change. */
const OWNER_SETTINGS = ['profile', 'keys', 'texts', 'prices', 'sale', 'rules', 'resale', 'room', 'show', 'checkout', 'dates', 'codes'];

/** The page that is marked while one without a link is shown. @type {Record<string, string>} */
export const PARENTS = { new: 'events', house: 'events', real: 'profile', cards: 'connections' };

/**
 * Where a role lands after logging in.
 * @param {string} role
 */
export function homeOf(role) {
  return role === 'door' || role === 'box-office' ? 'shift' : 'events';
}

/**
 * @param {string} role
 * @param {string} page
 */
export function isReadOnly(role, page) {
  return (role === 'reader' || role === 'box-office') && OWNER_SETTINGS.includes(page);
}

/** @param {string} role */
export function workspaceEntries(role) {
  return entriesOf(WORKSPACE, role, (name) => text(`place.${name}`), (page) => (page === 'cluster' ? '/admin/cluster' : `/admin#/${page}`));
}

/**
 * @param {string} role
 * @param {string} event
 */
export function eventEntries(role, event) {
  return entriesOf(EVENT, role, (name) => text(`tab.${name}`), (page) => eventPlace(event, page));
}

/**
 * *Cancel or delete* is reached through the event's menu.
 * @param {string} page
 */
export function isEventPage(page) {
  return page === 'end' || EVENT.some(({ pages }) => pages.includes(page));
}

/**
 * @param {Section[]} sections
 * @param {string} role
 * @param {(name: string) => string} labelOf
 * @param {(page: string) => string} hrefOf
 * @returns {Entry[]}
 */
function entriesOf(sections, role, labelOf, hrefOf) {
  return sections.flatMap(({ name, pages: all }) => {
    const pages = all.filter((page) => ROLES[page]?.includes(role) ?? true);
    const links = pages.filter((page) => page !== name).map((page) => ({ page, label: labelOf(page), href: hrefOf(page) }));
    return pages.length === 0 ? [] : [{ name, label: labelOf(name), href: hrefOf(pages[0]), pages, links }];
  });
}
