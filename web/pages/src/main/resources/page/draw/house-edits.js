// @ts-check
import { mirroredSeats } from './block-plan.js';
import { boxAround, figureOf, onFloor } from './house-figure.js';

/** What can be done to things: each answers a new house, and leaves the one that it is given. */

/** @typedef {import('./house-model.js').House} House */
/** @typedef {import('./house-model.js').Thing} Thing */
/** @typedef {import('./house-model.js').Floor} Floor */
/** @typedef {import('./house-model.js').Category} Category */
/** @typedef {'left' | 'middle' | 'right' | 'top' | 'centre' | 'bottom'} Side */

/**
 * A length as it is written down: a millimetre is enough.
 * @param {number} length
 */
export const rounded = (length) => Math.round(length * 10) / 10 || 0;

/**
 * Puts something else in the place of a floor's things.
 * @param {House} house
 * @param {number} floor
 * @param {(things: Thing[]) => Thing[]} change
 * @returns {House}
 */
export function withThings(house, floor, change) {
  return { ...house, floors: house.floors.map((one, at) => (at === floor ? { ...one, things: change(one.things) } : one)) };
}

/**
 * Changes some things of a floor.
 * @param {House} house
 * @param {number} floor
 * @param {ReadonlySet<string>} ids
 * @param {(thing: Thing) => Thing} change
 */
export const changeThings = (house, floor, ids, change) =>
  withThings(house, floor, (things) => things.map((thing) => (ids.has(thing.id) ? change(thing) : thing)));

/** @type {(dx: number, dy: number) => (thing: Thing) => Thing} */
export const moved = (dx, dy) => (thing) => ({ ...thing, x: rounded(thing.x + dx), y: rounded(thing.y + dy) });

/**
 * Turns around a point of the floor.
 * @param {number} degrees
 * @param {{x: number, y: number}} pivot
 * @returns {(thing: Thing) => Thing}
 */
export const turned = (degrees, pivot) => (thing) => {
  const [x, y] = onFloor({ ...pivot, turn: degrees }, thing.x - pivot.x, thing.y - pivot.y);
  return { ...thing, x: rounded(x), y: rounded(y), turn: wholeTurn((thing.turn ?? 0) + degrees) };
};

/**
 * Swaps left and right. Each seat keeps its name.
 * @param {number} axis the x of a vertical line on the floor
 * @returns {(thing: Thing) => Thing}
 */
export const mirrored = (axis) => (thing) => ({
  ...thing,
  x: rounded(2 * axis - thing.x),
  turn: wholeTurn(-(thing.turn ?? 0)),
  ...(thing.rows && { rows: thing.rows.map((row) => ({ ...row, seats: mirroredSeats(row.seats) })) }),
  ...(thing.rows && thing.plan && { plan: { ...thing.plan, mirrored: !thing.plan.mirrored } }),
  ...(thing.seats && { seats: mirroredSeats(thing.seats) }),
  ...(thing.outline && { outline: thing.outline.map(([x, y]) => [-x || 0, y]) }),
});

/**
 * Degrees from 0 up to 360.
 * @param {number} degrees
 */
export const wholeTurn = (degrees) => rounded(((degrees % 360) + 360) % 360) % 360;

/**
 * The point that things turn around together. That of a single one stays where it is, however often it is turned.
 * @param {Thing[]} things
 */
export function pivotOf(things) {
  if (things.length === 1) {
    const [x, y] = onFloor(things[0], ...figureOf(things[0]).middle);
    return { x, y };
  }
  const box = boxAround(things);
  return { x: box ? (box.left + box.right) / 2 : 0, y: box ? (box.top + box.bottom) / 2 : 0 };
}

/**
 * Puts things on one line; those of a group stay as they are to each other.
 * @param {House} house
 * @param {number} floor
 * @param {ReadonlySet<string>} ids
 * @param {Side} side
 */
export function align(house, floor, ids, side) {
  const parties = partiesOf(house, floor, ids);
  const whole = boxAround(parties.flat());
  return whole ? shift(house, floor, parties, (box) => {
    switch (side) {
      case 'left':
        return [whole.left - box.left, 0];
      case 'right':
        return [whole.right - box.right, 0];
      case 'middle':
        return [(whole.left + whole.right - box.left - box.right) / 2, 0];
      case 'top':
        return [0, whole.top - box.top];
      case 'bottom':
        return [0, whole.bottom - box.bottom];
      default:
        return [0, (whole.top + whole.bottom - box.top - box.bottom) / 2];
    }
  }) : house;
}

