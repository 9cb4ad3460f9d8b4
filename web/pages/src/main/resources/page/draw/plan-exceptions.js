// @ts-check
import { rowsOf } from './block-plan.js';

/**
 * What is otherwise in a block, as people write it: seats that are not there as "C-5, C-6", rows and seats
 * with another name as "E: Royal row, E-12: 12a". Seats are called here as the plan's rule calls them.
 */

/** @typedef {import('./block-plan.js').BlockPlan} BlockPlan */
/** @typedef {{row: number, seat?: number}} Place */
/** @typedef {Partial<BlockPlan> & {unknown: string[]}} Read a change of the plan, and what names nothing in it */

/** @param {BlockPlan} plan */
const ruled = (plan) => rowsOf({ ...plan, skipped: [], exceptions: [] });

/** @param {string} typed */
const parts = (typed) => typed.split(/[,;\n]/).map((part) => part.trim()).filter(Boolean);

/**
 * @param {ReturnType<typeof rowsOf>} rows
 * @param {Place} place
 */
function nameOf(rows, { row, seat }) {
  const found = rows[row - 1];
  return seat === undefined ? found?.name : found?.seats[seat - 1] && `${found.name}-${found.seats[seat - 1].name}`;
}

/**
 * @param {ReturnType<typeof rowsOf>} rows
 * @param {string} name "C", "C-5" or "C5"; where rows have numbers "3" or "3-5"
 * @returns {Place | null}
 */
function placeOf(rows, name) {
  const [, rowName = '', seatName] = name.match(/^([a-z]+)[\s-]*(\d+)?$/i) ?? name.match(/^(\d+)(?:[\s-]+(\d+))?$/) ?? [];
  const row = rows.findIndex((one) => one.name === rowName.toUpperCase());
  if (row < 0 || seatName === undefined) {
    return row < 0 ? null : { row: row + 1 };
  }
  const seat = rows[row].seats.findIndex((one) => Number(one.name) === Number(seatName));
  return seat < 0 ? null : { row: row + 1, seat: seat + 1 };
}

/** @param {BlockPlan} plan */
export function missingText(plan) {
  const rows = ruled(plan);
  return plan.skipped.map((place) => nameOf(rows, place)).filter(Boolean).join(', ');
}

/**
 * @param {BlockPlan} plan
 * @param {string} typed
 * @returns {Read}
 */
export function readMissing(plan, typed) {
  const rows = ruled(plan);
  const read = parts(typed).map((name) => ({ name, place: placeOf(rows, name) }));
  return {
    skipped: read.flatMap(({ place }) => (place?.seat ? [{ row: place.row, seat: place.seat }] : [])),
    unknown: read.filter(({ place }) => !place?.seat).map(({ name }) => name),
  };
}

/** @param {BlockPlan} plan */
export function renamedText(plan) {
  const rows = ruled(plan);
  return plan.exceptions.filter((exception) => exception.name && nameOf(rows, exception))
    .map((exception) => `${nameOf(rows, exception)}: ${exception.name}`).join(', ');
}

/**
 * Names only: whatever else is said of a row or seat, such as a category, stays.
 * @param {BlockPlan} plan
 * @param {string} typed
 * @returns {Read}
 */
export function readRenamed(plan, typed) {
  const rows = ruled(plan);
  const exceptions = plan.exceptions.map((exception) => ({ ...exception }));
  exceptions.forEach((exception) => delete exception.name);
  /** @type {string[]} */
  const unknown = [];
  for (const part of parts(typed)) {
    const [, old = '', name = ''] = part.match(/^([^:]+):\s*(.+)$/) ?? [];
    const place = placeOf(rows, old.trim());
    if (!place) {
      unknown.push(part);
      continue;
    }
    const known = exceptions.find(({ row, seat }) => row === place.row && seat === place.seat);
    if (known) {
      Object.assign(known, { name });
    } else {
      exceptions.push({ ...place, name });
    }
  }
  return { exceptions: exceptions.filter((exception) => Object.keys(exception).some((field) => field !== 'row' && field !== 'seat')), unknown };
}
