// @ts-check
import { AREA } from './map-chart.js';
import { FREE, HELD, TAKEN } from './map-ink.js';

/** @import { Chart, Crowd } from './map-chart.js' */
/** @import { Counts } from './map-counts.js' */
/** @import { Changes, Snapshot } from './map-feed.js' */
/** @import { Glow, GlowKind } from './map-glow.js' */
/** @import { Layers } from './map-layers.js' */

const MOST_LIT_PLACES = 12;

/** Brings what the feed says into the picture and the counts, and lights up what has changed. */
export class News {
  /**
   * @param {Chart} chart
   * @param {Layers} layers
   * @param {Glow} glow
   * @param {Counts} counts
   */
  constructor(chart, layers, glow, counts) {
    this.chart = chart;
    this.layers = layers;
    this.glow = glow;
    this.counts = counts;
    /** The names of the statuses; undefined until the first news. @type {string[] | undefined} */
    this.statuses = undefined;
    this.fenced = false;
    this.soldOut = false;
    /** What visitors cannot have, as it was told last. @type {{kept: number[], unpriced: number[]}} */
    this.withheld = { kept: [], unpriced: [] };
    /** Objects that came back since this was last asked for, while the house was sold out. @type {number[]} */
    this.returned = [];
  }

  /**
   * Takes what is `kept` for others, or which categories are `unpriced`; what is left out stays as it is.
   * @param {{kept?: number[], unpriced?: number[]}} told
   */
  withhold(told) {
    const before = JSON.stringify(this.withheld);
    this.withheld = { ...this.withheld, ...told };
    if (JSON.stringify(this.withheld) === before) {
      return;
    }
    this.layers.withhold(this.withheld.kept, this.withheld.unpriced);
    if (this.statuses !== undefined) {
      this.counts.reset(this.layers);
      this.soldOut = this.counts.free() === 0;
    }
  }

  /**
   * Takes a `snapshot` or `changes` of the feed.
   * @param {Snapshot | Changes} message
   */
  take(message) {
    const wasSoldOut = this.soldOut;
    this.statuses = message.statuses ?? this.statuses;
    this.fenced = message.fenced;
    if (message.type === 'snapshot') {
      this.takeSnapshot(message);
    } else {
      this.takeChanges(message, wasSoldOut);
    }
    this.soldOut = this.counts.free() === 0;
  }

  /** @param {Snapshot} snapshot */
  takeSnapshot({ states, areas }) {
    const { layers } = this;
    if (layers.known) {
      this.lightDifferences(layers.states, states);
    }
    layers.setStates(states);
    for (let at = 0; at < areas.length; at += 3) {
      layers.setCrowd(areas[at], areas[at + 1], areas[at + 2]);
    }
    this.counts.reset(layers);
  }

  /**
   * @param {Changes} changes
   * @param {boolean} wasSoldOut
   */
  takeChanges({ objects, states, areas }, wasSoldOut) {
    const { layers } = this;
    const now = performance.now();
    for (let at = 0; at < objects.length; at++) {
      const object = objects[at];
      if (this.chart.kind[object] === AREA) {
        layers.states[object] = states[at];
      } else {
        const before = layers.lookOf(object);
        const after = layers.lookOf(object, states[at]);
        this.counts.add(object, before, -1);
        this.counts.add(object, after, 1);
        layers.setState(object, states[at]);
        if (wasSoldOut && after === FREE && before !== FREE) {
          this.light(object, 'returned', now);
          this.returned.push(object);
        } else {
          this.lightChange(object, before, after, now);
        }
      }
    }
    for (let at = 0; at < areas.length; at += 3) {
      this.takeArea(areas[at], areas[at + 1], areas[at + 2], now, wasSoldOut);
    }
  }

  /**
   * @param {number} object
   * @param {number} held
   * @param {number} booked
   * @param {number} now
   * @param {boolean} wasSoldOut
   */
  takeArea(object, held, booked, now, wasSoldOut) {
    const { layers } = this;
    const crowd = /** @type {Crowd} */ (this.chart.crowds.get(object));
    const before = layers.crowdOf(object);
    layers.setCrowd(object, held, booked);
    const after = layers.crowdOf(object);
    this.counts.addCrowd(object, before, -1);
    this.counts.addCrowd(object, after, 1);
    const most = Math.min(after.marks[0], before.marks[0] + MOST_LIT_PLACES);
    for (let dot = before.marks[0]; dot < most; dot++) {
      this.glow.add(crowd.x[dot], crowd.y[dot], this.chart.category[object], 'sold', now);
    }
    if (wasSoldOut && after.left > before.left) {
      const [x, y] = crowd.middle;
      this.glow.add(x, y, this.chart.category[object], 'returned', now);
      this.returned.push(object);
    }
  }

  /**
   * Lights a seat up that has just gone or come back.
   * @param {number} object
   * @param {number} before
   * @param {number} after
   * @param {number} now
   */
  lightChange(object, before, after, now) {
    const kind = /** @type {Record<number, GlowKind | undefined>} */ ({ [FREE]: 'freed', [HELD]: 'held', [TAKEN]: 'sold' })[after];
    if (before !== after && kind) {
      this.light(object, kind, now);
    }
  }

  /**
   * @param {number} object
   * @param {GlowKind} kind
   * @param {number} now
   */
  light(object, kind, now) {
    const { x, y, category } = this.chart;
    this.glow.add(x[object], y[object], category[object], kind, now);
  }

  /**
   * @param {Uint8Array} before
   * @param {Uint8Array} after
   */
  lightDifferences(before, after) {
    const { layers } = this;
    const now = performance.now();
    for (let object = 0; object < this.chart.count; object++) {
      if (before[object] !== after[object] && this.chart.kind[object] !== AREA) {
        this.lightChange(object, layers.lookOf(object, before[object]), layers.lookOf(object, after[object]), now);
      }
    }
  }
}