/**
 * Leaves the same gap between things, from the first to the last.
 * @param {House} house
 * @param {number} floor
 * @param {ReadonlySet<string>} ids
 * @param {'across' | 'down'} way
 */
export function distribute(house, floor, ids, way) {
  const parties = partiesOf(house, floor, ids);
  const start = way === 'across' ? 'left' : 'top';
  const end = way === 'across' ? 'right' : 'bottom';
  const boxes = parties.map((things) => boxAround(things) ?? { left: 0, top: 0, right: 0, bottom: 0 });
  const order = boxes.map((_, at) => at).sort((one, other) => boxes[one][start] + boxes[one][end] - boxes[other][start] - boxes[other][end]);
  if (order.length < 3) {
    return house;
  }
  const first = boxes[order[0]][start];
  const last = boxes[/** @type {number} */ (order.at(-1))][end];
  const gap = (last - first - boxes.reduce((sum, box) => sum + box[end] - box[start], 0)) / (order.length - 1);
  /** @type {Map<object, number>} */
  const begins = new Map();
  let at = first;
  for (const index of order) {
    begins.set(parties[index], at);
    at += boxes[index][end] - boxes[index][start] + gap;
  }
  return shift(house, floor, parties, (box, party) => {
    const by = /** @type {number} */ (begins.get(party)) - box[start];
    return way === 'across' ? [by, 0] : [0, by];
  });
}

/**
 * @param {House} house
 * @param {number} floor
 * @param {Thing[][]} parties
 * @param {(box: import('./house-figure.js').Box, party: Thing[]) => [number, number]} way
 */
function shift(house, floor, parties, way) {
  const changes = new Map();
  for (const party of parties) {
    const box = boxAround(party);
    const change = box && moved(...way(box, party));
    party.forEach(({ id }) => changes.set(id, change));
  }
  return withThings(house, floor, (things) => things.map((thing) => changes.get(thing.id)?.(thing) ?? thing));
}

/**
 * Some things, those of a group together.
 * @param {House} house
 * @param {number} floor
 * @param {ReadonlySet<string>} ids
 */
function partiesOf(house, floor, ids) {
  /** @type {Map<unknown, Thing[]>} */
  const parties = new Map();
  for (const thing of house.floors[floor].things) {
    if (ids.has(thing.id)) {
      const key = groupOf(house, thing.id) ?? thing.id;
      parties.set(key, [...parties.get(key) ?? [], thing]);
    }
  }
  return [...parties.values()];
}

/**
 * The group that a thing belongs to.
 * @param {House} house
 * @param {string} id
 */
export const groupOf = ({ table }, id) => table?.groups?.find((group) => group.includes(id));

/**
 * Makes some things a group, which is chosen and moved together; or, with `parts`, single things again.
 * @param {House} house
 * @param {ReadonlySet<string>} ids
 * @param {boolean} parts
 * @returns {House}
 */
export function group(house, ids, parts = false) {
  const others = (house.table?.groups ?? []).map((one) => one.filter((id) => !ids.has(id))).filter((one) => one.length > 1);
  return { ...house, table: { ...house.table, groups: parts || ids.size < 2 ? others : [...others, [...ids]] } };
}

/**
 * @param {House} house
 * @param {number} floor
 * @param {ReadonlySet<string>} ids
 */
export const remove = (house, floor, ids) =>
  withThings(house.table?.groups ? group(house, ids, true) : house, floor, (things) => things.filter(({ id }) => !ids.has(id)));

/**
 * Gives things a category; what their rows and seats had of their own goes.
 * @param {string} category
 * @returns {(thing: Thing) => Thing}
 */
export const painted = (category) => (thing) => {
  if (thing.type === 'shape' || thing.type === 'text') {
    return thing;
  }
  /** @type {(seat: import('./house-model.js').Seat) => import('./house-model.js').Seat} */
  const plain = (seat) => (seat.category === undefined ? seat : withoutCategory(seat));
  return {
    ...thing,
    category,
    ...(thing.rows?.some(({ seats }) => seats.some((seat) => seat.category !== undefined))
      && { rows: thing.rows.map((row) => ({ ...row, seats: row.seats.map(plain) })) }),
    ...(thing.seats && { seats: thing.seats.map(plain) }),
  };
};

/** @param {import('./house-model.js').Seat} seat */
function withoutCategory(seat) {
  const plain = { ...seat };
  delete plain.category;
  return plain;
}
