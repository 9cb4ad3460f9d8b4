// @ts-check

/** What houses and events are called in links and in the API, as far as nobody says it. */

const LONGEST = 64;

/**
 * A key that reads like a name; empty when nothing of it can stand in one.
 * @param {string} name
 */
export function keyOf(name) {
  return name.toLowerCase().normalize('NFD').replace(/[\u0300-\u036f]/g, '').replace(/ß/g, 'ss').replace(/[^a-z0-9_]+/g, '-')
    .replace(/^[-_]+|[-_]+$/g, '').slice(0, LONGEST);
}

/**
 * The key, with a number behind it where it is taken.
 * @param {string} key
 * @param {string[]} taken
 */
export function freeKey(key, taken) {
  for (let count = 1; ; count++) {
    const free = count === 1 ? key : `${key.slice(0, LONGEST - 5)}-${count}`;
    if (!taken.includes(free)) {
      return free;
    }
  }
}
