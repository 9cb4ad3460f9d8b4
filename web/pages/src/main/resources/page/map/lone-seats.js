// @ts-check
import { runOf } from './map-neighbours.js';

/** @import { Chart } from './map-chart.js' */
/** @import { Chosen, IsFree } from './map-neighbours.js' */

/**
 * Finds a single free seat that a choice leaves between taken ones, where the same number of seats one place further leaves
 * none: `{alone, instead}`, the seat and the chosen one that it could take the place of; null when there is nothing better.
 * Wheelchair places and companions' seats are no part of it. The node refuses the same choices where an event wants that.
 * @param {Chart} chart
 * @param {Chosen} chosen objects, a set or map
 * @param {IsFree} isFree whether an object can be had
 */
export function loneSeat(chart, chosen, isFree) {
  for (const first of [...chosen.keys()].sort((one, other) => one - other)) {
    const run = runOf(chart, first);
    if (!run || first > run[0] && chosen.has(first - 1)) {
      continue;
    }
    let end = first;
    while (end < run[1] && chosen.has(end)) {
      end++;
    }
    for (const [alone, instead] of [[first - 1, end - 1], [end, first]]) {
      const block = [alone, ...Array.from({ length: end - first }, (_, at) => first + at)];
      if (block.every((seat) => !chart.accessible[seat] && !chart.companion[seat])
        && isLeftForNothing(chart, run, new Set(chosen.keys()), isFree, alone, instead)) {
        return { alone, instead };
      }
    }
  }
  return null;
}

/**
 * @param {Chart} chart
 * @param {[number, number]} run
 * @param {Set<number>} chosen
 * @param {IsFree} isFree
 * @param {number} alone
 * @param {number} instead
 */
function isLeftForNothing(chart, [begin, end], chosen, isFree, alone, instead) {
  const isLeft = (/** @type {number} */ seat) => seat >= begin && seat < end && !chosen.has(seat) && isFree(seat);
  const isAlone = (/** @type {number} */ seat) => isLeft(seat) && !isLeft(seat - 1) && !isLeft(seat + 1);
  if (!isAlone(alone) || chart.category[alone] !== chart.category[instead]) {
    return false;
  }
  chosen.delete(instead);
  chosen.add(alone);
  return !isAlone(instead) && !isAlone(alone < instead ? alone - 1 : alone + 1);
}
