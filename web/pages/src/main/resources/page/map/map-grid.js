// @ts-check
import { Cells } from './map-cells.js';
import { pointInPolygon } from './map-chart.js';

/**
 * Where a chart's objects are; `points` are those that are found by their middle, within `reach`.
 * @typedef {{x: Float32Array, y: Float32Array, reach: number, outlines: {object: number, points: Float32Array}[], points: Uint32Array}} Geometry
 */

/** Finds the object at a point: seats by a grid of cells, larger things by their outlines. */
export class Grid {
  /** @param {Geometry} geometry */
  constructor({ x, y, reach, outlines, points }) {
    this.x = x;
    this.y = y;
    this.reach = reach;
    this.outlines = outlines;
    this.cells = new Cells(x, y, points);
  }

  /**
   * The object at a point, or -1; `slack` widens small things, at most to three times their size.
   * @param {number} x
   * @param {number} y
   * @param {number} slack
   */
  at(x, y, slack) {
    const reach = Math.min(this.reach + slack, this.reach * 3);
    const around = { left: x - reach, top: y - reach, right: x + reach, bottom: y + reach };
    let best = -1;
    let bestDistance = reach;
    for (const object of this.cells.near(around)) {
      const distance = Math.hypot(this.x[object] - x, this.y[object] - y);
      if (distance < bestDistance) {
        best = object;
        bestDistance = distance;
      }
    }
    if (best >= 0) {
      return best;
    }
    for (const { object, points } of this.outlines) {
      if (pointInPolygon(points, x, y)) {
        return object;
      }
    }
    return -1;
  }

  /**
   * The nearest object in a direction, a unit vector, or the one given when there is none.
   * @param {number} from
   * @param {number} dx
   * @param {number} dy
   */
  next(from, dx, dy) {
    let best = from;
    let least = Infinity;
    for (let object = 0; object < this.x.length; object++) {
      const across = this.x[object] - this.x[from];
      const down = this.y[object] - this.y[from];
      const along = across * dx + down * dy;
      const aside = Math.abs(across * dy - down * dx);
      if (object === from || along <= 0 || aside > along * 1.2) {
        continue;
      }
      const cost = along + 2 * aside;
      if (cost < least) {
        least = cost;
        best = object;
      }
    }
    return best;
  }
}
