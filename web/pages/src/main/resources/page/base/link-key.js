// @ts-check
import { PageMemory } from './page-memory.js';

/** Keys travel in a link's fragment and in a header, because access logs record paths and queries. Older nodes read only the query. */

const tab = new PageMemory('sessionStorage');

/** The key of this page while its address has none. */
let hidden = '';

const storageName = () => `seatkeeper:key:${location.pathname}`;

/** The key in a link; empty for none. @param {string} link */
export const keyIn = (link) => new URLSearchParams(link.replace(/[?#]/g, '&')).get('key') ?? '';

/** The key of the order or ticket that this page shows; empty for none. */
export const pageKey = () => keyIn(location.href) || hidden || (tab.read(storageName()) ?? '');

/** A node says so in its documents once no older one is left in its cluster. */
const usesHeader = () => Boolean(globalThis.document?.querySelector?.('meta[name="key-header"]'));

/** @param {string} address @param {string} key */
export const withKeyInQuery = (address, key) => (key ? `${address}${address.includes('?') ? '&' : '?'}${new URLSearchParams({ key })}` : address);

/**
 * The arguments of a request that presents a key.
 * @param {string} address
 * @param {string} key empty for none
 * @returns {[string, {headers: Record<string, string>}]}
 */
export const withKey = (address, key) => (key && usesHeader()
  ? [address, { headers: { 'seatkeeper-order-key': encodeURIComponent(key) } }]
  : [withKeyInQuery(address, key), { headers: {} }]);

/**
 * Whether a node has refused a request for good. A proxy's or a firewall's error says nothing about the key.
 * @param {Response | null} response
 * @returns {response is Response}
 */
export const isRefusal = (response) => response !== null && response.status < 500 && response.status !== 429
  && response.headers.get('content-type') === 'application/problem+json';

/** The link to an order's receipt. @param {string} link to the order */
export const receiptLink = (link) => link.replace(/[?#]|$/, '/receipt$&');

/** Takes the key out of the page's address, which a payment provider's script reports. A reload still finds it. */
export function hideKey() {
  hidden = pageKey();
  tab.write(storageName(), hidden);
  history.replaceState(history.state, '', location.pathname + location.search);
}
