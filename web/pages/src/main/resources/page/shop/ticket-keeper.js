// @ts-check
import { fetchEarly } from './early-answers.js';
import { isRefusal, withKey, withKeyInQuery } from './link-key.js';

/** Where tickets are kept for when there is no network; `ticket-worker.js` looks there. */
const KEPT = 'seatkeeper-tickets';

/** Modules with their texts, and what the node said of the order. */
const LOADED = ['/page/', '/webjars/', '/v1/events/'];

/** What needs a key is kept only from its copy. */
const KEYED = /\/v1\/events\/[^/]+\/orders\//;

let kept = false;

/** A copy of the latest response from each URL; null if the request failed. @type {Map<string, Promise<Response | null>>} */
const copies = new Map();

/**
 * Fetches data that the offline copy needs too, so that a node does not sign the tickets a second time.
 * @param {string} address
 * @param {string} [key] the copy is stored under it, so that only the same link shows it
 */
export function fetchForOffline(address, key = '') {
  const response = fetchEarly(...withKey(address, key));
  const stored = new URL(withKeyInQuery(address, key), location.href);
  copies.set(stored.href, response.then((it) => (it.ok ? it.clone() : null), () => null));
  response.then((it) => (key && isRefusal(it) && it.status === 403 ? purge(key) : null)).catch(() => {});
  return response;
}

/** Deletes all that is kept under a withdrawn key, also what the page no longer requests. @param {string} key */
async function purge(key) {
  const hasKey = (/** @type {string} */ address) => new URL(address).searchParams.get('key') === key;
  [...copies.keys()].filter(hasKey).forEach((address) => copies.delete(address));
  const cache = await caches.open(KEPT);
  await Promise.all((await cache.keys()).filter(({ url }) => hasKey(url)).map((request) => cache.delete(request, { ignoreVary: true })));
}

/**
 * Whether this browser deletes what a page keeps after seven days without a visit, as all of Apple's do; pages on the home
 * screen are left alone there.
 */
export function forgetsSoon() {
  return navigator.vendor.startsWith('Apple') && !('standalone' in navigator && navigator.standalone)
    && 'serviceWorker' in navigator && 'caches' in globalThis;
}

/**
 * Keeps the page that is open, with all that it has loaded, so that the tickets are there in a cellar without a network.
 * Browsers do that only on encrypted pages and on this machine's own.
 */
export async function keepForOffline() {
  if (kept || !('serviceWorker' in navigator) || !('caches' in globalThis)) {
    return;
  }
  kept = true;
  try {
    await navigator.serviceWorker.register('/page/ticket-worker.js', { scope: '/o/' });
    await navigator.serviceWorker.ready;
    const cache = await caches.open(KEPT);
    const loaded = performance.getEntriesByType('resource').map(({ name }) => name)
      .filter((name) => LOADED.some((folder) => name.startsWith(location.origin + folder)) && !KEYED.test(name));
    await Promise.all([...new Set([...loaded, ...copies.keys()])].map((address) => keep(cache, address)));
    // The page comes last: once it is kept, it has all that it needs.
    await keep(cache, location.href.split('#')[0]);
  } catch {
    // A full or private browser keeps nothing: the page works with a network only.
    kept = false;
  }
}

/**
 * Keeps an answer; a refusal is one, too: places that were booked without an order have tickets only.
 * @param {Cache} cache
 * @param {string} address
 */
async function keep(cache, address) {
  // The browser's cache has the files that this page runs on. It never has the document or the order.
  const response = (await copies.get(address))?.clone() ?? await fetchAgain(address);
  if (response.status >= 500 || response.status === 429) {
    throw new Error(`${address} was not answered`);
  }
  await cache.put(address, response);
}

/** @param {string} stored the address in the offline copy */
function fetchAgain(stored) {
  const address = new URL(stored);
  const key = address.searchParams.get('key');
  address.searchParams.delete('key');
  return key ? fetch(...withKey(address.href, key)) : fetch(stored, { cache: 'force-cache' });
}
