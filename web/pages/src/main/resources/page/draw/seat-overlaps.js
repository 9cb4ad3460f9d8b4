// @ts-check
import { figureOf, onFloor } from './house-figure.js';

/** @typedef {import('./house-model.js').Thing} Thing */
/** @typedef {{thing: Thing, index: number, x: number, y: number, radius: number, overlaps: boolean}} Circle */

/** In radii. Slightly less than two, so that seats that only touch are not reported. */
const MIN_DISTANCE = 1.8;

/**
 * Finds the seats of a floor that overlap another seat, in linear time.
 * @param {Thing[]} things
 * @returns {Map<Thing, number[]>} seat indexes, counted over all rows
 */
export function overlappingSeats(things) {
  const circles = things.flatMap((thing) => {
    const { seats, radius } = figureOf(thing);
    return seats.map((seat, index) => {
      const [x, y] = onFloor(thing, seat.x, seat.y);
      return { thing, index, x, y, radius, overlaps: false };
    });
  });
  // Imported charts have their own units, and a lone seat has no neighbour to take its size from.
  const grid = new SeatGrid(circles.reduce((sum, { radius }) => sum + radius, 0) / circles.length);
  // The grid takes only seats that are clear of each other, so a pile of seats cannot fill a cell.
  const leftOut = [];
  for (const circle of circles) {
    grid.markOverlaps(circle);
    if (circle.overlaps) {
      leftOut.push(circle);
    } else {
      grid.add(circle);
    }
  }
  // These may also overlap seats that were added after them.
  leftOut.forEach((circle) => grid.markOverlaps(circle));
  /** @type {Map<Thing, number[]>} */
  const found = new Map();
  circles.filter(({ overlaps }) => overlaps).forEach(({ thing, index }) => append(found, thing, index));
  return found;
}

/** A spatial hash in which overlapping seats are in the same or adjacent cells. */
class SeatGrid {
  /** @param {number} maxRadius larger seats count as this large */
  constructor(maxRadius) {
    this.maxRadius = maxRadius;
    /** @type {Map<number, Circle[]>} */
    this.cells = new Map();
  }

  /** Keys wrap around to stay small integers; distant seats may share one. @param {Circle} circle */
  keyOf({ x, y }, right = 0, down = 0) {
    const size = this.maxRadius * MIN_DISTANCE;
    return (((Math.floor(x / size) + right) & 0x7fff) << 15) | ((Math.floor(y / size) + down) & 0x7fff);
  }

  /** @param {Circle} circle */
  add(circle) {
    append(this.cells, this.keyOf(circle), circle);
  }

  /** @param {Circle} circle one that is not in the grid */
  markOverlaps(circle) {
    for (let cell = 0; cell < 9; cell++) {
      for (const other of this.cells.get(this.keyOf(circle, (cell % 3) - 1, Math.floor(cell / 3) - 1)) ?? []) {
        const limit = MIN_DISTANCE * Math.min(circle.radius, other.radius, this.maxRadius);
        if ((circle.x - other.x) ** 2 + (circle.y - other.y) ** 2 < limit ** 2) {
          circle.overlaps = true;
          other.overlaps = true;
        }
      }
    }
  }
}

/** @template K, V @param {Map<K, V[]>} lists @param {K} key @param {V} value */
function append(lists, key, value) {
  const list = lists.get(key);
  if (list) {
    list.push(value);
  } else {
    lists.set(key, [value]);
  }
}
