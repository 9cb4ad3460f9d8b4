// @ts-check
import { moved, pivotOf, turned } from './house-edits.js';
import { boxAround } from './house-figure.js';

/** @typedef {import('./house-canvas.js').HouseCanvas} HouseCanvas */

const STEPS = new Map([['ArrowLeft', [-1, 0]], ['ArrowRight', [1, 0]], ['ArrowUp', [0, -1]], ['ArrowDown', [0, 1]]]);
const SHORT = 10;
const FAR = 100;
const PAN_PIXELS = 60;

/** All that the table does, by keys; those with Ctrl or Command work wherever on the table the focus is. */
export class TableKeys {
  /** @param {HouseCanvas} canvas */
  constructor(canvas) {
    this.canvas = canvas;
    canvas.addEventListener('keydown', (event) => this.typed(event));
    canvas.addEventListener('keyup', (event) => event.key === ' ' && this.pan(false));
    canvas.addEventListener('focusout', () => this.pan(false));
  }

  get state() {
    return this.canvas.state;
  }

  /** @param {boolean} panning */
  pan(panning) {
    this.canvas.panning = panning;
    this.canvas.toggleAttribute('data-panning', panning);
  }

  /** @param {KeyboardEvent} event */
  typed(event) {
    if (!event.ctrlKey && !event.metaKey && this.act(event)) {
      event.preventDefault();
      event.stopPropagation();
    }
  }

  /**
   * @param {KeyboardEvent} event
   * @returns {boolean} whether the key is ours
   */
  act({ key, shiftKey, altKey }) {
    const { canvas, state } = this;
    const step = STEPS.get(key);
    if (step) {
      const by = shiftKey ? FAR : SHORT;
      if (state.tool === 'picture' && !altKey) {
        canvas.lay(moved(step[0] * by, step[1] * by));
      } else if (state.chosen.size > 0 && !altKey) {
        state.move(step[0] * by, step[1] * by, 'move');
      } else {
        canvas.camera.pan(-step[0] * PAN_PIXELS, -step[1] * PAN_PIXELS);
        canvas.wake();
      }
      return true;
    }
    switch (key) {
      case 'Tab':
        return this.next(shiftKey ? -1 : 1);
      case 'Enter':
        this.enter();
        return true;
      case ' ':
        this.pan(true);
        return true;
      case 'Escape':
        return this.escape();
      case 'Delete':
      case 'Backspace':
        state.remove();
        return true;
      case '+':
      case '=':
        canvas.zoom(1.4);
        return true;
      case '-':
        canvas.zoom(1 / 1.4);
        return true;
      case '0':
        canvas.fit();
        return true;
      case '[':
      case ']':
        if (state.tool === 'picture') {
          canvas.lay((frame) => turned(key === '[' ? -1 : 1, pivotOf([frame]))(frame));
        } else {
          state.turn(key === '[' ? -5 : 5, 'turn');
        }
        return true;
      default:
        return false;
    }
  }

  /** Behind the last thing Tab leaves the canvas, as everywhere else. @param {number} step */
  next(step) {
    const there = this.state.chooseNext(step);
    const [id] = this.state.chosen;
    const thing = this.state.things.find((one) => one.id === id);
    const box = thing && boxAround([thing]);
    if (there && box && !this.canvas.camera.shows(box)) {
      this.canvas.lookAt(id, [...this.state.seats]);
    }
    return there;
  }

  enter() {
    const { canvas, state } = this;
    if (state.tool !== 'choose') {
      canvas.maker.finish();
    } else if (!state.opened && state.chosen.size === 1) {
      state.open([...state.chosen][0]);
    }
  }

  escape() {
    const { canvas, state } = this;
    if (state.tool !== 'choose') {
      state.take('choose');
    } else if (state.opened) {
      state.close();
    } else if (state.chosen.size > 0) {
      state.choose([]);
    } else {
      return false;
    }
    canvas.gestures.drop();
    return true;
  }
}

/**
 * Keys with Ctrl or Command.
 * @param {import('./drawing-state.js').DrawingState} state
 * @param {KeyboardEvent} event
 * @returns {boolean} whether the key is ours
 */
export function command(state, { key, shiftKey }) {
  switch (key.toLowerCase()) {
    case 'z':
      return did(() => (shiftKey ? state.redo() : state.undo()));
    case 'y':
      return did(() => state.redo());
    case 'c':
      return did(() => state.copy());
    case 'x':
      return did(() => {
        state.copy();
        state.remove();
      });
    case 'v':
      return did(() => state.paste());
    case 'd':
      return did(() => state.duplicate());
    case 'g':
      return did(() => state.group());
    case 'a':
      return did(() => state.chooseAll());
    default:
      return false;
  }
}

/** @param {() => void} action */
function did(action) {
  action();
  return true;
}
