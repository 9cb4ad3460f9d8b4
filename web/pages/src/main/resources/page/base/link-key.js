// @ts-check
import { PageMemory } from './page-memory.js';

/** Keys travel in a link's fragment and in a header, because access logs record paths and queries. */

const tab = new PageMemory('sessionStorage');

/** The key of this page while its address has none. */
let hidden = '';

const storageName = () => `seatkeeper:key:${location.pathname}`;

/** The key in a link; empty for none. @param {string} link */
export const keyIn = (link) => new URLSearchParams(link.split('#')[1]).get('key') ?? '';

/** The key of the order or ticket that this page shows; empty for none. */
export const pageKey = () => keyIn(location.hash) || hidden || (tab.read(storageName()) ?? '');

/** The request options that present a key. @param {string} key @returns {{headers: Record<string, string>}} */
export const withKey = (key) => ({ headers: key ? { 'seatkeeper-order-key': encodeURIComponent(key) } : {} });

/** The link to an order's receipt. @param {string} link to the order */
export const receiptLink = (link) => link.replace(/#|$/, '/receipt$&');

/** Takes the key out of the page's address, which a payment provider's script reports. A reload still finds it. */
export function hideKey() {
  hidden = pageKey();
  tab.write(storageName(), hidden);
  history.replaceState(history.state, '', location.pathname + location.search);
}
