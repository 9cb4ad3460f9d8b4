// @ts-check

/** Aisles as people name them: none, one in the middle, one on each side, or after certain seats. */

/** @typedef {{after: number, width: number}[]} Aisles */

/**
 * @param {string} choice
 * @param {number} seats
 * @param {number} width
 * @returns {Aisles}
 */
export function aislesOf(choice, seats, width) {
  const side = Math.max(1, Math.round(seats / 4));
  const after = choice === 'middle' ? [Math.ceil(seats / 2)] : choice === 'two' ? [side, seats - side] : [];
  return [...new Set(after)].filter((seat) => seat > 0 && seat < seats).map((seat) => ({ after: seat, width }));
}

/**
 * What people would call a plan's aisles; null for aisles of their own.
 * @param {{seats: number, aisles: Aisles}} plan
 */
export function commonAisles({ seats, aisles }) {
  const places = aisles.map(({ after }) => after).join();
  return ['none', 'middle', 'two'].find((choice) => aislesOf(choice, seats, 0).map(({ after }) => after).join() === places) ?? null;
}

/** @param {{aisles: Aisles}} plan */
export const aisleWidth = ({ aisles }) => aisles[0]?.width ?? 120;

/**
 * The aisles for rows of another length: a centre aisle stays in the centre.
 * @param {{seats: number, aisles: Aisles}} plan
 * @param {number} seats
 */
export function aislesForSeats(plan, seats) {
  const common = commonAisles(plan);
  return common ? aislesOf(common, seats, aisleWidth(plan)) : plan.aisles;
}

/**
 * Converts between a plan's aisles and those seen from the left, in either direction.
 * @param {{seats: number, mirrored?: boolean}} plan
 * @param {Aisles} aisles
 */
export const fromLeft = ({ seats, mirrored }, aisles) =>
  (mirrored ? aisles.filter(({ after }) => after < seats).map((aisle) => ({ ...aisle, after: seats - aisle.after })).reverse() : aisles);

/** @param {{seats: number, aisles: Aisles, mirrored?: boolean}} plan */
export function aisleSeats(plan) {
  return fromLeft(plan, plan.aisles).map(({ after }) => after).join(', ');
}

/**
 * Reads "5, 15"; what is no seat of the row is left out.
 * @param {string} typed
 * @param {number} seats
 * @param {number} width
 * @returns {Aisles}
 */
export function aislesAfter(typed, seats, width) {
  const after = (typed.match(/\d+/g) ?? []).map(Number).filter((seat) => seat > 0 && seat < seats);
  return [...new Set(after)].sort((one, other) => one - other).map((seat) => ({ after: seat, width }));
}
