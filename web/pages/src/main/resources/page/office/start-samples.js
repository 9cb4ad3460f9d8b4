// @ts-check

/** The sample halls that come with Seatkeeper, and their small pictures. */

/** @typedef {{type: string, x: number, y: number} & Record<string, any>} Thing */
/** @typedef {{x: number, y: number}} Point */

export const SAMPLES = ['theatre', 'club', 'arena'];

/** A Seats.io drawing has seats 20 apart, Seatkeeper's own counts centimetres. */
const CENTIMETRES = 2.75;

/** @param {string} sample */
export async function readSample(sample) {
  const answer = await fetch(new URL(`${sample}.json`, import.meta.url));
  return answer.json();
}

/**
 * A sample as the picture needs it. What is sold is what the node reads from the sample itself.
 * @param {any} sample a drawing as Seats.io has them, as far as the samples use it
 */
export function pictured({ name, categories, subChart }) {
  return {
    name,
    categories: categories.list.map((/** @type {any} */ { key, color }) => ({ key: String(key), color })),
    floors: [{ things: chartsOf(subChart).flatMap(thingsOf) }],
  };
}

/**
 * The chart and its sections', each with the category that its section has.
 * @param {any} subChart
 * @returns {any[]}
 */
function chartsOf(subChart) {
  return [subChart, ...(subChart.sections ?? []).map((/** @type {any} */ section) => ({ ...section.subChart, categoryKey: section.categoryKey }))];
}

/**
 * @param {any} chart
 * @returns {Thing[]}
 */
function thingsOf({ rows = [], tables = [], booths = [], generalAdmissionAreas = [], shapes = [], categoryKey: usual }) {
  return [
    ...shapes.map((/** @type {any} */ shape) => ({ ...boxed(shape), type: 'shape', kind: shape.label === 'STAGE' ? 'stage' : 'other' })),
    ...generalAdmissionAreas.map((/** @type {any} */ area) => ({ ...boxed(area), type: 'area', name: area.label })),
    ...booths.map((/** @type {any} */ booth) => ({ ...boxed(booth), type: 'booth', name: booth.label })),
    ...tables.map((/** @type {any} */ table) => ({ ...boxed(table), type: 'table', shape: table.radius1 ? 'round' : 'long' })),
    { type: 'block', x: 0, y: 0, rows: [...rows, ...tables].map(({ seats, categoryKey }) => ({ name: '', seats: seats.map((/** @type {any} */ seat) =>
      ({ ...scaled(seat), category: String(seat.categoryKey ?? categoryKey ?? usual) })) })) },
  ];
}

/** @param {any} thing */
function boxed({ center = { x: 0, y: 0 }, width = 0, height = 0, radius1 = 0, rotationAngle = 0, points, categoryKey }) {
  return {
    ...scaled(center),
    turn: rotationAngle,
    width: (width || 2 * radius1) * CENTIMETRES,
    height: (height || 2 * radius1) * CENTIMETRES,
    category: String(categoryKey),
    outline: points?.map((/** @type {Point} */ { x, y }) => [x * CENTIMETRES, y * CENTIMETRES]),
  };
}

/** @param {Point} point */
const scaled = ({ x, y }) => ({ x: x * CENTIMETRES, y: y * CENTIMETRES });

/**
 * As the node counts them: what is sold as a whole is one.
 * @param {any} sample
 */
export function placesOf({ subChart }) {
  return chartsOf(subChart).reduce((sum, { rows = [], tables = [], booths = [], generalAdmissionAreas = [] }) => sum + booths.length
    + [...rows, ...tables].reduce((seats, row) => seats + (row.bookAsAWhole ? 1 : row.seats.length), 0)
    + generalAdmissionAreas.reduce((/** @type {number} */ people, /** @type {any} */ area) => people + area.capacity, 0), 0);
}
