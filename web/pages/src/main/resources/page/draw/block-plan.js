// @ts-check
import { rowNames, seatNumbers } from './block-names.js';
import { wheelchairMarks } from './plan-wheelchairs.js';

export { chairsOf, tableOf } from './table-plan.js';

/**
 * How a block of seats is made of a few choices. Lengths are centimetres. The block's own x, y is the
 * middle of its front row; the stage is above it, where y is smaller.
 */

/**
 * @typedef {object} BlockPlan
 * @property {number} rows
 * @property {number} seats in the front row
 * @property {number | null} lastSeats in the last row, where the block is a fan; null: as many as in front
 * @property {number} seatGap from the middle of a seat to the next one's
 * @property {number} rowGap from row to row
 * @property {number} curve the degrees of a circle that the front row goes around the stage; 0: straight
 * @property {{after: number, width: number}[]} aisles after so many seats of the front row, counted from the left
 * @property {boolean} stagger whether each row looks between the heads of the one before
 * @property {{row: number, seat: number}[]} skipped where no seat is: row from the front, seat from the left, both from 1
 * @property {boolean} skippedCount whether a seat that is not there uses up its number
 * @property {'letters' | 'clear-letters' | 'numbers'} rowNames clear letters are those without I and O
 * @property {'front' | 'back'} rowsFrom where the first name is
 * @property {string} firstRow
 * @property {boolean} doubled whether AA is followed by BB, not by AB
 * @property {'left' | 'right' | 'middle' | 'odd-even' | 'even-odd'} seatNumbers where the first number is, as seen by who
 *   looks at the stage; odd-even: from the middle, odd ones to the left and even ones to the right
 * @property {number} firstSeat
 * @property {boolean} restarts whether the numbers behind each aisle begin a new hundred
 * @property {number} wheelchairs places for them, at the ends of a row
 * @property {number} wheelchairRow that row, from the front
 * @property {Exception[]} exceptions
 * @property {boolean} [mirrored] whether left and right are swapped in all of the above
 */

/**
 * A row, or with `seat` a seat, that has another name. Other fields of a seat's exception are the seat's, those of a
 * row's, such as a category, its seats'. Both count from 1, from the front and from the left.
 * @typedef {{row: number, seat?: number, name?: string} & Record<string, unknown>} Exception
 */

/** @typedef {{name: string, x: number, y: number} & Record<string, unknown>} Seat */
/** @typedef {{name: string, seats: Seat[]} & Record<string, unknown>} Row */

/** @type {Readonly<BlockPlan>} */
export const FIRST_PLAN = Object.freeze({
  rows: 10,
  seats: 20,
  lastSeats: null,
  seatGap: 55,
  rowGap: 90,
  curve: 0,
  aisles: [],
  stagger: false,
  skipped: [],
  skippedCount: true,
  rowNames: 'letters',
  rowsFrom: 'front',
  firstRow: '',
  doubled: false,
  seatNumbers: 'left',
  firstSeat: 1,
  restarts: false,
  wheelchairs: 0,
  wheelchairRow: 1,
  exceptions: [],
});

export const MOST_ROWS = 200;
export const MOST_SEATS = 500;
export const MOST_WHEELCHAIRS = 50;
/** The largest curve that the editor offers, in degrees. */
export const MAX_CURVE = 180;
/** No row comes nearer to itself than this. */
const WIDEST_DEGREES = 330;

/**
 * A plan with all that it leaves out, and within what can be drawn.
 * @param {Partial<BlockPlan>} plan
 * @returns {BlockPlan}
 */
export function wholePlan(plan = {}) {
  const whole = { ...FIRST_PLAN, ...plan };
  const rows = within(whole.rows, 1, MOST_ROWS, FIRST_PLAN.rows);
  return {
    ...whole,
    rows,
    seats: within(whole.seats, 1, MOST_SEATS, FIRST_PLAN.seats),
    lastSeats: whole.lastSeats === null ? null : within(whole.lastSeats, 1, MOST_SEATS, FIRST_PLAN.seats),
    seatGap: within(whole.seatGap, 20, 1000, FIRST_PLAN.seatGap),
    rowGap: within(whole.rowGap, 20, 2000, FIRST_PLAN.rowGap),
    curve: within(whole.curve, 0, WIDEST_DEGREES, 0),
    firstSeat: within(whole.firstSeat, 0, 100_000, 1),
    wheelchairs: within(whole.wheelchairs, 0, MOST_WHEELCHAIRS, 0),
    wheelchairRow: within(whole.wheelchairRow, 1, rows, 1),
  };
}

/**
 * @param {unknown} value
 * @param {number} least
 * @param {number} most
 * @param {number} usual
 */
function within(value, least, most, usual) {
  const number = value === '' || value === null ? NaN : Math.round(Number(value));
  return Number.isFinite(number) ? Math.min(most, Math.max(least, number)) : usual;
}

/**
 * The rows of a block as the drawing format has them, the front row first.
 * @param {Partial<BlockPlan>} some what it leaves out is as in `FIRST_PLAN`
 * @returns {Row[]}
 */
export function rowsOf(some = {}) {
  const plan = wholePlan(some);
  const names = rowNames(plan);
  const offsets = names.map((_, at) => offsetsOf(plan, partsOf(plan, at)));
  const radius = radiusOf(plan, offsets);
  return names.map((name, at) => {
    const { name: own = name, shown, ...each } = exceptionOf(plan, at + 1);
    const seats = seatsOf(plan, at, offsets[at], radius).map((seat) => ({ ...each, ...seat }));
    return { name: own, ...(shown ? { shown } : {}), seats: plan.mirrored ? mirroredSeats(seats) : seats };
  });
}

