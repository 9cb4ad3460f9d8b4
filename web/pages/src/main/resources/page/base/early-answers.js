// @ts-check

/** An answer that has waited longer tells times that are wrong by too much. */
const FRESH_MILLIS = 3000;

/**
 * Fetches what needs no key; the first time it takes the answer that page-start.js has asked for while the modules came.
 * @param {string} address
 * @param {RequestInit} [options]
 * @returns {Promise<Response>}
 */
export async function fetchEarly(address, options) {
  /** @type {Map<string, Promise<{response: Response, at: number} | null>> | undefined} */
  const answers = /** @type {any} */ (globalThis)[Symbol.for('seatkeeper.early')];
  if (answers && !options?.method) {
    const { href } = new URL(address, location.href);
    const asked = answers.get(href);
    answers.delete(href);
    const early = await asked;
    if (early && performance.now() - early.at < FRESH_MILLIS) {
      return early.response;
    }
  }
  return fetch(address, options);
}
