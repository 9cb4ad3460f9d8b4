// @ts-check
import { AREA } from './map-chart.js';

/** @import { Chart } from './map-chart.js' */
/** @import { CrowdCount, Layers } from './map-layers.js' */

/** @typedef {{free: number, held: number, booked: number, off: number}} Count */

/** @type {(keyof Count)[]} */
const NAMES = ['free', 'held', 'booked'];

/** How many places of each category are free, held, booked or off sale. */
export class Counts {
  /** @param {Chart} chart */
  constructor(chart) {
    this.chart = chart;
    this.categories = chart.categories.map(() => ({ free: 0, held: 0, booked: 0, off: 0 }));
  }

  /**
   * Counts everything anew.
   * @param {Layers} layers
   */
  reset(layers) {
    this.categories = this.chart.categories.map(() => ({ free: 0, held: 0, booked: 0, off: 0 }));
    for (let object = 0; object < this.chart.count; object++) {
      if (this.chart.kind[object] !== AREA) {
        this.add(object, layers.lookOf(object), 1);
      }
    }
    for (const object of this.chart.crowds.keys()) {
      this.addCrowd(object, layers.crowdOf(object), 1);
    }
  }

  /** How many places are free in all. */
  free() {
    return this.categories.reduce((sum, { free }) => sum + free, 0);
  }

  /**
   * Counts an object with a look in, or with -1 out.
   * @param {number} object
   * @param {number} look
   * @param {number} by
   */
  add(object, look, by) {
    this.categories[this.chart.category[object]][NAMES[look] ?? 'off'] += by;
  }

  /**
   * Counts an area's places in, or with -1 out.
   * @param {number} object
   * @param {CrowdCount} crowd
   * @param {number} by
   */
  addCrowd(object, { held, booked, left }, by) {
    const count = this.categories[this.chart.category[object]];
    count.held += by * held;
    count.booked += by * booked;
    count.free += by * left;
    count.off += by * (this.chart.capacity(object) - held - booked - left);
  }
}
