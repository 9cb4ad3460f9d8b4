// @ts-check

/** How the chairs stand around a table. Lengths are centimetres; the table's x, y is its middle, the stage is above it. */

/**
 * @typedef {object} TablePlan
 * @property {'round' | 'long'} shape
 * @property {number} chairs
 * @property {number | null} width null: as wide as its chairs need
 * @property {number | null} height
 * @property {boolean} openFront whether nobody sits with the back to the stage
 * @property {boolean} ends whether somebody sits at each end of a long table
 * @property {number} firstSeat
 */

/** @typedef {{name: string, x: number, y: number}} Chair */

/** @type {Readonly<TablePlan>} */
export const FIRST_TABLE = Object.freeze({
  shape: 'round',
  chairs: 8,
  width: null,
  height: null,
  openFront: false,
  ends: false,
  firstSeat: 1,
});

const MOST_CHAIRS = 100;
/** What a person needs at a table's edge. */
const ELBOWS = 60;
/** From the table's edge to the middle of a chair. */
const REACH = 25;
const LEAST_WIDTH = 70;
const LONG_HEIGHT = 80;
/** The part of a round table at which chairs stand where its front is open. */
const OPEN_SHARE = 0.62;

/**
 * A table with its chairs: the fields of the drawing format that its plan decides.
 * @param {Partial<TablePlan>} some what it leaves out is as in `FIRST_TABLE`
 */
export function tableOf(some = {}) {
  const plan = wholeTable(some);
  return { shape: plan.shape, width: plan.width, height: plan.height, seats: chairsOf(plan) };
}

/**
 * The chairs of a table, clockwise.
 * @param {Partial<TablePlan>} some what it leaves out is as in `FIRST_TABLE`
 * @returns {Chair[]}
 */
export function chairsOf(some = {}) {
  const plan = wholeTable(some);
  const places = plan.shape === 'long' ? alongSides(plan) : around(plan);
  return places.map(([x, y], at) => ({ name: String(plan.firstSeat + at), x: rounded(x), y: rounded(y) }));
}

/** @param {Partial<TablePlan>} some */
function wholeTable(some) {
  const plan = { ...FIRST_TABLE, ...some };
  const chairs = Math.min(MOST_CHAIRS, Math.max(1, Math.round(Number(plan.chairs)) || FIRST_TABLE.chairs));
  const usual = usualSize({ ...plan, chairs });
  return { ...plan, chairs, width: plan.width || usual.width, height: plan.height || (plan.shape === 'round' && plan.width) || usual.height };
}

/** @param {TablePlan} plan */
function usualSize(plan) {
  if (plan.shape === 'long') {
    return { width: Math.max(LEAST_WIDTH, ELBOWS * Math.max(...sidesOf(plan).slice(0, 2))), height: LONG_HEIGHT };
  }
  const around = (plan.chairs * ELBOWS) / (plan.openFront ? OPEN_SHARE : 1);
  const width = Math.max(LEAST_WIDTH, Math.round(around / Math.PI));
  return { width, height: width };
}

/**
 * @param {{chairs: number, width: number, height: number, openFront: boolean}} plan
 * @returns {[number, number][]}
 */
function around({ chairs, width, height, openFront }) {
  return Array.from({ length: chairs }, (_, at) => {
    const share = openFront ? (1 - OPEN_SHARE) / 2 + (OPEN_SHARE * (at + 0.5)) / chairs : at / chairs;
    const angle = 2 * Math.PI * share;
    return [(width / 2 + REACH) * Math.sin(angle), -(height / 2 + REACH) * Math.cos(angle)];
  });
}

/**
 * How many chairs a long table has in front, behind, at the right and at the left.
 * @param {Pick<TablePlan, 'chairs' | 'openFront' | 'ends'>} plan
 */
function sidesOf({ chairs, openFront, ends }) {
  const right = ends && chairs > 1 ? 1 : 0;
  const left = ends && chairs > 2 ? 1 : 0;
  const front = openFront ? 0 : Math.ceil((chairs - right - left) / 2);
  return [front, chairs - right - left - front, right, left];
}

/**
 * @param {{chairs: number, width: number, height: number, openFront: boolean, ends: boolean}} plan
 * @returns {[number, number][]}
 */
function alongSides(plan) {
  const { width, height } = plan;
  const [front, behind, right, left] = sidesOf(plan);
  /** @type {(count: number, y: number) => [number, number][]} */
  const side = (count, y) => Array.from({ length: count }, (_, at) => [((at + 0.5) / count - 0.5) * width, y]);
  return [
    ...side(front, -height / 2 - REACH),
    ...Array.from({ length: right }, () => /** @type {[number, number]} */ ([width / 2 + REACH, 0])),
    ...side(behind, height / 2 + REACH).reverse(),
    ...Array.from({ length: left }, () => /** @type {[number, number]} */ ([-width / 2 - REACH, 0])),
  ];
}

/** @param {number} length */
const rounded = (length) => Math.round(length * 10) / 10 || 0;
