// @ts-check
import { placeOf, strays } from './companions.js';
import { AREA, SEAT } from './map-chart.js';

/** @import { Chart } from './map-chart.js' */

/**
 * @typedef {ReadonlySet<number> | ReadonlyMap<number, unknown>} Chosen
 * @typedef {(object: number) => boolean} IsFree
 */

const OTHER_ROW = 1e6;
/** So many a request for the best places may name. */
const MOST_CATEGORIES = 64;

/**
 * Finds what to offer to somebody whose chosen seats have just gone: for each block of them the
 * nearest as many free seats side by side in the same row, else in the same section, with as many
 * of each category and as many wheelchair places and companions' seats, which stay together.
 *
 * Seats of the block that are still theirs may be part of it. Returns `{take, drop}`, lists of
 * objects to choose and to choose no more; null when nothing fits for one of the blocks.
 * @param {Chart} chart
 * @param {Iterable<number>} gone objects that went, all of them in `chosen`
 * @param {Chosen} chosen what the visitor has chosen, a set or map of objects
 * @param {IsFree} isFree whether an object can be had
 * @returns {{take: number[], drop: number[]} | null}
 */
export function neighbours(chart, gone, chosen, isFree) {
  const lost = new Set(gone);
  const take = new Set();
  const drop = new Set();
  const usable = (/** @type {number} */ object, /** @type {number[]} */ block) =>
    !lost.has(object) && !take.has(object)
    && (block.includes(object) || (isFree(object) && !chosen.has(object)));
  for (const block of blocksOf(chart, lost, chosen)) {
    const stays = (/** @type {number} */ object) => chosen.has(object) && !lost.has(object);
    // A companion's seat may be chosen without its place, which is held already or lost: that is no reason to offer nothing.
    const others = [...chosen.keys()]
      .filter((object) => stays(object) && stays(placeOf(chart, object) ?? object) && !block.includes(object));
    const found = nearest(chart, block, (object) => usable(object, block), others);
    if (!found) {
      return null;
    }
    block.filter((object) => !found.includes(object) && !lost.has(object))
      .forEach((object) => drop.add(object));
    found.filter((object) => !block.includes(object)).forEach((object) => take.add(object));
  }
  return take.size > 0 ? { take: [...take], drop: [...drop] } : null;
}

/**
 * The keys of all categories but some, in the order in which the best places are to be looked for:
 * first the one whose best free neighbours are the nearest of all.
 * @param {Chart} chart
 * @param {number[]} without indexes of the categories that are left out
 * @param {number} count how many neighbours
 * @param {IsFree} isFree
 */
export function bestFirst(chart, without, count, isFree) {
  const least = bestDistances(chart, count, isFree);
  return [...least.keys()].filter((category) => !without.includes(category))
    .sort((one, other) => least[one] - least[other])
    .slice(0, MOST_CATEGORIES)
    .map((category) => chart.categories[category].key);
}

/**
 * For each category, the distance of its best adjacent free seats; `Number.MAX_VALUE` if it has too few.
 * @param {Chart} chart
 * @param {number} count
 * @param {(object: number) => boolean} isFree
 */
export function bestDistances(chart, count, isFree) {
  const least = chart.categories.map(() => Number.MAX_VALUE);
  for (let run = 0; run < chart.runs.length; run += 2) {
    let sum = 0;
    let length = 0;
    for (let seat = chart.runs[run]; seat < chart.runs[run + 1]; seat++) {
      const category = chart.category[seat];
      if (chart.accessible[seat] || chart.companion[seat] || !isFree(seat)) {
        length = 0;
        continue;
      }
      if (length === 0 || chart.category[seat - 1] !== category) {
        sum = 0;
        length = 0;
      }
      sum += chart.distance[seat] - (length >= count ? chart.distance[seat - count] : 0);
      length++;
      if (length >= count) {
        least[category] = Math.min(least[category], sum);
      }
    }
  }
  return least;
}

/**
 * The chosen seats side by side, of which at least one went; what stands alone by itself.
 * @param {Chart} chart
 * @param {Set<number>} lost
 * @param {Chosen} chosen
 */
