// @ts-check
import { drawn, rectangleAt } from './house-makers.js';
import { newThing } from './table-things.js';

/** @typedef {import('./house-model.js').Point} Point */

const CLOSE_PIXELS = 12;

/** People do not build to the centimetre. @param {number} length */
const nearTen = (length) => Math.round(length / 10) * 10;

/** Makes things with the tool in hand: with a click, a drag, or corner by corner. */
export class TableMaker {
  /** @param {import('./house-canvas.js').HouseCanvas} canvas */
  constructor(canvas) {
    this.canvas = canvas;
    /** Corners of what is being drawn. @type {Point[]} */
    this.corners = [];
    /** A line whose true length is being asked for. @type {Point[]} */
    this.measured = [];
    /** @type {Point | null} */
    this.pointer = null;
  }

  get state() {
    return this.canvas.state;
  }

  /** What is drawn by now, up to the pointer. */
  get line() {
    return this.corners.length === 0 ? this.measured : this.pointer ? [...this.corners, this.pointer] : this.corners;
  }

  /** Lets go of the corners; nothing becomes of them. */
  drop() {
    this.corners = [];
    this.pointer = null;
  }

  /** @param {Point | number[] | null} point where the next corner would be */
  pointAt(point) {
    if (point || this.pointer) {
      this.pointer = /** @type {Point | null} */ (point);
      this.canvas.wake();
    }
  }

  /**
   * Adds what the tool in hand makes, or its next corner.
   * @param {number} x
   * @param {number} y
   * @param {boolean} cornered
   */
  place(x, y, cornered) {
    if (this.state.tool === 'best') {
      this.state.markBest({ x: nearTen(x), y: nearTen(y) });
      return;
    }
    if (!cornered) {
      this.state.add(newThing(this.state, nearTen(x), nearTen(y)));
      return;
    }
    const [first] = this.corners;
    const closes = first && Math.hypot(first[0] - x, first[1] - y) * this.canvas.camera.scale < CLOSE_PIXELS;
    const last = this.corners.at(-1);
    const again = last && Math.hypot(last[0] - x, last[1] - y) * this.canvas.camera.scale < CLOSE_PIXELS;
    if (closes || again) {
      this.finish();
    } else {
      this.corners = [...this.corners, this.state.tool === 'measure' ? [x, y] : [nearTen(x), nearTen(y)]];
      if (this.state.tool === 'measure' && this.corners.length === 2) {
        this.finish();
      }
    }
    this.canvas.wake();
  }

  /** A rectangle that is too thin was a click that slipped, and becomes a first corner. @param {import('./house-figure.js').Box} box */
  placeRectangle(box) {
    const [left, top, right, bottom] = [box.left, box.top, box.right, box.bottom].map(nearTen);
    if (Math.min(right - left, bottom - top) * this.canvas.camera.scale < CLOSE_PIXELS) {
      this.place(left, top, true);
    } else {
      this.corners = [[left, top], [right, top], [right, bottom], [left, bottom]];
      this.finish();
    }
  }

  /** Makes a thing of the corners; without any, one of the usual size in the middle. */
  finish() {
    const { corners, state } = this;
    const { tool } = state;
    const [x, y] = this.middle();
    this.drop();
    if (tool === 'picture') {
      state.take('choose');
    } else if (tool === 'measure') {
      if (corners.length === 2) {
        this.canvas.dispatchEvent(new CustomEvent('measured', { detail: corners }));
      }
      state.take('choose');
    } else if (tool === 'area' || tool === 'stage' || tool === 'wall') {
      const least = tool === 'wall' ? 2 : 3;
      const usual = tool === 'wall' ? [[x - 300, y], [x + 300, y]] : rectangleAt(x, y, tool === 'stage' ? 1000 : 600, tool === 'stage' ? 400 : 500);
      state.add(drawn(newThing(state, x, y), corners.length >= least ? corners : /** @type {Point[]} */ (usual)));
    } else {
      this.place(x, y, false);
    }
  }

  /** The middle of what is seen, to ten centimetres. @returns {Point} */
  middle() {
    const { camera } = this.canvas;
    const [x, y] = camera.toWorld(camera.width / 2, camera.height / 2);
    return [nearTen(x), nearTen(y)];
  }
}
