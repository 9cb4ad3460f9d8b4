// @ts-check
import { DIM, FREE, OFF, lookOf } from './map-ink.js';
import { Painter } from './map-painter.js';
import { Sheet, sameView } from './map-sheet.js';

/** @import { View } from './map-camera.js' */
/** @import { Chart, Crowd } from './map-chart.js' */
/** @import { Ground } from './map-ground.js' */
/** @import { Ink } from './map-ink.js' */

/**
 * @typedef {{held: number, booked: number, left: number, off: boolean, marks: number[]}} CrowdCount
 * @typedef {{sheet: Sheet, next: number, painted: number, millis: number, changed: Set<number>}} Job
 */

/** Why visitors cannot have something: it is for others, or has no price. */
export const KEPT = 1;
const UNPRICED = 2;

const FRAME_MILLIS = 7;
const MOST_MILLIS = 12;
/** How many spots are painted between two looks at the clock. */
const SLICE = 512;
/** How many spots that changed are painted anew in a frame. */
const MOST_MENDED = 300;

/**
 * The map's pictures: one is shown while the other is painted, a slice a frame, when painting
 * everything takes longer than a frame. What changes is painted anew in place.
 */
export class Layers {
  /**
   * @param {HTMLCanvasElement[]} canvases
   * @param {Chart} chart
   * @param {Ground} ground
   */
  constructor(canvases, chart, ground) {
    this.chart = chart;
    this.ground = ground;
    this.painter = new Painter(chart, this);
    this.sheets = canvases.map((canvas) => new Sheet(canvas));
    this.front = this.sheets[0];
    this.back = this.sheets[1];
    /** @type {Uint8Array} */
    this.states = new Uint8Array(chart.count);
    /** Why visitors cannot have what is free: `KEPT` for others, or `UNPRICED`; 0 where they can. */
    this.withheld = new Uint8Array(chart.count);
    /** Whether the states are known. */
    this.known = false;
    /** @type {Map<number, CrowdCount>} */
    this.crowdCounts = new Map();
    /** @type {number[]} */
    this.highlight = [];
    this.ratio = 1;
    this.size = { width: 1, height: 1 };
    /** @type {Job | null} */
    this.job = null;
    this.stale = true;
    /** How long a seat takes, as the pictures have shown so far. */
    this.seatMillis = 0.002;
    /** The spots that changed since they were painted. @type {Set<number>} */
    this.changed = new Set();
  }

  /**
   * @param {number} width
   * @param {number} height
   * @param {number} ratio
   */
  resize(width, height, ratio) {
    this.size = { width, height };
    this.ratio = ratio;
    this.sheets.forEach((sheet) => sheet.resize(width, height, ratio));
    this.invalidate();
  }

  /** @param {Ink} ink */
  setInk(ink) {
    this.painter.ink = ink;
    this.invalidate();
  }

  /**
   * Shows some categories brighter than the others; none for all alike.
   * @param {number[]} categories
   */
  setHighlight(categories) {
    if (this.highlight.join() !== categories.join()) {
      this.highlight = categories;
      this.invalidate();
    }
  }

  /** @param {number} category */
  isDim(category) {
    return this.highlight.length > 0 && !this.highlight.includes(category);
  }

  /** Everything has to be painted again. */
  invalidate() {
    this.stale = true;
    this.job = null;
    this.changed.clear();
  }

  /**
   * A spot has to be painted again, unless everything will be.
   * @param {number} spot
   */
  touch(spot) {
    if (!this.stale || this.job) {
      this.changed.add(spot);
    }
  }

  /** @param {Uint8Array} states */
  setStates(states) {
    this.states = states;
    this.known = true;
    this.invalidate();
  }

  /**
   * Takes what visitors cannot have.
   * @param {number[]} kept what is kept for others: of each run of objects the first, and how many
   * @param {number[]} unpriced indexes of categories without a price
   */
  withhold(kept, unpriced) {
    const without = new Set(unpriced);
    this.withheld = Uint8Array.from(this.chart.category, (category) => (without.has(category) ? UNPRICED : 0));
    for (let at = 0; at < kept.length; at += 2) {
      this.withheld.fill(KEPT, kept[at], kept[at] + kept[at + 1]);
    }
    this.invalidate();
    this.crowdCounts.forEach(({ held, booked }, object) => this.setCrowd(object, held, booked));
  }

  /**
   * The look of an object for this visitor, now or in another state.
   * @param {number} object
   * @param {number} state
   */
  lookOf(object, state = this.states[object]) {
    const look = lookOf(state);
    return look === FREE && this.withheld[object] ? OFF : look;
  }

  /**
   * @param {number} object
   * @param {number} state
   */
  setState(object, state) {
    this.states[object] = state;
    this.touch(this.painter.dots + object);
  }

