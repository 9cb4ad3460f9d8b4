// @ts-check

/**
 * @typedef {{left: number, top: number, right: number, bottom: number}} Box
 * @typedef {import('./map-chart.js').Chart} Chart
 */

/** @type {WeakMap<Chart, Box[]>} */
const boxesOf = new WeakMap();

/** @param {number[][]} points @param {number} margin @returns {Box} */
function boxOf(points, margin) {
  const [xs, ys] = [0, 1].map((axis) => points.map((point) => point[axis]));
  return { left: Math.min(...xs) - margin, top: Math.min(...ys) - margin, right: Math.max(...xs) + margin, bottom: Math.max(...ys) + margin };
}

/**
 * Places section names where they cover no seats and no other name: above the section, else below it, else at its centre.
 * @param {Chart} chart
 * @returns {(index: number, height: number) => number} the y for a block's name of a height, both in chart units
 */
export function namePlacer(chart) {
  const boxes = boxesOf.get(chart) ?? [
    ...chart.blocks.map(({ hull }) => boxOf(hull, chart.radius)),
    ...[...chart.crowds.values()].map(({ outline }) => boxOf(Array.from({ length: outline.length / 2 }, (_, at) => [outline[2 * at], outline[2 * at + 1]]), 0)),
    ...chart.decorations.map(({ x, y, width, height: depth }) => boxOf([[x, y], [x + width, y + depth]], 0)),
  ];
  boxesOf.set(chart, boxes);
  const taken = [...boxes];
  return (index, height) => {
    const { label, x, y } = chart.blocks[index];
    const halfWidth = label.length * height * 0.3;
    const free = [boxes[index].top - height * 0.6, boxes[index].bottom + height * 0.6]
      .map((at) => boxOf([[x - halfWidth, at], [x + halfWidth, at]], height / 2))
      .find((name) => taken.every((box) => name.right < box.left || name.left > box.right || name.bottom < box.top || name.top > box.bottom));
    if (!free) {
      return y;
    }
    taken.push(free);
    return (free.top + free.bottom) / 2;
  };
}
