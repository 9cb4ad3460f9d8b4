// @ts-check
import { newId } from './house-model.js';
import { rounded } from './house-edits.js';

/** Things that are drawn corner by corner. */

/** @typedef {import('./house-model.js').Thing} Thing */
/** @typedef {import('./house-model.js').Point} Point */

const WALL_WIDTH = 20;

/**
 * A thing whose corners were drawn on the floor: its own x, y is the middle of them.
 * @param {Omit<Thing, 'id' | 'x' | 'y'>} thing
 * @param {Point[]} corners
 * @returns {Thing}
 */
export function drawn(thing, corners) {
  const outline = thing.kind === 'wall' ? thick(corners, WALL_WIDTH / 2) : corners;
  const xs = outline.map(([x]) => x);
  const ys = outline.map(([, y]) => y);
  const x = rounded((Math.min(...xs) + Math.max(...xs)) / 2);
  const y = rounded((Math.min(...ys) + Math.max(...ys)) / 2);
  return { ...thing, id: newId(), x, y, outline: outline.map(([cornerX, cornerY]) => [rounded(cornerX - x), rounded(cornerY - y)]) };
}

/**
 * The corners of a wall along a line.
 * @param {Point[]} line
 * @param {number} half of its width
 * @returns {Point[]}
 */
function thick(line, half) {
  const sides = line.map(([x, y], at) => {
    const before = line[at - 1] ?? line[at];
    const after = line[at + 1] ?? line[at];
    const [inX, inY] = unit(x - before[0], y - before[1]);
    const [outX, outY] = unit(after[0] - x, after[1] - y);
    const [alongX, alongY] = unit(inX + outX, inY + outY);
    const stretch = half / Math.max(0.3, at === 0 || at === line.length - 1 ? 1 : alongX * outX + alongY * outY);
    return /** @type {[Point, Point]} */ ([[x - alongY * stretch, y + alongX * stretch], [x + alongY * stretch, y - alongX * stretch]]);
  });
  return [...sides.map(([left]) => left), ...sides.map(([, right]) => right).reverse()];
}

/** @type {(x: number, y: number) => Point} */
function unit(x, y) {
  const length = Math.hypot(x, y);
  return length > 0 ? [x / length, y / length] : [0, 0];
}

/**
 * The corners of a rectangle around a point.
 * @param {number} x
 * @param {number} y
 * @param {number} width
 * @param {number} height
 * @returns {Point[]}
 */
export const rectangleAt = (x, y, width, height) => [
  [x - width / 2, y - height / 2], [x + width / 2, y - height / 2], [x + width / 2, y + height / 2], [x - width / 2, y + height / 2],
];
