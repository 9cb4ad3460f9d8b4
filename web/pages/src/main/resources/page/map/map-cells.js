// @ts-check
const POINTS_A_CELL = 2;

/** Finds points of the drawing by where they are: they are sorted into square cells once. */
export class Cells {
  /**
   * @param {Float32Array} x
   * @param {Float32Array} y
   * @param {number[] | Uint32Array} points indexes of `x` and `y`
   */
  constructor(x, y, points) {
    this.left = Infinity;
    this.top = Infinity;
    let right = -Infinity;
    let bottom = -Infinity;
    for (const point of points) {
      this.left = Math.min(this.left, x[point]);
      this.top = Math.min(this.top, y[point]);
      right = Math.max(right, x[point]);
      bottom = Math.max(bottom, y[point]);
    }
    const width = Math.max(0, right - this.left);
    const height = Math.max(0, bottom - this.top);
    const share = POINTS_A_CELL / Math.max(1, points.length);
    // Points on one line have no area between them.
    this.size = Math.max(Math.sqrt(width * height * share), width * share, height * share) || 1;
    this.columns = Math.floor(width / this.size) + 1;
    this.rows = Math.floor(height / this.size) + 1;
    /** Where each cell begins among the sorted points. */
    this.starts = new Uint32Array(this.columns * this.rows + 1);
    const cellOf = (/** @type {number} */ point) =>
      this.row(y[point]) * this.columns + this.column(x[point]);
    for (const point of points) {
      this.starts[cellOf(point) + 1]++;
    }
    for (let cell = 0; cell < this.columns * this.rows; cell++) {
      this.starts[cell + 1] += this.starts[cell];
    }
    const next = this.starts.slice();
    this.sorted = new Uint32Array(points.length);
    for (const point of points) {
      this.sorted[next[cellOf(point)]++] = point;
    }
  }

  /** @param {number} x */
  column(x) {
    return Math.min(this.columns - 1, Math.max(0, Math.floor((x - this.left) / this.size)));
  }

  /** @param {number} y */
  row(y) {
    return Math.min(this.rows - 1, Math.max(0, Math.floor((y - this.top) / this.size)));
  }

  /**
   * The points in a box, and some around it.
   * @param {import('./map-chart.js').Box} box
   */
  near({ left, top, right, bottom }) {
    const found = [];
    const first = this.column(left);
    const last = this.column(right);
    for (let row = this.row(top); row <= this.row(bottom); row++) {
      const end = this.starts[row * this.columns + last + 1];
      for (let at = this.starts[row * this.columns + first]; at < end; at++) {
        found.push(this.sorted[at]);
      }
    }
    return found;
  }
}
