// @ts-check
import { forget, keep, read } from './browser-store.js';
import { rounded, withThings } from './house-edits.js';
import { boxAround } from './house-figure.js';
import { VERSION, houseOf, newId } from './house-model.js';
import { textOfHouse } from './house-text.js';

/** Copies of things, in the same house or in another one. What was copied last stays in the browser, for all its tabs. */

/** @typedef {import('./house-model.js').House} House */
/** @typedef {import('./house-model.js').Thing} Thing */

const KEPT = 'copied';
const COPY_GAP = 50;

/**
 * Some things of a house as a small house of their own, with the categories that they use.
 * @param {House} house
 * @param {Thing[]} things
 * @returns {House}
 */
export function excerptOf({ name, categories, table }, things) {
  const used = new Set(things.flatMap(({ category, seats = [], rows = [] }) => [category, ...seats.concat(...rows.map((row) => row.seats)).map((seat) => seat.category)]));
  return { seatkeeperDrawing: VERSION, name, categories: categories.filter(({ key }) => used.has(key)), floors: [{ name: '', things }], table: { groups: table?.groups ?? [] } };
}

/** @param {House} excerpt */
export async function keepCopied(excerpt) {
  // Else an older copy would be pasted.
  return await keep(KEPT, textOfHouse(excerpt)) || forget(KEPT);
}

/** What was copied last, in any tab; null for nothing. @returns {Promise<House | null>} */
export async function lastCopied() {
  const text = await read(KEPT);
  return text ? houseOf(JSON.parse(text)) : null;
}

/**
 * A house with the categories of another one, as far as it has none with their keys.
 * @param {House} house
 * @param {House} other
 * @returns {House}
 */
export function withCategoriesOf(house, { categories }) {
  const keys = new Set(house.categories.map(({ key }) => key));
  const missing = categories.filter(({ key }) => !keys.has(key));
  return missing.length > 0 ? { ...house, categories: [...house.categories, ...missing] } : house;
}

/**
 * Adds copies of things, named anew where nothing may have their name twice.
 * @param {House} house
 * @param {number} floor
 * @param {Thing[]} things
 * @param {string[][]} groups those that the things belong to
 * @returns {{house: House, ids: Set<string>}}
 */
export function addCopies(house, floor, things, groups) {
  const aside = distanceToFreeSpace(things, house.floors[floor].things);
  const names = new Set(house.floors.flatMap((one) => one.things).map(nameOf));
  /** @type {Map<string, string>} */
  const ids = new Map();
  const copies = things.map((thing) => {
    const id = newId();
    ids.set(thing.id, id);
    const copy = renamed({ ...thing, id, x: rounded(thing.x + aside) }, names);
    names.add(nameOf(copy));
    return copy;
  });
  const whole = groups.filter((one) => one.every((id) => ids.has(id))).map((one) => one.map((id) => /** @type {string} */ (ids.get(id))));
  const more = withThings(house, floor, (old) => [...old, ...copies]);
  return {
    house: whole.length > 0 ? { ...more, table: { ...more.table, groups: [...house.table?.groups ?? [], ...whole] } } : more,
    ids: new Set(ids.values()),
  };
}

/**
 * How far to the right copies must move to cover no seats, and nothing of their own kind.
 * @param {Thing[]} copies
 * @param {Thing[]} things those on the floor
 */
function distanceToFreeSpace(copies, things) {
  const box = boxAround(copies);
  if (!box) {
    return 0;
  }
  const solid = new Set(['block', 'table', 'booth', ...copies.map(({ kind, type }) => kind ?? type)]);
  const obstacles = things.filter(({ kind, type }) => solid.has(kind ?? type)).flatMap((thing) => boxAround([thing]) ?? [])
    .filter(({ top, bottom }) => top <= box.bottom && bottom >= box.top).sort((one, other) => one.left - other.left);
  let distance = 0;
  for (const { left, right } of obstacles) {
    if (left <= box.right + distance && right >= box.left + distance) {
      distance = Math.ceil(right - box.left) + COPY_GAP;
    }
  }
  return distance;
}

/**
 * What tells a thing's places from those of others.
 * @param {Thing} thing
 */
const nameOf = ({ type, section = '', name = '' }) => (type === 'block' ? `${section}\n` : `${section}\n${name}`);

/**
 * A thing under the next name that nothing has.
 * @param {Thing} thing
 * @param {Set<string>} taken
 * @returns {Thing}
 */
export function renamed(thing, taken) {
  if (thing.type === 'shape' || thing.type === 'text') {
    return thing;
  }
  const field = thing.type === 'block' ? 'section' : 'name';
  let free = thing;
  while (taken.has(nameOf(free))) {
    free = { ...free, [field]: nextName(free[field] ?? '') };
  }
  return free;
}

/**
 * "Table 9" comes before "Table 10", "Stalls" before "Stalls 2".
 * @param {string} name
 */
export function nextName(name) {
  const [, start, digits] = name.match(/^(.*?)(\d{0,9})$/s) ?? ['', name, ''];
  return digits ? start + String(Number(digits) + 1).padStart(digits.length, '0') : `${name} 2`.trim();
}
