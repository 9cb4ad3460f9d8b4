// @ts-check
/** How long to wait before asking a node again that could not answer. */

const FIRST_MILLIS = 500;
const LONGEST_MILLIS = 30_000;
/** The longest backoff at the head of a queue, where few wait and a delay costs them their turn. */
export const URGENT_MILLIS = 3000;

/**
 * What a response's Retry-After asks for, in milliseconds; 0 for nothing.
 * @param {Response | null | undefined} response
 */
export function retryAfterMillis(response) {
  const seconds = Number(response?.headers.get('retry-after'));
  return Number.isFinite(seconds) ? Math.min(seconds * 1000, LONGEST_MILLIS) : 0;
}

/**
 * The wait before the next try: what the node asked for, else longer each time; and somewhat more
 * for everybody by chance, so that those who were turned away together do not return together.
 * @param {number} attempt
 * @param {number} askedMillis
 * @param {number} longestMillis limits the backoff, but not what the node asked for
 */
export function waitMillis(attempt, askedMillis, longestMillis = LONGEST_MILLIS) {
  const own = Math.min(longestMillis, FIRST_MILLIS * 2 ** Math.min(attempt, 10));
  return Math.max(own, askedMillis) * (1 + 0.5 * Math.random());
}

/**
 * Resolves after a while, or at once when the signal is given.
 * @param {number} millis
 * @param {AbortSignal} [signal]
 * @returns {Promise<void>}
 */
export function pause(millis, signal) {
  return new Promise((resolve) => {
    const end = () => {
      clearTimeout(timer);
      signal?.removeEventListener('abort', end);
      resolve();
    };
    const timer = setTimeout(end, millis);
    signal?.addEventListener('abort', end);
  });
}

/** Lets the browser answer a touch between two long steps, where it has a way to go on at once afterwards. */
export function giveWay() {
  return /** @type {any} */ (globalThis).scheduler?.yield?.();
}

/**
 * Loads a module, however often that takes: ever more slowly, also where another file comes in its place. Browsers remember
 * that a module could not be loaded, so each try has its own address.
 * @param {URL} address
 * @param {(module?: object) => boolean} isThere
 * @param {() => unknown} failed is told of each try that has brought nothing
 */
export async function loadModule(address, isThere, failed) {
  let module;
  for (let tries = 0; !isThere(module); tries++) {
    if (tries > 0) {
      console.warn(`${address} has not come. Asking again.`);
      failed();
      await pause(waitMillis(tries - 1, 0));
    }
    module = await import(`${address}${tries > 0 ? `?try=${tries}` : ''}`).catch(() => {});
  }
  return module;
}

/** What the page waits for in vain. */
const lacking = new Set();

/**
 * Has a page of the node say that something of it has not come, for as long as that is so.
 * @param {unknown} what
 * @param {boolean} lacks
 */
export function sayLacking(what, lacks) {
  lacking[lacks ? 'add' : 'delete'](what);
  document.getElementById('seatkeeper-lacks')?.toggleAttribute('hidden', lacking.size === 0);
}
