// @ts-check

/** The addresses of the box office. */

/** Invitations and reset links carry their token after this. */
const PASSWORD_LINK = '#password=';

/** @typedef {{view: string, event: string, tab: string, about: string}} Place */

/** These have documents of their own. @type {Record<string, string>} */
const PATHS = { '/admin/cluster': 'cluster', '/admin/cards': 'cards' };

/**
 * `#/event/show/map` and so on, taken apart. The view is empty on the start page.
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
  return { view, event, tab, about };
}

/**
 * The address of an event, or of something in it.
 * @param {string} event
 * @param {string[]} rest
 */
export function eventPlace(event, ...rest) {
  return ['#/event', ...[event, ...rest].map(encodeURIComponent)].join('/');
}
