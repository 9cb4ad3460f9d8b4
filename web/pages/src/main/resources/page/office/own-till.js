// @ts-check
import { PageMemory } from './page-memory.js';

/** The name under which a browser stores the id of the till at which it sells. */
export const OWN_TILL = 'seatkeeper:till';

/**
 * This browser's till with its current sums; null if it has none that is open.
 * @param {any} desk
 * @returns {Promise<import('./till-desk.js').Till | null>}
 */
export async function findOwnTill(desk) {
  const id = new PageMemory('localStorage').read(OWN_TILL);
  /** @type {{items: import('./till-desk.js').Till[]}} */
  const { items } = id ? await desk.pages('/v1/open-tills', Infinity) : { items: [] };
  return items.find(({ till }) => till === id) ?? null;
}
