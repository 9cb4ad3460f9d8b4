// @ts-check
import { AREA } from './map-chart.js';
import { OFF } from './map-ink.js';
import { KEPT } from './map-layers.js';
import { textsOf } from './texts.js';

/** @import { Chart } from './map-chart.js' */
/** @import { Layers } from './map-layers.js' */

const text = textsOf('map');

/**
 * How an object is: in the visitor's language, and in the English words that events of the map have for other sites.
 * @typedef {{status: string, plain: string}} Status
 */

/**
 * What is the visitor's, with how many places of each chosen object, and what is offered for seats that have gone.
 * @typedef {{selected: Map<number, number>, held: Set<number>, booked: Set<number>, offered?: Set<number>}} Marks
 */

/** In the order of the looks of map-ink.js. @type {(() => Status)[]} */
const LOOKS = [
  () => ({ status: text('free'), plain: 'free' }),
  () => ({ status: text('heldByOthers'), plain: 'held by someone' }),
  () => ({ status: text('sold'), plain: 'sold' }),
  () => ({ status: text('notForSale'), plain: 'not for sale' }),
  () => ({ status: text('reserved'), plain: 'reserved' }),
];

/**
 * How an object is for everybody.
 * @param {Layers} layers
 * @param {number} object
 */
function lookOf(layers, object) {
  return isKeptForOthers(layers, object) ? { status: text('keptForOthers'), plain: 'kept for others' } : LOOKS[layers.lookOf(object)]();
}

/**
 * How many places of an area are left, as the map writes it on it.
 * @param {Layers} layers
 * @param {number} object
 */
export function roomIn(layers, object) {
  const { left, off } = layers.crowdOf(object);
  return left > 0 ? text('left', { count: left }) : off ? lookOf(layers, object).status : text('soldOut');
}

/**
 * Whether an object would be free if it were not kept for others.
 * @param {Layers} layers
 * @param {number} object
 */
export function isKeptForOthers(layers, object) {
  return layers.withheld[object] === KEPT && layers.lookOf(object) === OFF;
}

/**
 * How an object is for one visitor, with the sign for it.
 * @param {Chart} chart
 * @param {Layers} layers
 * @param {Marks} marks
 * @param {number} object
 * @returns {Status & {sign: string | number}}
 */
export function statusIn(chart, layers, marks, object) {
  const area = chart.kind[object] === AREA;
  if (marks.booked.has(object)) {
    return { sign: 'booked', status: text('yoursBooked'), plain: 'yours, booked' };
  }
  if (marks.held.has(object)) {
    return { sign: 'mine', status: text('heldForYou'), plain: 'held for you' };
  }
  const count = marks.selected.get(object);
  if (count !== undefined) {
    return area ? { sign: 'chosen', status: text('someChosen', { count }), plain: `${count} chosen` }
      : { sign: 'chosen', status: text('chosen'), plain: 'chosen' };
  }
  if (!area) {
    return { sign: layers.lookOf(object), ...lookOf(layers, object) };
  }
  const { left, off } = layers.crowdOf(object);
  const said = left > 0 ? { status: text('placesLeft', { count: left }), plain: `${left.toLocaleString('en')} places left` }
    : off ? lookOf(layers, object) : { status: text('soldOut'), plain: 'sold out' };
  return { sign: 'area', ...said };
}
