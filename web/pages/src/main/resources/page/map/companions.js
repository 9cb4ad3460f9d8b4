// @ts-check
import { SEAT } from './map-chart.js';
import { namesOf } from './map-words.js';
import { textsOf } from './texts.js';

/** Seats for those who come along with somebody in a wheelchair: each belongs to one wheelchair place, and goes with it. */

/** @import { Chart } from './map-chart.js' */

/**
 * What a visitor has: objects, with how many places of each.
 * @typedef {{selected: Map<number, number>, held: Map<number, number>, booked: Map<number, number>, mostPlaces: number,
 *   toggle(object: number): unknown, say(what: string, tone: string): unknown}} Choice
 */

const text = textsOf('map');

/** How far from its place a seat still stands beside it, in usual distances from seat to seat. */
const BESIDE = 4;

/** The places of a chart's companions' seats, by seat; found when they are first asked for. @type {WeakMap<Chart, Map<number, number>>} */
const placesOf = new WeakMap();

/**
 * The wheelchair place that a companion's seat belongs to; undefined for other objects, and where its section has none.
 * @param {Chart} chart
 * @param {number} object
 */
export function placeOf(chart, object) {
  if (!placesOf.has(chart)) {
    placesOf.set(chart, pairsOf(chart));
  }
  return placesOf.get(chart)?.get(object);
}

/**
 * Of some objects, the companions' seats whose wheelchair place is none of them.
 * @param {Chart} chart
 * @param {Iterable<number>} objects
 */
export function strays(chart, objects) {
  const all = new Set(objects);
  return [...all].filter((object) => {
    const place = placeOf(chart, object);
    return place !== undefined && !all.has(place);
  });
}

/**
 * Chooses an object, as a visitor does by pointing at it: a wheelchair place with the free seat beside it.
 * @param {{shop: Choice, chart: Chart, isFree(object: number): boolean, describe(object: number): {status: string}}} map
 * @param {number} object
 */
export function chooseTogether(map, object) {
  const { shop, chart } = map;
  const place = placeOf(chart, object);
  const mine = (/** @type {number} */ other) => [shop.selected, shop.held, shop.booked].some((objects) => objects.has(other));
  if (place !== undefined && !mine(object) && !mine(place)) {
    const [seat, other] = [object, place].map((named) => namesOf(chart, [named]));
    shop.say(map.isFree(place) ? text('companionOfFree', { seat, place: other })
      : text('companionOfTaken', { seat, place: other, status: map.describe(place).status }), '');
    return;
  }
  const chosen = !shop.selected.has(object);
  shop.toggle(object);
  const beside = chosen && placesLeft(shop) > 0 ? besideOf(chart, object).find((seat) => !mine(seat) && map.isFree(seat)) : undefined;
  if (beside !== undefined) {
    shop.toggle(beside);
    shop.say(text('companionChosen', { seat: namesOf(chart, [beside]) }), 'good');
  }
}

/**
 * Chooses an object no more, nor the companions' seats that belong to it. Answers whether it was chosen.
 * @param {{chart: Chart, selected: Map<number, number>}} shop
 * @param {number} object
 */
export function dropTogether({ chart, selected }, object) {
  const chosen = selected.delete(object);
  if (chosen) {
    [...selected.keys()].filter((other) => placeOf(chart, other) === object).forEach((other) => selected.delete(other));
  }
  return chosen;
}

/**
 * How many places somebody may still choose.
 * @param {Choice} shop
 */
function placesLeft({ selected, held, mostPlaces }) {
  return [...selected.values(), ...held.values()].reduce((left, places) => left - places, mostPlaces);
}

/**
 * The companions' seats beside a wheelchair place, the nearest first.
 * @param {Chart} chart
 * @param {number} place
 */
function besideOf(chart, place) {
  return seatsOf(chart, chart.companion)
    .filter((seat) => placeOf(chart, seat) === place && distance(chart, seat, place) <= BESIDE)
    .sort((one, other) => distance(chart, one, place) - distance(chart, other, place));
}

/**
 * The wheelchair place of each companion's seat. Where they stand in turn each place gets one before any gets a second;
 * what is left over belongs to the nearest place.
 * @param {Chart} chart
 * @returns {Map<number, number>}
 */
function pairsOf(chart) {
  const places = seatsOf(chart, chart.accessible);
  const seats = seatsOf(chart, chart.companion);
  const pairs = new Map();
  const near = [];
  const nearest = new Map();
  for (const seat of seats) {
    let least = Infinity;
    for (const place of places) {
      const far = chart.section[seat] === chart.section[place] ? distance(chart, seat, place) : Infinity;
      if (far < least) {
        least = far;
        nearest.set(seat, place);
      }
      if (far <= BESIDE) {
        // Seats of a curved row are not quite as far from each other.
        near.push({ seat, place, far: Math.round(2 * far) });
      }
    }
  }
  const served = new Set();
  near.sort((one, other) => one.far - other.far || one.seat - other.seat || one.place - other.place);
  for (const { seat, place } of near) {
    if (!pairs.has(seat) && !served.has(place)) {
      pairs.set(seat, place);
      served.add(place);
    }
  }
  return new Map([...nearest, ...pairs]);
}

/**
 * @param {Chart} chart
 * @param {Uint8Array} marks
 */
function seatsOf(chart, marks) {
  const seats = [];
  for (let object = marks.indexOf(1); object >= 0; object = marks.indexOf(1, object + 1)) {
    if (chart.kind[object] === SEAT) {
      seats.push(object);
    }
  }
  return seats;
}

/**
 * In usual distances from seat to seat.
 * @param {Chart} chart
 * @param {number} one
 * @param {number} other
 */
function distance(chart, one, other) {
  return Math.hypot(chart.x[one] - chart.x[other], chart.y[one] - chart.y[other]) / chart.pitch;
}
