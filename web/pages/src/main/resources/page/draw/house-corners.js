// @ts-check
import { rounded } from './house-edits.js';
import { figureOf, onFloor } from './house-figure.js';

/** What can be done to the corners of an area or shape. Once it is open, they are chosen and moved as seats are. */

/** @typedef {import('./house-model.js').Thing} Thing */
/** @typedef {import('./house-model.js').Point} Point */

const LEAST_CORNERS = 3;

/** @param {Thing} thing */
export const hasCorners = ({ type, outline = [] }) => (type === 'area' || type === 'shape') && outline.length > 0;

/**
 * What is inside of a thing that one can open: seats, or corners.
 * @param {Thing} thing
 * @returns {{x: number, y: number, name: string}[]}
 */
export const partsOf = (thing) => (hasCorners(thing)
  ? (thing.outline ?? []).map(([x, y], at) => ({ x, y, name: String(at + 1) })) : figureOf(thing).seats);

/**
 * The seats or corners of a thing in a box on the floor.
 * @param {Thing} thing
 * @param {import('./house-figure.js').Box} box
 */
export function partsIn(thing, { left, top, right, bottom }) {
  return partsOf(thing).flatMap((part, at) => {
    const [x, y] = onFloor(thing, part.x, part.y);
    return x >= left && x <= right && y >= top && y <= bottom ? [at] : [];
  });
}

/**
 * @param {Thing} thing
 * @param {ReadonlySet<number>} chosen
 * @param {number} dx in the thing's own directions
 * @param {number} dy
 * @returns {Thing}
 */
export const moveCorners = (thing, chosen, dx, dy) =>
  ({ ...thing, outline: thing.outline?.map(([x, y], at) => (chosen.has(at) ? [rounded(x + dx), rounded(y + dy)] : [x, y])) });

/**
 * Takes corners away, unless too few would be left.
 * @param {Thing} thing
 * @param {ReadonlySet<number>} chosen
 * @returns {Thing}
 */
export const removeCorners = (thing, chosen) =>
  (canRemove(thing, chosen) ? { ...thing, outline: thing.outline?.filter((_, at) => !chosen.has(at)) } : thing);

/** @param {Thing} thing @param {ReadonlySet<number>} chosen */
export const canRemove = ({ outline = [] }, chosen) => chosen.size > 0 && outline.length - chosen.size >= LEAST_CORNERS;

/**
 * Adds a corner in the middle of the side behind another one.
 * @param {Thing} thing
 * @param {number} before
 * @returns {Thing}
 */
export function addCorner(thing, before) {
  const { outline = [] } = thing;
  return { ...thing, outline: outline.toSpliced(before + 1, 0, middleOfSide(outline, before)) };
}

/** @param {Point[]} outline @param {number} at @returns {Point} */
export function middleOfSide(outline, at) {
  const [x1, y1] = outline[at];
  const [x2, y2] = outline[(at + 1) % outline.length];
  return [rounded((x1 + x2) / 2), rounded((y1 + y2) / 2)];
}
