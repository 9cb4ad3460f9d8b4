// @ts-check
import { dropTogether, placeOf } from './companions.js';
import { AREA } from './map-chart.js';
import { moveTo } from './newer-chart.js';

/**
 * @typedef {import('./map-chart.js').Chart} Chart
 * @typedef {Map<number, number>} Places how many places of each object, by its index
 * @typedef {{label: string, quantity?: number}} Named
 */

/** What is one visitor's: chosen, held, booked, and what it costs. Asks nobody. */
export class Basket {
  constructor() {
    /** Nothing is in a basket before there is one. */
    this.chart = /** @type {Chart} */ (/** @type {unknown} */ (null));
    /** What tickets cost; null until it is known. @type {import('./price-list.js').PriceList | null} */
    this.prices = null;
    /** Chosen, and not held yet. @type {Places} */
    this.selected = new Map();
    /** @type {Places} */
    this.held = new Map();
    /** @type {Places} */
    this.booked = new Map();
    /** For each object that is held, the ticket types of its tickets. @type {Map<number, string[]>} */
    this.types = new Map();
  }

  /** Goes by a drawing from now on, which may be a newer one. @param {Chart} chart */
  moveTo(chart) {
    if (this.chart) {
      moveTo(this.chart, chart, [this.selected, this.held, this.booked, this.types]);
    }
    this.chart = chart;
  }

  /**
   * Chooses an object, or chooses it no more.
   * @param {number} object
   * @param {number} quantity
   */
  toggle(object, quantity) {
    if (!dropTogether(this, object)) {
      this.selected.set(object, quantity);
    }
  }

  /**
   * Adds what the API names.
   * @param {Places} places
   * @param {Named[]} objects
   */
  put(places, objects) {
    for (const { label, quantity } of objects) {
      const object = this.chart.indexOf(label);
      if (object >= 0) {
        places.set(object, (places.get(object) ?? 0) + (quantity ?? 1));
      }
    }
  }

  /**
   * Places as the API wants them named.
   * @param {Places} places
   */
  named(places) {
    const { labels } = this.chart;
    return [...places].map(([object, quantity]) => (quantity > 1 ? { label: labels[object], quantity } : labels[object]));
  }

  /**
   * What is held and was not before. That is chosen no more; what was chosen while the node was asked stays chosen.
   * @param {Places} before
   * @returns {Places}
   */
  take(before) {
    const taken = new Map();
    for (const [object, held] of this.held) {
      const places = held - (before.get(object) ?? 0);
      if (places <= 0) {
        continue;
      }
      taken.set(object, places);
      const left = (this.selected.get(object) ?? 0) - places;
      if (left > 0) {
        this.selected.set(object, left);
      } else {
        this.selected.delete(object);
      }
    }
    return taken;
  }

  /**
   * A held object with its companions' seats; all that is held where none is named.
   * @param {number} [object]
   */
  heldWith(object) {
    return new Map([...this.held].filter(([held]) => object === undefined || held === object || placeOf(this.chart, held) === object));
  }

  /** @param {Places} places that are held no more */
  drop(places) {
    for (const object of places.keys()) {
      this.held.delete(object);
      this.types.delete(object);
    }
  }

  /** @param {number} object */
  categoryOf(object) {
    const { chart } = this;
    return chart.categories[chart.category[object]].key;
  }

  /**
   * The ticket types of an object's tickets, one for each person in an area. Earlier objects get the cheaper tier.
   * @param {number} object
   */
  typesOf(object, places = this.held.get(object) ?? 1) {
    const own = this.wantedTypesOf(object, places);
    if (!this.prices?.availability.size) {
      return own;
    }
    const all = [...this.held, ...this.selected];
    const at = all.findIndex(([other]) => other === object);
    const before = all.slice(0, at < 0 ? all.length : at).flatMap(([other, count]) => this.wantedTypesOf(other, count));
    return this.prices.inTiers([...before, ...own]).slice(before.length);
  }

  /**
   * @param {number} object
   * @param {number} places
   */
  wantedTypesOf(object, places) {
    const { chart, prices } = this;
    const category = this.categoryOf(object);
    const first = prices?.firstTypeOf(category) ?? '';
    const chosen = this.types.get(object) ?? [];
    // A type that a code had opened may be gone with the code.
    const isOffered = (/** @type {string | undefined} */ type) => type !== undefined && prices?.amount(category, type) !== undefined
      && prices.statusOf(prices.tierFor(type, []) || type) === 'on-sale';
    return Array.from({ length: chart.kind[object] === AREA ? places : 1 }, (_, at) => (isOffered(chosen[at]) ? chosen[at] : first));
  }

  /**
   * @param {number} object
   * @param {number} at which of its tickets
   * @param {string} type
   */
  setType(object, at, type) {
    const types = this.typesOf(object);
    types[at] = type;
    this.types.set(object, types);
  }

  /** The ticket types by label, to be kept over a reload. @returns {[string, string[]][]} */
  keptTypes() {
    return [...this.types].map(([object, types]) => [this.chart.labels[object], types]);
  }

  /** @param {[string, string[]][]} kept */
  rememberTypes(kept) {
    this.types.clear();
    kept.forEach(([label, types]) => this.types.set(this.chart.indexOf(label), types));
  }

  /** What an order of some places would have, as the API asks for it. */
  items(places = this.held) {
    return [...places].flatMap(([object, count]) => {
      /** @type {Map<string, number>} */
      const counts = new Map();
      this.typesOf(object, count).forEach((type) => counts.set(type, (counts.get(type) ?? 0) + 1));
      return [...counts].map(([ticketType, quantity]) => ({ label: this.chart.labels[object], quantity, ...(ticketType ? { ticketType } : {}) }));
    });
  }

  /**
   * What places cost as far as the page knows; null where all is free. The order counts.
   * @param {Places} places
   */
  sum(places) {
    const { prices } = this;
    const tickets = [...places].flatMap(([object, count]) => this.typesOf(object, count)
      .map((ticketType) => ({ category: this.categoryOf(object), ticketType, quantity: 1 })));
    return prices && !prices.free ? prices.sum(tickets) : null;
  }

  /**
   * What places cost, with their fees, in words; empty where all is free.
   * @param {Places} places
   */
  price(places) {
    const sum = this.sum(places);
    return sum && this.prices ? this.prices.money(sum.total) : '';
  }
}

/** How many places these are. @param {Places} places */
export function countOf(places) {
  return [...places.values()].reduce((total, count) => total + count, 0);
}