  /**
   * Takes how many places of an area are held and booked; its state says whether it is for sale.
   * @param {number} object
   * @param {number} held
   * @param {number} booked
   */
  setCrowd(object, held, booked) {
    const crowd = /** @type {Crowd} */ (this.chart.crowds.get(object));
    const per = crowd.x.length / crowd.capacity;
    const before = this.crowdOf(object);
    const marks = [Math.ceil(booked * per), Math.ceil((booked + held) * per)];
    const off = this.lookOf(object) === OFF;
    const left = off ? 0 : crowd.capacity - held - booked;
    this.crowdCounts.set(object, { held, booked, left, off, marks });
    if (off !== before.off) {
      this.invalidate();
      return;
    }
    for (const mark of [0, 1]) {
      const end = Math.max(before.marks[mark], marks[mark]);
      for (let dot = Math.min(before.marks[mark], marks[mark]); dot < end; dot++) {
        this.touch(crowd.first + dot);
      }
    }
  }

  /**
   * How an area is: places `held`, `booked` and `left`, whether it is `off` sale, its dots' `marks`.
   * @param {number} object
   * @returns {CrowdCount}
   */
  crowdOf(object) {
    return this.crowdCounts.get(object)
      ?? { held: 0, booked: 0, left: this.chart.capacity(object), off: false, marks: [0, 0] };
  }

  /**
   * Brings the picture to a view; whether it has to be called again soon.
   * @param {View} view
   */
  show(view) {
    if (sameView(this.front.view, view) && !this.stale) {
      this.leaveJob();
      this.front.place(view);
      return this.mend();
    }
    if (!this.front.view || this.visible(view) * this.seatMillis < MOST_MILLIS) {
      this.begin(this.front, view);
      this.proceed(Infinity);
      this.front.place(view);
      return false;
    }
    this.front.place(view);
    if (!this.job) {
      this.begin(this.back, view);
      return true;
    }
    if (!this.proceed(performance.now() + FRAME_MILLIS)) {
      return true;
    }
    [this.front, this.back] = [this.back, this.front];
    this.front.canvas.style.visibility = 'visible';
    this.back.canvas.style.visibility = 'hidden';
    this.front.place(view);
    return this.mend() || !sameView(this.front.view, view);
  }

  /**
   * How many seats are within a view.
   * @param {View} view
   */
  visible({ scale, x, y }) {
    const left = -x / scale;
    const top = -y / scale;
    const right = left + this.size.width / scale;
    const bottom = top + this.size.height / scale;
    let count = 0;
    for (let object = 0; object < this.chart.count; object++) {
      const seatX = this.chart.x[object];
      const seatY = this.chart.y[object];
      if (seatX > left && seatX < right && seatY > top && seatY < bottom) {
        count++;
      }
    }
    return count;
  }

  /**
   * @param {Sheet} sheet
   * @param {View} view
   */
  begin(sheet, view) {
    const { size, ratio, painter } = this;
    sheet.begin(view, (pen) => this.ground.paint(pen, view, size, ratio, painter.ink.theme));
    painter.begin(sheet);
    // Before the first news every seat would look free: the house's outline says enough.
    this.job = { sheet, next: this.known ? 0 : painter.count, painted: 0, millis: 0, changed: this.changed };
    this.changed = new Set();
  }

  /**
   * Paints on until a time; whether the picture is done.
   * @param {number} deadline
   */
  proceed(deadline) {
    const { job, painter } = /** @type {{job: Job, painter: Painter}} */ (this);
    const { sheet } = job;
    const begun = performance.now();
    do {
      const end = Math.min(painter.count, job.next + SLICE);
      for (let spot = job.next; spot < end; spot++) {
        job.painted += painter.paint(sheet.pen, sheet, spot) ? 1 : 0;
      }
      job.next = end;
    } while (job.next < painter.count && performance.now() <= deadline);
    job.millis += performance.now() - begun;
    if (job.next < painter.count) {
      return false;
    }
    this.job = null;
    this.stale = false;
    if (job.painted > 500) {
      this.seatMillis += 0.4 * (job.millis / job.painted - this.seatMillis);
    }
    return true;
  }

  /** Gives up a picture that is not wanted any more: what changed before it is still to be painted. */
  leaveJob() {
    this.job?.changed.forEach((spot) => this.changed.add(spot));
    this.job = null;
  }

  /** Paints what has changed anew; whether some of it is left. */
  mend() {
    const spots = [...this.changed].slice(0, MOST_MENDED);
    spots.forEach((spot) => this.changed.delete(spot));
    this.painter.mend(this.front, this.back, spots);
    return this.changed.size > 0;
  }

  /**
   * How an object looks now.
   * @param {number} object
   */
  look(object) {
    const look = this.lookOf(object);
    return look === FREE && this.isDim(this.chart.category[object]) ? DIM : look;
  }
}
