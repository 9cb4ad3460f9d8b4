// @ts-check

/** Opens the door's page without a network: what the page needs is kept as it comes, and used when the node does not answer soon. */

const DOOR_PAGE = 'seatkeeper-door';
const LONGEST_WAIT_MILLIS = 2500;
const PAUSE_MILLIS = 30_000;
const NEEDED = /^\/(door$|door-reader\.js$|page\/|webjars\/)/;

/** Until then nobody waits for the network. */
let silentUntil = 0;

const doorWorker = /** @type {any} */ (globalThis);
doorWorker.addEventListener('install', () => doorWorker.skipWaiting());
doorWorker.addEventListener('activate', (/** @type {any} */ event) => event.waitUntil(doorWorker.clients.claim()));
doorWorker.addEventListener('fetch', (/** @type {any} */ event) => {
  const { origin, pathname } = new URL(event.request.url);
  if (event.request.method === 'GET' && origin === location.origin && NEEDED.test(pathname)) {
    event.respondWith(answer(event.request));
  }
});

/** @param {Request} request @returns {Promise<Response>} */
async function answer(request) {
  const cache = await caches.open(DOOR_PAGE);
  const kept = await cache.match(request, { ignoreVary: true });
  const asked = ask(request, cache);
  if (!kept) {
    return asked;
  }
  /** @type {Promise<null>} */
  const tired = new Promise((resolve) => setTimeout(() => resolve(null), Date.now() < silentUntil ? 0 : LONGEST_WAIT_MILLIS));
  const fresh = await Promise.race([asked.catch(() => null), tired]);
  if (!fresh?.ok) {
    silentUntil = Date.now() + PAUSE_MILLIS;
    return kept;
  }
  return fresh;
}

/** @param {Request} request @param {Cache} cache */
async function ask(request, cache) {
  const response = await fetch(request);
  if (response.ok) {
    await cache.put(request, response.clone());
  }
  return response;
}
