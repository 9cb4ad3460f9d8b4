// @ts-check
import { hasCorners, partsIn } from './house-corners.js';
import { moved } from './house-edits.js';
import { onFloor, seatAt, thingAt, thingsIn } from './house-figure.js';
import { moveSeats } from './house-seats.js';
import { TableHandles } from './table-handles.js';
import { Snap } from './table-snap.js';

/** @typedef {import('./house-canvas.js').HouseCanvas} HouseCanvas */
/** @typedef {import('./house-model.js').Thing} Thing */
/** @typedef {import('./house-model.js').Point} Point */
/** @typedef {null | ((dx: number, dy: number, event: PointerEvent) => void)} Drag what a drag does, for each point that it comes to */
/** @typedef {{x: number, y: number, startX: number, startY: number, far: boolean}} Finger */

const SLOP = 4;
const TWICE_MILLIS = 400;
/** Tools with which one draws corner by corner. */
const CORNERED = new Set(['area', 'stage', 'wall', 'measure']);

/** @type {(x: number, y: number, dx: number, dy: number) => import('./house-figure.js').Box} */
const draggedBox = (x, y, dx, dy) => ({ left: Math.min(x, x + dx), right: Math.max(x, x + dx), top: Math.min(y, y + dy), bottom: Math.max(y, y + dy) });

/** Turns what somebody does with mouse, pen and fingers into what happens on the table. */
export class TableGestures {
  /** @param {HouseCanvas} canvas */
  constructor(canvas) {
    this.canvas = canvas;
    /** @type {Map<number, Finger>} */
    this.fingers = new Map();
    /** @type {Drag} */
    this.drag = null;
    this.handles = new TableHandles(this);
    /** @type {null | (() => void)} */
    this.end = null;
    this.clicked = { at: 0, id: '' };
    canvas.addEventListener('pointerdown', (event) => this.pressed(event));
    canvas.addEventListener('pointermove', (event) => this.went(event));
    canvas.addEventListener('pointerup', (event) => this.released(event));
    canvas.addEventListener('pointercancel', (event) => this.cancel(event));
    canvas.addEventListener('wheel', (event) => this.wheeled(event), { passive: false });
    canvas.addEventListener('contextmenu', (event) => event.preventDefault());
  }

  get state() {
    return this.canvas.state;
  }

  /** @param {MouseEvent} event @returns {Point} */
  pointOf(event) {
    const box = this.canvas.getBoundingClientRect();
    return [event.clientX - box.left, event.clientY - box.top];
  }

  /** @param {PointerEvent} event */
  pressed(event) {
    if (event.composedPath()[0] !== this.canvas.paper) {
      return;
    }
    this.canvas.paper.focus({ preventScroll: true });
    const [x, y] = this.pointOf(event);
    this.canvas.setPointerCapture(event.pointerId);
    this.fingers.set(event.pointerId, { x, y, startX: x, startY: y, far: false });
    if (this.fingers.size > 1) {
      this.drop();
    } else if (event.button === 0 && !this.canvas.panning) {
      this.begin(event, x, y);
    }
  }

  /**
   * Finds out what a drag from here would do; null pans.
   * @param {PointerEvent} event
   * @param {number} x
   * @param {number} y
   */
  begin(event, x, y) {
    const { state, canvas } = this;
    const touched = event.pointerType === 'touch';
    if (state.tool === 'picture' && canvas.trace) {
      this.drag = this.handles.laying(canvas.trace.frame, x, y, touched);
    }
    const [floorX, floorY] = canvas.camera.toWorld(x, y);
    if ((state.tool === 'stage' || state.tool === 'area') && canvas.maker.corners.length === 0) {
      this.drag = this.drawingRectangle(floorX, floorY);
    }
    if (state.tool !== 'choose') {
      return;
    }
    const opened = state.openedThing;
    const handle = opened && !hasCorners(opened) ? undefined : this.handles.at(state.chosenThings, x, y, touched);
    if (handle) {
      this.drag = this.handles.dragged(handle, x, y);
      return;
    }
    const slack = (touched ? 10 : 2) / canvas.camera.scale;
    if (opened) {
      const seat = seatAt(opened, floorX, floorY, slack);
      if (seat >= 0) {
        this.drag = this.movingSeats(seat, opened);
        return;
      }
    } else {
      const thing = thingAt(state.things, floorX, floorY, slack);
      if (thing && (!touched || state.chosen.has(thing.id))) {
        this.drag = this.moving(thing.id);
        return;
      }
    }
    this.drag = touched ? null : this.boxing(floorX, floorY, event.shiftKey);
  }

  /** @param {string} id @returns {Drag} */
  moving(id) {
    const { state, canvas } = this;
    /** @type {Snap | null} */
    let snap = null;
    return (dx, dy, event) => {
      if (!snap) {
        if (!state.chosen.has(id)) {
          state.choose([id], event.shiftKey);
        }
        snap = new Snap(state.chosenThings, state.things.filter((thing) => !state.chosen.has(thing.id)));
      }
      const way = event.altKey ? { dx, dy, guides: [] } : snap.nearest(dx, dy, 7 / canvas.camera.scale);
      canvas.guides = way.guides;
      canvas.live = moved(way.dx, way.dy);
      this.end = () => state.move(way.dx, way.dy);
    };
  }

