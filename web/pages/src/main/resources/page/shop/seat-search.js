// @ts-check
import { bestFirst } from './map-neighbours.js';
import { isKeptForOthers } from './map-status.js';

/** What a visitor looks for: how many places, of one category or up to a price. */
export class SeatSearch {
  /** @param {import('./seat-page.js').SeatPage} page the event's page, which is told of every change */
  constructor(page) {
    this.page = page;
    this.places = 2;
    /** The one category that is looked for, by its index; -1 for any. */
    this.category = -1;
    /** What a ticket may cost, in minor units. */
    this.mostPrice = Infinity;
    /** @type {string[] | null} */
    this.nearest = null;
    /** @type {Set<number> | null} */
    this.kept = null;
  }

  /** Whether a category, by its index, is looked for. @param {number} category */
  includes(category) {
    const { chart, prices } = this.page.shop;
    const amount = prices ? prices.amountOf(chart.categories[category].key) ?? Infinity : 0;
    // What has no price is not up to one.
    return (this.category < 0 || this.category === category) && (this.mostPrice === Infinity || amount <= this.mostPrice);
  }

  /** The keys of the categories that are looked for; null for all. */
  get wanted() {
    const { categories } = this.page.shop.chart;
    const wanted = categories.filter((_, category) => this.includes(category)).map(({ key }) => key);
    return wanted.length < categories.length ? wanted : null;
  }

  /** The keys of the categories in which the best places are looked for, the one with the nearest free neighbours first. */
  get order() {
    const { shop, shop: { chart } } = this.page;
    const unpriced = shop.unpricedOf(chart);
    const without = [...chart.categories.keys()].filter((category) => !this.includes(category) || unpriced.includes(category));
    this.nearest ??= bestFirst(chart, without, this.places, shop.isFree);
    return this.nearest;
  }

  /** Whether some of a category's places are free, but for others. @param {number} category */
  isKept(category) {
    const { shop: { chart }, map: { layers } } = this.page;
    this.kept ??= new Set(chart.category.filter((_, object) => layers && isKeptForOthers(layers, object)));
    return this.kept.has(category);
  }

  /** Has both found anew when they are asked for: seats have gone or come. */
  lookAgain() {
    this.nearest = null;
    this.kept = null;
  }

  /** @param {number} places */
  want(places) {
    this.change({ places });
  }

  /** Looks for one category only, or for it no more. @param {number} category */
  choose(category) {
    this.change({ category: this.category === category ? -1 : category, mostPrice: Infinity });
  }

  /** Looks for what costs no more than an amount. @param {number} mostPrice */
  limit(mostPrice) {
    this.change({ category: -1, mostPrice });
  }

  /** @param {{places?: number, category?: number, mostPrice?: number}} wish */
  change(wish) {
    Object.assign(this, wish, { nearest: null });
    const { shop: { chart }, map } = this.page;
    const wanted = [...chart.categories.keys()].filter((category) => this.includes(category));
    map.setHighlight(wanted.length < chart.categories.length ? wanted : []);
    this.page.requestUpdate();
  }
}
