// @ts-check
import { rounded } from './house-edits.js';

/** What can be done to single seats of a block or table. Seats are told by their place in the list over all rows. */

/** @typedef {import('./house-model.js').Thing} Thing */
/** @typedef {import('./house-model.js').Seat} Seat */
/** @typedef {import('./house-model.js').Row} Row */

/**
 * Puts something else in the place of each seat: another, several, or none.
 * @param {Thing} thing
 * @param {(seat: Seat, at: number) => Seat[]} change
 * @returns {Thing}
 */
function replaced(thing, change) {
  let at = 0;
  const each = (/** @type {Seat[]} */ seats) => {
    const others = seats.flatMap((seat) => change(seat, at++));
    return others.length === seats.length && others.every((seat, index) => seat === seats[index]) ? seats : others;
  };
  if (!thing.rows) {
    return { ...thing, seats: each(thing.seats ?? []) };
  }
  const rows = thing.rows.map((row) => {
    const seats = each(row.seats);
    return seats === row.seats ? row : { ...row, seats };
  });
  return { ...thing, rows: rows.filter(({ seats }) => seats.length > 0) };
}

/**
 * @param {Thing} thing
 * @param {ReadonlySet<number>} chosen
 * @param {Partial<Seat>} fields what is undefined or false is taken away
 */
export const changeSeats = (thing, chosen, fields) => replaced(thing, (seat, at) => {
  if (!chosen.has(at)) {
    return [seat];
  }
  const changed = Object.entries({ ...seat, ...fields }).filter(([name, value]) => name === 'name' || (value !== undefined && value !== false && value !== ''));
  return [/** @type {Seat} */ (Object.fromEntries(changed))];
});

/**
 * @param {Thing} thing
 * @param {ReadonlySet<number>} chosen
 */
export const removeSeats = (thing, chosen) => replaced(thing, (seat, at) => (chosen.has(at) ? [] : [seat]));

/**
 * @param {Thing} thing
 * @param {ReadonlySet<number>} chosen
 * @param {number} dx in the thing's own directions
 * @param {number} dy
 */
export const moveSeats = (thing, chosen, dx, dy) => replaced(thing, (seat, at) =>
  [chosen.has(at) ? { ...seat, x: rounded(seat.x + dx), y: rounded(seat.y + dy) } : seat]);

/**
 * Adds a seat at the end of a seat's row, as far from the last one as that is from the one before.
 * @param {Thing} thing
 * @param {number} beside
 * @returns {{thing: Thing, at: number}}
 */
export function addSeat(thing, beside) {
  const rows = thing.rows ?? [{ name: '', seats: thing.seats ?? [] }];
  const row = rowOf(thing, beside);
  const seats = rows[row]?.seats ?? [];
  const last = seats.at(-1) ?? { name: '0', x: 0, y: 0 };
  const before = seats.at(-2) ?? { x: last.x - 55, y: last.y };
  const name = freeName(seats);
  const seat = { ...last, name, x: rounded(2 * last.x - before.x), y: rounded(2 * last.y - before.y) };
  delete seat.label;
  delete seat.shown;
  const more = rows.map((one, at) => (at === row ? { ...one, seats: [...one.seats, seat] } : one));
  const at = more.slice(0, row + 1).reduce((sum, one) => sum + one.seats.length, 0) - 1;
  return { thing: thing.rows ? { ...thing, rows: more } : { ...thing, seats: more[0].seats }, at };
}

/**
 * The number behind the highest one.
 * @param {Seat[]} seats
 */
function freeName(seats) {
  const numbers = seats.map(({ name }) => Number.parseInt(name, 10)).filter(Number.isFinite);
  return String(numbers.reduce((most, number) => Math.max(most, number), 0) + 1);
}

/**
 * The row of a seat, by its place in the list of rows.
 * @param {Thing} thing
 * @param {number} seat
 */
export function rowOf(thing, seat) {
  let end = 0;
  return Math.max(0, (thing.rows ?? []).findIndex(({ seats }) => (end += seats.length) > seat));
}

/**
 * All seats of the rows that some seats stand in.
 * @param {Thing} thing
 * @param {ReadonlySet<number>} chosen
 */
export function wholeRows(thing, chosen) {
  const whole = new Set();
  let start = 0;
  for (const { seats } of thing.rows ?? [{ seats: thing.seats ?? [] }]) {
    const own = seats.map((_, at) => start + at);
    if (own.some((at) => chosen.has(at))) {
      own.forEach((at) => whole.add(at));
    }
    start += seats.length;
  }
  return whole;
}

/**
 * Gives the row of a seat another name.
 * @param {Thing} thing
 * @param {number} seat
 * @param {string} name
 * @returns {Thing}
 */
export function renameRow(thing, seat, name) {
  const row = rowOf(thing, seat);
  return { ...thing, rows: thing.rows?.map((one, at) => (at === row ? { ...one, name } : one)) };
}

/**
 * Numbers seats one after the other, in the order in which they stand.
 * @param {Thing} thing
 * @param {ReadonlySet<number>} chosen
 * @param {string} first
 */
export function numberSeats(thing, chosen, first) {
  const start = Number.parseInt(first, 10);
  let at = 0;
  return replaced(thing, (seat, index) =>
    [chosen.has(index) ? { ...seat, name: Number.isFinite(start) ? String(start + at++) : first } : seat]);
}

/**
 * What a thing's seats have in common; undefined for what differs.
 * @param {Seat[]} seats
 */
export function commonOf(seats) {
  /** @type {Partial<Seat>} */
  const common = { ...seats[0] };
  for (const seat of seats) {
    for (const field of /** @type {(keyof Seat)[]} */ (Object.keys(common))) {
      if (seat[field] !== common[field]) {
        delete common[field];
      }
    }
  }
  return common;
}
