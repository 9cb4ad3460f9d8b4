// @ts-check

/** An answer that has waited longer tells times that are wrong by too much. */
const FRESH_MILLIS = 3000;

/** Responses that nobody has taken yet, by URL. @type {Map<string, Promise<{response: Response, at: number} | null>>} */
const answers = (/** @type {any} */ (globalThis)[Symbol.for('seatkeeper.early')] ??= new Map());

/** @param {string} address */
const urlOf = (address) => new URL(address, location.href).href;

/**
 * Fetches what needs no key; the first time it takes the answer that page-start.js or {@link prefetch} has asked for.
 * @param {string} address
 * @param {RequestInit} [options]
 * @returns {Promise<Response>}
 */
export async function fetchEarly(address, options, freshMillis = FRESH_MILLIS) {
  if (answers.size > 0 && !options?.method) {
    const asked = answers.get(urlOf(address));
    answers.delete(urlOf(address));
    const early = await asked;
    if (early && performance.now() - early.at < freshMillis) {
      return early.response;
    }
  }
  return fetch(address, options);
}

/**
 * Answers the next read of several of an event's resources with one request. If that fails,
 * each is read from its own route.
 * @param {string} base the event's path
 * @param {Record<string, string>} paths below it, by the field of the overview
 * @param {(address: string) => Promise<Response>} read
 */
export function prefetch(base, paths, read = fetchEarly) {
  const overview = read(`${base}/overview`).then((response) => (response.ok ? response.json() : null)).catch(() => null);
  for (const [field, path] of Object.entries(paths)) {
    answers.set(urlOf(base + path), overview.then((all) => all && { response: new Response(JSON.stringify(all[field])), at: performance.now() }));
  }
}
