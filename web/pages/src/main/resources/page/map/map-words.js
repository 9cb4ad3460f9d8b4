// @ts-check
import { listed } from './formats.js';
import { AREA, BOOTH, SEAT, TABLE, partsOf } from './map-chart.js';
import { statusIn } from './map-status.js';
import { textsOf } from './texts.js';

/** How objects are spoken of: to the eye in a card, to the ear in one line. */

/** @import { Chart, Parts } from './map-chart.js' */
/** @import { Layers } from './map-layers.js' */
/** @import { Marks } from './map-status.js' */

/**
 * @typedef {ReturnType<typeof describe>} Told
 * @typedef {ReturnType<typeof detailOf>} Detail
 */

const text = textsOf('map');

/** The kinds of objects as the API names them, in the order of map-chart.js. */
export const KINDS = ['seat', 'table', 'booth', 'area'];

/**
 * Whether a name is only a number or some letters: people say a word before it.
 * @param {string} name
 */
function isBare(name) {
  return /^[A-Z]?\d+[A-Z]?$/i.test(name) || name.length < 3;
}

/**
 * How a section is spoken of.
 * @param {string} section
 */
export function sectionName(section) {
  return isBare(section) ? text('section', { name: section }) : section;
}

/**
 * A place as it is named everywhere, of its parts: "Section A, row A, seat 1".
 * @param {Parts} place
 */
export function placeName(place) {
  return place.row ? seatsName(place, [place.number]) : place.section ? nameInSection(place) : ownName(place);
}

/**
 * Seats of a row, by their numbers.
 * @param {Parts} place
 * @param {string[]} numbers
 */
function seatsName({ section, row }, numbers) {
  const parts = { section: sectionName(section), row, seat: numbers[0], seats: listed(numbers) };
  if (numbers.length > 1) {
    return section ? text('seatsOfSection', parts) : text('seatsInRow', parts);
  }
  return section ? text('seatOfSection', parts) : text('seatInRow', parts);
}

/**
 * What stands in no row, without its section.
 * @param {Parts} place
 */
export function ownName({ kind, name }) {
  if (kind === SEAT) {
    return text('seat', { name });
  }
  const named = kind === AREA || !isBare(name);
  return named ? name : kind === TABLE ? text('table', { name }) : text('booth', { name });
}

/** @param {Parts} place */
function nameInSection({ kind, section, name }) {
  const parts = { section: sectionName(section), name };
  if (kind === SEAT) {
    return text('singleOfSection', parts);
  }
  if (kind === TABLE && isBare(name)) {
    return text('tableOfSection', parts);
  }
  return kind === BOOTH && isBare(name) ? text('boothOfSection', parts) : text('namedOfSection', parts);
}

/**
 * Several places, of their parts, as a sentence has them: "Section A, row A, seats 1 and 2".
 * @param {Parts[]} places
 */
export function placesName(places) {
  const rows = groupsOf(places).map((group) => (group.length > 1 && group[0].row
    ? seatsName(group[0], group.map(({ number }) => number)) : placeName(group[0])));
  return rows.length < 2 ? rows.join('')
    : text('rows', { first: rows.slice(0, -1).join('; '), last: rows[rows.length - 1] });
}

/**
 * Places, of their parts, by the rows that they are in; what is in none stands alone.
 * @template {Parts} P
 * @param {P[]} places
 * @returns {P[][]}
 */
export function groupsOf(places) {
  const groups = new Map();
  for (const place of places) {
    const { section, row, name } = place;
    const key = JSON.stringify(row ? [section, row] : [section, '', name]);
    groups.set(key, [...(groups.get(key) ?? []), place]);
  }
  return [...groups.values()];
}

/**
 * What people call the place of an order's line.
 * @param {{kind: string, section: string, row: string, label: string, displayedLabel?: string}} line
 */
export function lineParts({ kind, section, row, label, displayedLabel = label }) {
  const before = section && displayedLabel.startsWith(`${section}-`) ? section.length + 1 : 0;
  return partsOf(KINDS.indexOf(kind), section, displayedLabel, row ? before + row.length : undefined);
}

/**
 * How objects of a chart are named together.
 * @param {Chart} chart
 * @param {Iterable<number>} objects
 */
export function namesOf(chart, objects) {
  return placesName([...objects].map((object) => chart.describe(object)));
}

/**
 * What a place is called that is not for everybody, or from which not all is seen; empty for others.
 * @param {Chart} chart
 * @param {number} object
 */
export function sortOf(chart, object) {
  const sort = chart.accessible[object] ? text('wheelchairPlace') : chart.companion[object] ? text('companionSeat') : '';
  return [sort, chart.restrictedView[object] ? text('restrictedView') : ''].filter(Boolean).join(', ');
}

/**
 * What an object is, costs and how it is, in words; `marks` says what is the visitor's.
 * @param {Chart} chart
 * @param {Layers} layers
 * @param {Marks} marks
 * @param {{range(category: string): string} | null | undefined} prices
 * @param {number} object
 */
export function describe(chart, layers, marks, prices, object) {
  const category = chart.categories[chart.category[object]];
  const area = chart.kind[object] === AREA;
  return {
    place: placeName(chart.describe(object)),
    ...statusIn(chart, layers, marks, object),
    people: area ? 1 : chart.capacity(object),
    category: category.label,
    price: prices?.range(category.key) ?? '',
    color: category.color,
    sort: sortOf(chart, object),
  };
}

/**
 * One line for the ear: "Section 104, row A, seat 12, Premium, €65.00, wheelchair place, free".
 * @param {Told} told
 */
export function spoken(told) {
  return [
    told.place,
    told.category,
    told.price,
    told.people > 1 ? text('forPeople', { count: told.people }) : '',
    told.sort,
    told.status,
  ].filter(Boolean).join(', ');
}

/**
 * An object as the events of the element hand it to the page.
 * @param {Chart} chart
 * @param {number} object
 * @param {number} quantity
 */
export function detailOf(chart, object, quantity = 1) {
  const { section, row, number } = chart.describe(object);
  const category = chart.categories[chart.category[object]];
  return {
    label: chart.labels[object],
    kind: KINDS[chart.kind[object]],
    section,
    row,
    seat: chart.kind[object] === SEAT ? number : '',
    category: category.key,
    categoryLabel: category.label,
    accessible: chart.accessible[object] === 1,
    companion: chart.companion[object] === 1,
    restrictedView: chart.restrictedView[object] === 1,
    quantity,
  };
}
