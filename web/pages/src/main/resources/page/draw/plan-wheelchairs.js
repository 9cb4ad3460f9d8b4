// @ts-check

/** Where a row has its wheelchair places: at its ends, each with a companion's seat beside it. */

/** @typedef {{wheelchair: true} | {companion: true}} Mark */

/**
 * What is special about a row's seats, by their place in the row.
 * @param {number} count how many wheelchair places there are to be: on the left, on the right, on the left …
 * @param {number[]} along where the row's seats stand
 * @param {number} gap from a seat to the next one's
 * @returns {Mark[]}
 */
export function wheelchairMarks(count, along, gap) {
  /** @type {Mark[]} */
  const marks = [];
  const ends = [pairs(along, gap), pairs(along.toReversed(), gap).map(([place, beside]) => [along.length - 1 - place, along.length - 1 - beside])];
  let left = count;
  for (let end = 0; left > 0 && ends.some((one) => one.length > 0); end = 1 - end) {
    const pair = ends[end].shift();
    if (pair && pair.every((at) => marks[at] === undefined)) {
      marks[pair[0]] = { wheelchair: true };
      marks[pair[1]] = { companion: true };
      left--;
    }
  }
  return marks;
}

/**
 * Seats next to each other, from the first one on: no aisle is between them.
 * @param {number[]} along
 * @param {number} gap
 */
function pairs(along, gap) {
  const found = [];
  for (let at = 0; at + 1 < along.length; at++) {
    if (Math.abs(along[at + 1] - along[at]) < gap * 1.5) {
      found.push([at, at + 1]);
      at++;
    }
  }
  return found;
}
