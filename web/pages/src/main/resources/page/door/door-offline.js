// @ts-check

const KEPT = 'seatkeeper-door';
const LATER = ['/door', '/door-reader.js', '/page/picture-reader.js'];

/** Has the browser keep the page, so that it opens without a network. Needs HTTPS. */
export async function keepPage() {
  if (!('serviceWorker' in navigator) || !('caches' in globalThis)) {
    return;
  }
  await navigator.serviceWorker.register('/door-worker.js', { scope: '/door' });
  await navigator.storage?.persist?.();
  // The worker sees what is loaded from now on. What came before it is asked for once more.
  const cache = await caches.open(KEPT);
  const loaded = performance.getEntriesByType('resource').map(({ name }) => new URL(name))
    .filter(({ origin, pathname }) => origin === location.origin && /^\/(page|webjars)\//.test(pathname))
    .map(({ pathname }) => pathname);
  const missing = [];
  for (const path of new Set([...LATER, ...loaded])) {
    if (!(await cache.match(path, { ignoreVary: true }))) {
      missing.push(path);
    }
  }
  await cache.addAll(missing);
}
