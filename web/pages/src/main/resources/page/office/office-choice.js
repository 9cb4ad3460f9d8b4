import { AREA } from './map-chart.js';
import { Shop } from './shop.js';

/** What somebody at the box office has chosen on the map: any objects, whatever their status. */
export class OfficeChoice extends Shop {
  constructor(event) {
    super(location.origin, event, '');
    /** How many tickets are sold of another type than their category's first, by category and type. */
    this.otherTypes = new Map();
  }

  /** Who comes next at the counter begins anew. */
  tell() {
    if (this.selected.size === 0) {
      this.otherTypes.clear();
    }
    super.tell();
  }

  /** Nothing is kept over a reload. */
  async begin(chart) {
    this.basket.chart = chart;
    this.tell();
  }

  /** The map hears what everybody pays; the counter also sells ticket types that need a code. */
  takePrices() {}

  /** Takes all prices, as the organiser knows them. */
  takeAllPrices(document) {
    super.takePrices(document);
  }

  /** The counter sells at any price. */
  unpricedOf() {
    return [];
  }

  /** What is sold to somebody else stays chosen: it may be what one wants to release. */
  lost() {}

  get size() {
    return this.selected.size;
  }

  get labels() {
    return [...this.selected.keys()].map((object) => this.chart.labels[object]);
  }

  get seats() {
    return [...this.selected.keys()].filter((object) => this.chart.kind[object] !== AREA);
  }

  get areas() {
    return [...this.selected.keys()].filter((object) => this.chart.kind[object] === AREA);
  }

  /** Chooses all of these, or, when all are chosen, none of them. */
  toggleAll(objects) {
    if (objects.every((object) => this.selected.has(object))) {
      objects.forEach((object) => this.selected.delete(object));
      this.tell();
    } else {
      this.choose(objects);
    }
  }

  /** Chooses all of these besides what is chosen. */
  choose(objects) {
    for (const object of objects) {
      if (!this.selected.has(object)) {
        this.selected.set(object, 1);
      }
    }
    this.tell();
  }

  /** Every object for which something holds. */
  every(holds) {
    const found = [];
    for (let object = 0; object < this.chart.count; object++) {
      if (holds(object)) {
        found.push(object);
      }
    }
    return found;
  }
}
