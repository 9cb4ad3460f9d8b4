// @ts-check

/** What the rows and seats of a block are called. */

/** @typedef {import('./block-plan.js').BlockPlan} BlockPlan */

const ALL_LETTERS = 'ABCDEFGHIJKLMNOPQRSTUVWXYZ';
/** I and O look like 1 and 0. */
const CLEAR_LETTERS = 'ABCDEFGHJKLMNPQRSTUVWXYZ';
const HUNDRED = 100;

/**
 * The rows' names, the front row first.
 * @param {BlockPlan} plan
 */
export function rowNames({ rows, rowNames: kind, rowsFrom, firstRow, doubled }) {
  const letters = kind === 'clear-letters' ? CLEAR_LETTERS : ALL_LETTERS;
  const nameAt = kind === 'numbers'
    ? (/** @type {number} */ at) => String(at)
    : (/** @type {number} */ at) => (doubled ? repeated(letters, at) : counted(letters, at));
  const first = kind === 'numbers' ? Number.parseInt(firstRow, 10) || (firstRow.trim() === '0' ? 0 : 1) : placeOf(letters, firstRow, doubled);
  const names = Array.from({ length: rows }, (_, at) => nameAt(first + at));
  return rowsFrom === 'back' ? names.reverse() : names;
}

/**
 * A, B … Z, AA, AB, as spreadsheets call their columns.
 * @param {string} letters
 * @param {number} at
 */
function counted(letters, at) {
  let name = '';
  for (let left = at + 1; left > 0; left = Math.floor((left - 1) / letters.length)) {
    name = letters[(left - 1) % letters.length] + name;
  }
  return name;
}

/**
 * A, B … Z, AA, BB.
 * @param {string} letters
 * @param {number} at
 */
function repeated(letters, at) {
  return letters[at % letters.length].repeat(Math.floor(at / letters.length) + 1);
}

/**
 * How many names stand before this one; none for what is no name in these letters.
 * @param {string} letters
 * @param {string} name
 * @param {boolean} doubled
 */
function placeOf(letters, name, doubled) {
  const places = [...name.trim().toUpperCase()].map((letter) => letters.indexOf(letter));
  if (places.length === 0 || places.length > 3 || places.includes(-1)) {
    return 0;
  }
  return doubled
    ? (places.length - 1) * letters.length + places[0]
    : places.reduce((sum, place) => sum * letters.length + place + 1, 0) - 1;
}

/**
 * The numbers of a row's seats, from the left.
 * @param {BlockPlan} plan
 * @param {number[]} parts how many seats stand between the row's aisles
 */
export function seatNumbers({ seatNumbers: order, firstSeat, restarts }, parts) {
  const count = parts.reduce((sum, part) => sum + part, 0);
  const middle = middleOf(parts, count);
  switch (order) {
    case 'right':
      return inParts([...parts].reverse(), firstSeat, restarts).reverse();
    case 'middle':
      return Array.from({ length: count }, (_, at) => firstSeat + (at < middle ? middle - 1 - at : at));
    case 'odd-even':
    case 'even-odd': {
      const odd = firstSeat + ((firstSeat + 1) % 2);
      const even = firstSeat + (firstSeat % 2);
      const [left, right] = order === 'odd-even' ? [odd, even] : [even, odd];
      return Array.from({ length: count }, (_, at) => (at < middle ? left + 2 * (middle - 1 - at) : right + 2 * (at - middle)));
    }
    default:
      return inParts(parts, firstSeat, restarts);
  }
}

/**
 * Where numbers that begin in the middle begin: at the aisle that is nearest to it, if one is near.
 * @param {number[]} parts
 * @param {number} count
 */
function middleOf(parts, count) {
  const middle = Math.ceil(count / 2);
  let seats = 0;
  const aisles = parts.slice(0, -1).map((part) => (seats += part));
  const nearest = aisles.reduce((best, aisle) => (Math.abs(aisle - count / 2) < Math.abs(best - count / 2) ? aisle : best), 0);
  return Math.abs(nearest - count / 2) <= count / 6 ? nearest : middle;
}

/**
 * Numbers that go on over the aisles, or begin a new hundred behind each: a row has every number once.
 * @param {number[]} parts
 * @param {number} first
 * @param {boolean} restarts
 */
function inParts(parts, first, restarts) {
  let hundred = HUNDRED;
  while (Math.max(...parts) + (first % hundred) > hundred) {
    hundred *= 10;
  }
  let seats = 0;
  return parts.flatMap((part, at) => {
    const begin = restarts ? first + at * hundred : first + seats;
    seats += part;
    return Array.from({ length: part }, (_, seat) => begin + seat);
  });
}