function blocksOf(chart, lost, chosen) {
  const blocks = [];
  const seen = new Set();
  for (const object of lost) {
    if (seen.has(object) || chart.kind[object] === AREA) {
      continue;
    }
    const [start, end] = runOf(chart, object) ?? [object, object + 1];
    let first = object;
    let last = object;
    while (first - 1 >= start && chosen.has(first - 1)) {
      first--;
    }
    while (last + 1 < end && chosen.has(last + 1)) {
      last++;
    }
    const block = [];
    for (let seat = first; seat <= last; seat++) {
      block.push(seat);
      seen.add(seat);
    }
    blocks.push(block);
  }
  return blocks;
}

/**
 * @param {Chart} chart
 * @param {number[]} block
 * @param {IsFree} usable
 * @param {number[]} others what stays chosen besides: a companion's seat may belong to it
 * @returns {number[] | null}
 */
function nearest(chart, block, usable, others) {
  const [x, y] = middle(chart, block);
  const sorts = sortsOf(chart, block);
  /** @type {number[] | null} */
  let best = null;
  let least = Infinity;
  const weigh = (/** @type {number[]} */ objects, /** @type {number} */ row) => {
    const [otherX, otherY] = middle(chart, objects);
    const cost = Math.hypot(otherX - x, otherY - y) + row;
    if (cost < least && sortsOf(chart, objects) === sorts && strays(chart, [...objects, ...others]).length === 0) {
      least = cost;
      best = objects;
    }
  };
  const [first] = block;
  if (!runOf(chart, first)) {
    alikeOf(chart, first).filter(usable).forEach((object) => weigh([object], 0));
    return best;
  }
  const section = chart.section[first];
  const { row } = chart.describe(first);
  for (let run = 0; run < chart.runs.length; run += 2) {
    const start = chart.runs[run];
    if (chart.section[start] !== section) {
      continue;
    }
    const penalty = chart.describe(start).row === row ? 0 : OTHER_ROW;
    let length = 0;
    for (let seat = start; seat < chart.runs[run + 1]; seat++) {
      length = usable(seat) ? length + 1 : 0;
      if (length >= block.length) {
        weigh(Array.from(block, (_, at) => seat - block.length + 1 + at), penalty);
      }
    }
  }
  return best;
}

/**
 * The categories of some objects, and whether each is for a wheelchair or a companion, whatever their order.
 * @param {Chart} chart
 * @param {number[]} objects
 */
function sortsOf(chart, objects) {
  return objects.map((object) => 4 * chart.category[object] + 2 * chart.companion[object] + chart.accessible[object]).sort().join();
}

/**
 * Objects outside rows that are of an object's kind and section.
 * @param {Chart} chart
 * @param {number} object
 */
function alikeOf(chart, object) {
  const alike = [];
  for (let other = 0; other < chart.count; other++) {
    if (chart.kind[other] === chart.kind[object] && chart.section[other] === chart.section[object]) {
      alike.push(other);
    }
  }
  return alike;
}

/**
 * The first seat and one more than the last of the run that a seat stands in, or null.
 * @param {Chart} chart
 * @param {number} object
 * @returns {[number, number] | null}
 */
export function runOf(chart, object) {
  if (chart.kind[object] !== SEAT) {
    return null;
  }
  let low = 0;
  let high = chart.runs.length / 2 - 1;
  while (low <= high) {
    const run = (low + high) >> 1;
    if (object < chart.runs[2 * run]) {
      high = run - 1;
    } else if (object >= chart.runs[2 * run + 1]) {
      low = run + 1;
    } else {
      return [chart.runs[2 * run], chart.runs[2 * run + 1]];
    }
  }
  return null;
}

/**
 * @param {Chart} chart
 * @param {number[]} objects
 */
function middle(chart, objects) {
  let x = 0;
  let y = 0;
  for (const object of objects) {
    x += chart.x[object];
    y += chart.y[object];
  }
  return [x / objects.length, y / objects.length];
}
