// @ts-check

/** Shows kept tickets where the network does not answer; with one, the newest state is asked for and kept. */

const KEPT = 'seatkeeper-tickets';

/** People who stand at the door do not wait longer for a weak network. */
const PATIENCE_MILLIS = 4000;

const worker = /** @type {any} */ (globalThis);

worker.addEventListener('install', () => worker.skipWaiting());
worker.addEventListener('activate', (/** @type {any} */ event) => event.waitUntil(worker.clients.claim()));
worker.addEventListener('fetch', (/** @type {any} */ event) => {
  const { request } = event;
  if (request.method === 'GET' && new URL(request.url).origin === location.origin) {
    event.respondWith(answer(request));
  }
});

/** @param {Request} request */
async function answer(request) {
  const cache = await caches.open(KEPT);
  const kept = await cache.match(request, { ignoreVary: true });
  if (!kept) {
    return fetch(request);
  }
  const fresh = fetch(request).then(async (response) => {
    if (response.ok) {
      await cache.put(request, response.clone());
    }
    return response.status < 500 && response.status !== 429 ? response : kept;
  });
  const late = new Promise((resolve) => {
    setTimeout(() => resolve(kept), PATIENCE_MILLIS);
  });
  return Promise.race([fresh.catch(() => kept), late]);
}
