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

/** Data is kept under its key; a page without the key that an earlier link has in its query. @param {Request} request */
function storedAddress({ url, headers, mode }) {
  const address = new URL(url);
  const key = headers.get('seatkeeper-order-key');
  if (key) {
    address.searchParams.append('key', key);
  } else if (mode === 'navigate') {
    address.searchParams.delete('key');
  }
  return address.href;
}

/** @param {Request} request */
async function answer(request) {
  const cache = await caches.open(KEPT);
  const address = storedAddress(request);
  const kept = await cache.match(address, { ignoreVary: true }) ?? await cache.match(request, { ignoreVary: true });
  if (!kept) {
    return fetch(request);
  }
  const fresh = fetch(request).then(async (response) => {
    if (response.ok) {
      await cache.put(address, response.clone());
    } else if (response.status === 403 && response.headers.get('content-type') !== 'application/problem+json') {
      // A proxy or a firewall, which knows nothing of the key.
      return kept;
    } else if (response.status === 403) {
      // The link was withdrawn.
      await cache.delete(address, { ignoreVary: true });
    }
    return response.status < 500 && response.status !== 429 ? response : kept;
  });
  const late = new Promise((resolve) => {
    setTimeout(() => resolve(kept), PATIENCE_MILLIS);
  });
  return Promise.race([fresh.catch(() => kept), late]);
}