  /** @param {number} seat @param {Thing} opened @returns {Drag} */
  movingSeats(seat, opened) {
    const { state, canvas } = this;
    return (dx, dy) => {
      if (!state.seats.has(seat)) {
        state.chooseSeats([seat]);
      }
      const [x, y] = onFloor({ x: 0, y: 0, turn: -(opened.turn ?? 0) }, dx, dy);
      const { seats } = state;
      canvas.live = (thing) => moveSeats(thing, seats, x, y);
      this.end = () => state.move(dx, dy);
    };
  }

  /** @param {number} x @param {number} y @returns {Drag} */
  drawingRectangle(x, y) {
    return (dx, dy) => {
      const box = draggedBox(x, y, dx, dy);
      this.canvas.box = box;
      this.end = () => this.canvas.maker.placeRectangle(box);
    };
  }

  /** @param {number} x @param {number} y @param {boolean} more @returns {Drag} */
  boxing(x, y, more) {
    const { state, canvas } = this;
    return (dx, dy) => {
      const box = draggedBox(x, y, dx, dy);
      canvas.box = box;
      this.end = () => {
        const opened = state.openedThing;
        if (opened) {
          state.chooseSeats(partsIn(opened, box), more);
        } else {
          state.choose(thingsIn(state.things, box).map(({ id }) => id), more);
        }
      };
    };
  }

  /** @param {PointerEvent} event */
  went(event) {
    const { canvas } = this;
    const finger = this.fingers.get(event.pointerId);
    const [x, y] = this.pointOf(event);
    if (!finger) {
      canvas.maker.pointAt(CORNERED.has(this.state.tool) ? canvas.camera.toWorld(x, y) : null);
      return;
    }
    const before = [...this.fingers.values()].map((one) => ({ ...one }));
    const [dx, dy] = [x - finger.x, y - finger.y];
    finger.x = x;
    finger.y = y;
    finger.far ||= Math.hypot(x - finger.startX, y - finger.startY) > SLOP;
    if (!finger.far) {
      return;
    }
    if (this.fingers.size === 2) {
      this.pinch(before);
    } else if (this.drag) {
      const { scale } = canvas.camera;
      this.drag((x - finger.startX) / scale, (y - finger.startY) / scale, event);
    } else {
      canvas.camera.pan(dx, dy);
    }
    canvas.wake();
  }

  /** @param {Finger[]} before */
  pinch([one, other]) {
    const [first, second] = [...this.fingers.values()];
    const { camera } = this.canvas;
    camera.pan((first.x + second.x - one.x - other.x) / 2, (first.y + second.y - one.y - other.y) / 2);
    const factor = Math.hypot(first.x - second.x, first.y - second.y) / Math.max(1, Math.hypot(one.x - other.x, one.y - other.y));
    camera.zoomAt((first.x + second.x) / 2, (first.y + second.y) / 2, factor);
  }

  /** @param {PointerEvent} event */
  released(event) {
    const finger = this.fingers.get(event.pointerId);
    this.fingers.delete(event.pointerId);
    const { end } = this;
    this.drop();
    if (finger?.far) {
      end?.();
    } else if (finger && event.button === 0) {
      this.click(event, ...this.pointOf(event));
    }
  }

  /** @param {PointerEvent} event */
  cancel(event) {
    this.fingers.delete(event.pointerId);
    this.drop();
  }

  /** Lets go of what was dragged; nothing becomes of it. */
  drop() {
    this.drag = null;
    this.end = null;
    this.canvas.live = null;
    this.canvas.laid = null;
    this.canvas.box = null;
    this.canvas.guides = [];
    this.canvas.wake();
  }

  /** @param {PointerEvent} event @param {number} x @param {number} y */
  click(event, x, y) {
    const { state, canvas } = this;
    const slack = (event.pointerType === 'touch' ? 12 : 3) / canvas.camera.scale;
    const [floorX, floorY] = canvas.camera.toWorld(x, y);
    if (state.tool === 'picture') {
      return;
    }
    if (state.tool !== 'choose') {
      canvas.maker.place(floorX, floorY, CORNERED.has(state.tool));
      return;
    }
    const opened = state.openedThing;
    const more = event.shiftKey || event.ctrlKey || event.metaKey;
    const handle = opened && !hasCorners(opened) ? undefined : this.handles.at(state.chosenThings, x, y, event.pointerType === 'touch');
    if (handle?.kind === 'corner') {
      state.open(state.chosenThings[0].id, more);
      state.chooseSeats([handle.at], more);
      return;
    }
    const thing = thingAt(state.things, floorX, floorY, slack);
    if (opened) {
      const seat = seatAt(opened, floorX, floorY, slack);
      if (seat >= 0 || thing?.id === opened.id) {
        state.chooseSeats(seat >= 0 ? [seat] : [], more);
        return;
      }
    }
    const id = thing?.id ?? '';
    const twice = id !== '' && this.clicked.id === id && event.timeStamp - this.clicked.at < TWICE_MILLIS;
    this.clicked = { id, at: event.timeStamp };
    if (twice) {
      state.open(id);
    } else if (id || !more) {
      state.choose(id ? [id] : [], more);
    }
  }

  /** @param {WheelEvent} event */
  wheeled(event) {
    event.preventDefault();
    const pixels = event.deltaY * (event.deltaMode === 1 ? 30 : 1);
    if (event.shiftKey) {
      this.canvas.camera.pan(-pixels - event.deltaX, 0);
    } else {
      this.canvas.camera.zoomAt(...this.pointOf(event), Math.exp(-pixels * (event.ctrlKey ? 0.01 : 0.0016)));
    }
    this.canvas.wake();
  }
}
