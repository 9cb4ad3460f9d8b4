// @ts-check
import { AREA } from './map-chart.js';
import { namesOf } from './map-words.js';
import { textsOf } from './texts.js';

/** Ticket types on the map of another site: the visitor is asked for one, and the site limits how many there are of each. */

/**
 * @typedef {HTMLElement & {shop: import('./shop.js').Shop, askTicketType: boolean, ticketTypeLimits: Record<string, number>}} TypedMap
 * @typedef {{key: string, name: string, price: string, left: boolean}} Offered
 */

const text = textsOf('map');

/** Set by type-dialog.js. @type {{ask?: (map: TypedMap, place: string, types: Offered[], then: (type: string) => void) => void}} */
export const typeDialog = {};

/**
 * The types of all tickets that a visitor has of an object: those that are held first.
 * @param {import('./shop.js').Shop} shop
 * @param {number} object
 */
export function typesOf({ basket, held, selected }, object) {
  return basket.typesOf(object, (held.get(object) ?? 0) + (selected.get(object) ?? 0));
}

/**
 * The ticket types of an object, and whether one more of each may be had.
 * @param {TypedMap} map
 * @param {number} object
 * @returns {Offered[]}
 */
function offered({ shop, ticketTypeLimits }, object) {
  const { prices } = shop;
  const category = shop.basket.categoryOf(object);
  const had = [...new Set([...shop.held.keys(), ...shop.selected.keys()])].flatMap((each) => typesOf(shop, each));
  return (prices?.typesOf(category) ?? []).filter(({ needsCode }) => !needsCode).map(({ key, name }) => ({
    key,
    name,
    price: prices?.money(prices.withFees(category, key) ?? 0) ?? '',
    left: had.filter((type) => type === key).length < (ticketTypeLimits[key] ?? Infinity),
  }));
}

/**
 * Gives one of an object's tickets a type, unless its limit is reached; answers whether it has it now.
 * @param {TypedMap} map
 * @param {number} object
 * @param {string} type
 * @param {number} at which of its tickets
 */
export function setType(map, object, type, at) {
  const types = typesOf(map.shop, object);
  const possible = at < types.length && (types[at] === type || offered(map, object).some(({ key, left }) => key === type && left));
  if (possible) {
    types[at] = type;
    map.shop.basket.types.set(object, types);
    map.shop.changed();
  }
  return possible;
}

/**
 * Chooses one more ticket: of the type that the visitor says, or of the first that is left.
 * @param {TypedMap} map
 * @param {number} object
 * @param {() => void} add chooses it
 * @param {boolean} [asks] whether the visitor is asked, where there are several types
 */
export function addTyped(map, object, add, asks = map.askTicketType) {
  const { shop } = map;
  const types = asks || Object.keys(map.ticketTypeLimits).length > 0 ? offered(map, object) : [];
  const first = types.find(({ left }) => left);
  const addAs = (/** @type {string} */ type) => {
    const had = shop.chart.kind[object] === AREA ? typesOf(shop, object) : [];
    shop.basket.types.set(object, [...had, type]);
    add();
  };
  if (types.length === 0) {
    add();
  } else if (!first) {
    shop.say(text('noTypeLeft'), 'warn');
  } else if (asks && types.length > 1 && typeDialog.ask) {
    typeDialog.ask(map, namesOf(shop.chart, [object]), types, addAs);
  } else {
    addAs(first.key);
  }
}