/** @template {{x: number}} S @param {S[]} seats */
export const mirroredSeats = (seats) => seats.map((seat) => ({ ...seat, x: -seat.x || 0 }));

/** @type {WeakMap<object, boolean>} */
const asPlanned = new WeakMap();

/** Whether no seat was edited individually. @param {Partial<BlockPlan>} plan @param {import('./house-model.js').Row[]} rows */
export function isAsPlanned(plan, rows) {
  let same = asPlanned.get(rows);
  if (same === undefined) {
    same = JSON.stringify(rowsOf(plan)) === JSON.stringify(rows);
    asPlanned.set(rows, same);
  }
  return same;
}

/**
 * How many seats stand between a row's aisles. In a fan each of these parts grows by itself, so that
 * aisles stay straight.
 * @param {BlockPlan} plan
 * @param {number} row
 */
export function partsOf({ rows, seats, lastSeats, aisles }, row) {
  const last = lastSeats ?? seats;
  const share = rows > 1 ? row / (rows - 1) : 0;
  const cuts = [...new Set(aisles.map(({ after }) => after))].filter((after) => after > 0 && after < seats).sort((one, other) => one - other);
  const ends = [...cuts, seats];
  const lastEnds = ends.map((end) => Math.round((end * last) / seats));
  return ends.map((end, at) => {
    const part = end - (ends[at - 1] ?? 0);
    const lastPart = lastEnds[at] - (lastEnds[at - 1] ?? 0);
    return Math.round(part + share * (lastPart - part));
  });
}

/**
 * How far along its row each seat stands, from the row's middle.
 * @param {BlockPlan} plan
 * @param {number[]} parts
 */
function offsetsOf({ seats, seatGap, aisles }, parts) {
  const widths = aisles.filter(({ after }) => after > 0 && after < seats).sort((one, other) => one.after - other.after)
    .filter(({ after }, at, all) => after !== all[at - 1]?.after).map(({ width }) => within(width, 0, 5000, 100));
  let along = 0;
  const offsets = parts.flatMap((part, at) => {
    along += at > 0 ? widths[at - 1] : 0;
    return Array.from({ length: part }, () => (along += seatGap) - seatGap);
  });
  const middle = ((offsets[0] ?? 0) + (offsets.at(-1) ?? 0)) / 2;
  return offsets.map((offset) => offset - middle);
}

/**
 * The radius of the front row; infinite for straight rows. Those behind it have the same centre.
 * @param {BlockPlan} plan
 * @param {number[][]} offsets
 */
function radiusOf({ curve, rowGap, seatGap }, offsets) {
  if (curve === 0) {
    return Infinity;
  }
  const lengths = offsets.map((row) => (row.at(-1) ?? 0) - (row[0] ?? 0) + seatGap);
  const least = lengths.map((length, at) => length / radians(WIDEST_DEGREES) - at * rowGap);
  return Math.max(lengths[0] / radians(curve), ...least);
}

/** @param {number} degrees */
const radians = (degrees) => (degrees * Math.PI) / 180;
/** Millimetres are enough. */
const rounded = (/** @type {number} */ length) => Math.round(length * 10) / 10 || 0;

/**
 * @param {BlockPlan} plan
 * @param {number} row
 * @param {number[]} offsets
 * @param {number} radius
 * @returns {Seat[]}
 */
function seatsOf(plan, row, offsets, radius) {
  const { rowGap, seatGap, stagger, skipped, skippedCount } = plan;
  const shift = stagger ? (row % 2 === 0 ? -seatGap : seatGap) / 4 : 0;
  const missing = new Set(skipped.filter((place) => place.row === row + 1).map(({ seat }) => seat));
  const there = offsets.map((offset, at) => ({ seat: at + 1, along: offset + shift })).filter(({ seat }) => !missing.has(seat));
  const parts = partsOf(plan, row);
  const numbers = skippedCount ? seatNumbers(plan, parts) : seatNumbers(plan, withoutMissing(parts, missing));
  const marks = row + 1 === plan.wheelchairRow ? wheelchairMarks(plan.wheelchairs, there.map(({ along }) => along), seatGap) : [];
  return there.map(({ seat, along }, at) => ({
    name: String(numbers[skippedCount ? seat - 1 : at]),
    ...placed(along, row * rowGap, radius),
    ...marks[at],
    ...exceptionOf(plan, row + 1, seat),
  }));
}

/**
 * @param {number[]} parts
 * @param {Set<number>} missing
 */
function withoutMissing(parts, missing) {
  let end = 0;
  return parts.map((part) => {
    const begin = end;
    end += part;
    return part - [...missing].filter((seat) => seat > begin && seat <= end).length;
  });
}

/**
 * @param {number} along
 * @param {number} behind
 * @param {number} radius
 */
function placed(along, behind, radius) {
  if (radius === Infinity) {
    return { x: rounded(along), y: rounded(behind) };
  }
  const angle = along / (radius + behind);
  return { x: rounded((radius + behind) * Math.sin(angle)), y: rounded((radius + behind) * Math.cos(angle) - radius) };
}

/**
 * What is said of one row or seat alone.
 * @param {BlockPlan} plan
 * @param {number} row
 * @param {number} [seat]
 */
function exceptionOf({ exceptions }, row, seat) {
  /** @type {Record<string, any> | undefined} */
  const found = exceptions.find((exception) => exception.row === row && exception.seat === seat);
  return Object.fromEntries(Object.entries(found ?? {}).filter(([field]) => field !== 'row' && field !== 'seat'));
}
