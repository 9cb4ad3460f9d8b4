// @ts-check
import { groupBy } from './group-by.js';
import { lineParts, placeName, placesName } from './map-words.js';
import { textsOf } from './texts.js';

const text = textsOf('sell');

/**
 * What the node knows of a seat, table, booth or area, as far as it is needed here.
 * @typedef {{status: string, forSale: boolean, area?: {booked: number, held: number, free: number}}} Seat
 */

/**
 * Whether a seat is free, or how much of an area is. An organiser's own states stay as they are.
 * @param {Seat} seat
 */
export function statusWords({ status, forSale, area }) {
  const word = area ? text('seat.areaStatus', area)
    : ['free', 'held', 'booked'].includes(status) ? text(`seat.status.${status}`) : status;
  return forSale ? word : text('seat.notForSale', { status: word });
}

/** @typedef {{event: string, label: string, displayedLabel: string, kind: string, section: string, row: string, quantity: number}} Line */

/**
 * The places of an order's lines as buyers read them: "Stalls, row C, seats 5 and 6".
 * @param {Line[]} lines
 */
export function linesName(lines) {
  const places = groupBy(lines, ({ event, label }) => `${event} ${label}`);
  return counted([...places.values()].map((alike) => [lineParts(alike[0]), ticketCount(alike)]));
}

/** @param {{quantity: number}[]} lines */
export function ticketCount(lines) {
  return lines.reduce((sum, { quantity }) => sum + quantity, 0);
}

/**
 * The same of what is chosen on a map.
 * @param {import('./map-chart.js').Chart} chart
 * @param {Iterable<[number, number]>} places objects with their quantities
 */
export function chosenName(chart, places) {
  return counted([...places].map(([object, quantity]) => [chart.describe(object), quantity]));
}

/** @param {[import('./map-chart.js').Parts, number][]} places */
function counted(places) {
  const single = placesName(places.filter(([, quantity]) => quantity === 1).map(([parts]) => parts));
  return [single, ...places.filter(([, quantity]) => quantity > 1).map(([parts, quantity]) => `${quantity} × ${placeName(parts)}`)].filter(Boolean).join('; ');
}
