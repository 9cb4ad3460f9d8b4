// @ts-check
import { placesIn } from './house-model.js';
import { overlappingSeats } from './seat-overlaps.js';

/** What the node would reject, found while the chart is being drawn; and overlapping seats, which it accepts. */

/** @typedef {import('./house-model.js').House} House */
/** @typedef {import('./house-model.js').Thing} Thing */
/** @typedef {import('./house-model.js').Seat} Seat */

/**
 * @typedef {object} Fault
 * @property {string} code a key of the texts
 * @property {number} floor
 * @property {string} id of the thing; empty for the house as a whole
 * @property {number[]} seats of the thing, counted over its rows; none for the thing itself
 * @property {Record<string, string | number>} values for the text
 */

/** @typedef {{labels: string[], own: {code: string, seats: number[]}[]}} Reading */

/** By the rows of a block, which stay the same while it moves. @type {WeakMap<object, {of: string, reading: Reading}>} */
const readings = new WeakMap();

/**
 * @param {House} house
 * @returns {Fault[]}
 */
export function faultsOf(house) {
  /** @type {Fault[]} */
  const faults = [];
  const keys = new Set(house.categories.map(({ key }) => key));
  const keyList = [...keys].join('\n');
  /** @type {Set<string>} */
  const taken = new Set();
  let places = 0;
  house.floors.forEach(({ things }, floor) => {
    for (const thing of things) {
      const { labels, own } = readingOf(thing, keys, keyList);
      places += placesIn(thing);
      for (const { code, seats } of own) {
        faults.push({ code, floor, id: thing.id, seats, values: { count: seats.length, thing: calledOf(thing) } });
      }
      const again = labels.flatMap((label, at) => {
        const twice = label !== '' && taken.has(label);
        taken.add(label);
        return twice ? [at] : [];
      });
      if (again.length > 0) {
        const seats = thing.type === 'block' || (thing.type === 'table' && !thing.whole) ? again : [];
        faults.push({ code: 'sameName', floor, id: thing.id, seats, values: { count: again.length, label: labels[again[0]], thing: calledOf(thing) } });
      }
    }
  });
  if (places === 0) {
    faults.unshift({ code: 'nothingToSell', floor: 0, id: '', seats: [], values: {} });
  }
  return faults.concat(overlapsOf(house));
}

/** @param {House} chart @returns {Fault[]} */
export const overlapsOf = ({ floors }) => floors.flatMap(({ things }, floor) => [...overlappingSeats(things)].map(([thing, seats]) => (
  { code: 'overlap', floor, id: thing.id, seats, values: { count: seats.length, thing: calledOf(thing) } })));

/** @param {Thing} thing */
export const calledOf = ({ section = '', name = '', text = '' }) => [section, name].filter(Boolean).join(' ') || text;

/**
 * What is wrong with a thing alone, and what its places are called.
 * @param {Thing} thing
 * @param {Set<string>} keys of the categories
 * @param {string} keyList
 */
function readingOf(thing, keys, keyList) {
  const source = thing.rows ?? thing;
  const of = `${thing.section}\n${thing.category}\n${keyList}`;
  let known = readings.get(source);
  if (known?.of !== of) {
    known = { of, reading: read(thing, keys) };
    readings.set(source, known);
  }
  return known.reading;
}

/**
 * @param {Thing} thing
 * @param {Set<string>} keys
 * @returns {Reading}
 */
function read(thing, keys) {
  const { type, section = '', name = '', category = '', rows = [], seats = [] } = thing;
  const has = (/** @type {string | undefined} */ key) => keys.has(key ?? '');
  if (type === 'block' || type === 'table') {
    const all = type === 'block' ? rows.flatMap((row) => row.seats.map((seat) => ({ seat, row: row.name }))) : seats.map((seat) => ({ seat, row: name }));
    const labels = all.map(({ seat, row }) => seat.label || [section, row, seat.name].filter(Boolean).join('-'));
    const whole = type === 'table' && thing.whole === true;
    return {
      labels: whole ? [labelOf(section, name)] : all.map(({ seat }, at) => (seat.name ? labels[at] : '')),
      own: found({
        noSeats: all.length === 0,
        noTableName: type === 'table' && !name,
        noSeatName: whole ? false : indexes(all, ({ seat }) => !seat.name && !seat.label),
        noSeatCategory: has(category) && all.every(({ seat }) => seat.category === undefined) ? false : indexes(all, ({ seat }) => !has(seat.category ?? category)),
      }),
    };
  }
  const sold = type === 'area' || type === 'booth';
  return {
    labels: sold && name ? [labelOf(section, name)] : [],
    own: sold ? found({ noName: !name, noCategory: !has(category), noCapacity: placesIn(thing) === 0 }) : [],
  };
}

/** @type {(section: string, name: string) => string} */
const labelOf = (section, name) => [section, name].filter(Boolean).join('-');

/**
 * @template T
 * @param {T[]} list
 * @param {(one: T) => boolean} wanted
 */
const indexes = (list, wanted) => list.flatMap((one, at) => (wanted(one) ? [at] : []));

/** @param {Record<string, boolean | number[]>} codes what is wrong, or which seats it is wrong with */
const found = (codes) => Object.entries(codes).flatMap(([code, where]) => (
  where === true ? [{ code, seats: [] }] : where !== false && where.length > 0 ? [{ code, seats: where }] : []));

/**
 * What the node complains of, led back to the things: `floors[0].things[3].rows[1].seats[4]`.
 * @param {House} house
 * @param {{place: string, message: string}[]} refused
 * @returns {Fault[]}
 */
export function refusedFaults(house, refused) {
  return refused.map(({ place, message }) => {
    const [, floor = '0', at, row, seat] = place.match(/^floors\[(\d+)\](?:\.things\[(\d+)\](?:\.rows\[(\d+)\])?(?:\.seats\[(\d+)\])?)?/) ?? [];
    const thing = at === undefined ? undefined : house.floors[Number(floor)]?.things[Number(at)];
    const before = (thing?.rows ?? []).slice(0, Number(row ?? 0)).reduce((sum, one) => sum + one.seats.length, 0);
    return { code: 'refused', floor: Number(floor), id: thing?.id ?? '', seats: seat === undefined ? [] : [before + Number(seat)], values: { message } };
  });
}
