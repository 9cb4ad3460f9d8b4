// @ts-check
import { dragBlockHandle } from './block-handles.js';
import { addCorner, moveCorners } from './house-corners.js';
import { moved, pivotOf, turned } from './house-edits.js';
import { figureOf, onFloor, surrounds, within } from './house-figure.js';
import { handlesOf } from './table-marks.js';

/** @typedef {import('./table-gestures.js').TableGestures} TableGestures */
/** @typedef {import('./table-gestures.js').Drag} Drag */
/** @typedef {import('./house-model.js').Thing} Thing */
/** @typedef {(thing: Thing) => Thing} Change */

const TURN_STEP = 5;
/** Plans are scanned slightly askew. */
const PICTURE_TURN_STEP = 0.5;

/** What happens when somebody drags a handle of what is chosen, or the picture below the floor. */
export class TableHandles {
  /** @param {TableGestures} gestures */
  constructor(gestures) {
    this.gestures = gestures;
  }

  get canvas() {
    return this.gestures.canvas;
  }

  /**
   * The handle at a point of the screen.
   * @param {Thing[]} things
   * @param {number} x
   * @param {number} y
   * @param {boolean} touched
   */
  at(things, x, y, touched) {
    const distance = (/** @type {{x: number, y: number}} */ handle) => Math.hypot(handle.x - x, handle.y - y);
    return handlesOf(things, { ...this.canvas.camera.view(), ratio: 1 }).filter((one) => distance(one) < (touched ? 22 : 11))
      .sort((one, other) => distance(one) - distance(other)).at(0);
  }

  /**
   * @param {import('./table-marks.js').Handle} handle
   * @param {number} x
   * @param {number} y
   * @returns {Drag}
   */
  dragged({ kind, at }, x, y) {
    const { canvas, gestures } = this;
    const { state } = canvas;
    const follow = (/** @type {Change} */ change) => {
      canvas.live = change;
      gestures.end = () => state.change(change);
    };
    if (kind === 'turn') {
      return this.turning(state.chosenThings, x, y, TURN_STEP, follow);
    }
    const [{ turn = 0 }] = state.chosenThings;
    if (kind !== 'corner' && kind !== 'side') {
      const drag = dragBlockHandle(state.chosenThings[0], kind);
      return (dx, dy) => {
        const block = drag(...onFloor({ x: 0, y: 0, turn: -turn }, dx, dy));
        follow(() => block);
      };
    }
    const corners = kind === 'corner' && state.seats.has(at) ? state.seats : new Set([kind === 'side' ? at + 1 : at]);
    return (dx, dy) => {
      const [right, down] = onFloor({ x: 0, y: 0, turn: -turn }, dx, dy);
      follow((thing) => moveCorners(kind === 'side' ? addCorner(thing, at) : thing, corners, right, down));
    };
  }

  /**
   * Moves or turns the picture below the floor.
   * @param {Thing} frame
   * @param {number} x
   * @param {number} y
   * @param {boolean} touched
   * @returns {Drag}
   */
  laying(frame, x, y, touched) {
    const { canvas, gestures } = this;
    const follow = (/** @type {Change} */ change) => {
      canvas.laid = change(frame);
      gestures.end = () => canvas.lay(change);
    };
    if (this.at([frame], x, y, touched)) {
      return this.turning([frame], x, y, PICTURE_TURN_STEP, follow);
    }
    const [floorX, floorY] = canvas.camera.toWorld(x, y);
    return surrounds(figureOf(frame).edge, ...within(frame, floorX, floorY)) ? (dx, dy) => follow(moved(dx, dy)) : null;
  }

  /**
   * @param {Thing[]} things
   * @param {number} startX
   * @param {number} startY
   * @param {number} usual degrees from step to step
   * @param {(change: Change) => void} follow
   * @returns {Drag}
   */
  turning(things, startX, startY, usual, follow) {
    const { camera } = this.canvas;
    const pivot = pivotOf(things);
    const [x, y] = camera.toScreen(pivot.x, pivot.y);
    const start = Math.atan2(startY - y, startX - x);
    const before = things.length === 1 ? things[0].turn ?? 0 : 0;
    return (dx, dy, event) => {
      const angle = ((Math.atan2(startY + dy * camera.scale - y, startX + dx * camera.scale - x) - start) * 180) / Math.PI;
      const step = event.altKey ? 0.1 : usual;
      follow(turned(Math.round((before + angle) / step) * step - before, pivot));
    };
  }
}
