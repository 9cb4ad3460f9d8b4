// @ts-check
import { LitElement, css, html } from 'lit';
import { Camera } from './map-camera.js';
import { text } from './draw-words.js';
import { boxAround, figureOf, onFloor } from './house-figure.js';
import { DrawingState } from './drawing-state.js';
import { TableGestures } from './table-gestures.js';
import { TableKeys } from './table-keys.js';
import { TableMaker } from './table-maker.js';
import { paintBest, paintDrawn, paintMarks } from './table-marks.js';
import { paintMetres } from './table-metres.js';
import { TablePainter } from './table-painter.js';

/** @typedef {import('./house-model.js').Thing} Thing */
/** @typedef {import('./house-model.js').Point} Point */
/** @typedef {import('./house-figure.js').Box} Box */
/** @typedef {import('./trace-picture.js').TracePicture} TracePicture */

/** What an empty floor shows, and the least that one can see around a house: 24 by 16 metres. */
const ROOM = { left: -1200, top: -400, right: 1200, bottom: 1200 };
/** Pixels to a centimetre, as near as one can come. */
const NEAREST = 3;
const STEADY_MILLIS = 140;

/** The floor that is being drawn, with all that one does on it. */
export class HouseCanvas extends LitElement {
  static properties = { state: { attribute: false }, trace: { attribute: false } };

  static styles = css`
    :host { display: block; position: relative; overflow: hidden; touch-action: none; user-select: none; -webkit-user-select: none; }
    canvas { position: absolute; inset: 0; width: 100%; height: 100%; outline: none; }
    p { position: absolute; width: 1px; height: 1px; margin: 0; overflow: hidden; clip-path: inset(50%); }
    canvas:focus-visible { box-shadow: inset 0 0 0 2px var(--accent); }
    :host([data-tool]) canvas { cursor: crosshair; }
    :host([data-tool='picture']) canvas { cursor: move; }
    :host([data-panning]) canvas { cursor: grab; }
  `;

  constructor() {
    super();
    /** @type {DrawingState} */
    this.state = new DrawingState({ seatkeeperDrawing: 1, name: '', categories: [], floors: [{ name: '', things: [] }] });
    /** @type {TracePicture | null} */
    this.trace = null;
    this.camera = new Camera();
    this.painter = new TablePainter();
    this.gestures = new TableGestures(this);
    this.keys = new TableKeys(this);
    this.maker = new TableMaker(this);
    /** How what is chosen looks while it is dragged. @type {null | ((thing: Thing) => Thing)} */
    this.live = null;
    /** Where the picture below the floor is while it is dragged. @type {Thing | null} */
    this.laid = null;
    /** @type {Box | null} */
    this.box = null;
    /** @type {Point[][]} */
    this.guides = [];
    this.panning = false;
    /** @type {import('./drawing-state.js').Tool} */
    this.tool = 'choose';
    this.frame = 0;
    this.scaleSeen = 0;
    this.scaleSince = 0;
    this.sizes = new ResizeObserver(() => this.resized());
    this.scheme = matchMedia('(prefers-color-scheme: dark)');
    this.changed = () => this.restate();
  }

  /** @returns {HTMLCanvasElement} */
  get paper() {
    return /** @type {HTMLCanvasElement} */ (this.renderRoot.querySelector('canvas'));
  }

  connectedCallback() {
    super.connectedCallback();
    this.sizes.observe(this);
    this.scheme.addEventListener('change', this.changed);
  }

  disconnectedCallback() {
    super.disconnectedCallback();
    this.sizes.disconnect();
    this.scheme.removeEventListener('change', this.changed);
    cancelAnimationFrame(this.frame);
    this.frame = 0;
  }

  /** @param {Map<string, unknown>} changes */
  updated(changes) {
    if (changes.has('state')) {
      /** @type {DrawingState | undefined} */ (changes.get('state'))?.removeEventListener('change', this.changed);
      this.state.addEventListener('change', this.changed);
      this.fit();
    }
    this.restate();
  }

  /** Something is chosen, drawn or taken up that was not. */
  restate() {
    const { tool } = this.state;
    if (tool === 'choose') {
      this.removeAttribute('data-tool');
    } else {
      this.setAttribute('data-tool', tool);
    }
    if (tool !== this.tool) {
      this.tool = tool;
      this.maker.drop();
    }
    this.frameHouse();
    this.restyle();
  }

  /** The page's colours or the categories have changed. */
  restyle() {
    const style = getComputedStyle(this);
    const color = (/** @type {string} */ name) => style.getPropertyValue(name).trim();
    this.painter.dress({
      ground: color('--map-ground'),
      block: color('--block'),
      edge: color('--block-edge'),
      text: color('--text'),
      muted: color('--muted'),
      accent: color('--accent'),
      warn: color('--warn'),
      stage: color('--stage-top'),
      stageText: color('--stage-text'),
      panel: color('--panel'),
      font: style.fontFamily,
    }, this.state.house.categories);
    this.wake();
  }

  resized() {
    const first = this.camera.width <= 1;
    const middle = this.camera.toWorld(this.camera.width / 2, this.camera.height / 2);
    this.camera.resize(this.clientWidth, this.clientHeight);
    if (first) {
      this.fit();
    } else {
      const [x, y] = this.camera.toScreen(middle[0], middle[1]);
      this.camera.pan(this.camera.width / 2 - x, this.camera.height / 2 - y);
    }
    // At once: a canvas of another size is empty until it is painted.
    this.paint();
  }

  /** Sets how far away and how near one can go. */
  frameHouse() {
    const box = boxAround(this.state.things) ?? ROOM;
    const room = (ROOM.right - ROOM.left) / 2;
    this.camera.frame({
      left: Math.min(ROOM.left, box.left - room),
      right: Math.max(ROOM.right, box.right + room),
      top: Math.min(ROOM.top, box.top - room),
      bottom: Math.max(ROOM.bottom, box.bottom + room),
    }, NEAREST);
  }

  /** Shows the whole floor. */
  fit() {
    this.frameHouse();
    this.look(boxAround(this.state.things) ?? ROOM, 1);
  }

  /**
   * Shows a part of the floor.
   * @param {Box} box
   * @param {number} [room] how much of the screen it may take
   * @param {number} [nearest]
   */
  look(box, room = 0.5, nearest = 0.5) {
    const { camera } = this;
    const margin = 44;
    const scale = Math.min(nearest, (room * (camera.width - 2 * margin)) / (box.right - box.left + 1), (room * (camera.height - 2 * margin)) / (box.bottom - box.top + 1));
    camera.set({ scale, x: camera.width / 2 - ((box.left + box.right) / 2) * scale, y: camera.height / 2 - ((box.top + box.bottom) / 2) * scale });
    this.wake();
  }

  /**
   * Shows a thing, or some of its seats.
   * @param {string} id
   * @param {number[]} seats
   */
  lookAt(id, seats) {
    const thing = this.state.things.find((one) => one.id === id);
    if (!thing) {
      return;
    }
    const places = seats.slice(0, 200).map((at) => figureOf(thing).seats[at]).filter(Boolean).map(({ x, y }) => onFloor(thing, x, y));
    const xs = places.map(([x]) => x);
    const ys = places.map(([, y]) => y);
    const box = places.length > 0 ? { left: Math.min(...xs), right: Math.max(...xs), top: Math.min(...ys), bottom: Math.max(...ys) } : boxAround([thing]);
    if (box) {
      this.look(box, 0.5);
    }
  }

  /** Goes to what is chosen, unless one sees it. */
  showChosen() {
    const box = boxAround(this.state.chosenThings);
    if (box && !this.camera.shows(box)) {
      this.frameHouse();
      this.look(box);
    }
  }

  /** @param {number} factor */
  zoom(factor) {
    this.camera.zoomAt(this.camera.width / 2, this.camera.height / 2, factor);
    this.wake();
  }

  /** Moves or turns the picture below the floor. @param {(frame: Thing) => Thing} change */
  lay(change) {
    if (this.trace) {
      this.trace.place(change(this.trace.frame));
      this.state.tell();
    }
  }

  wake() {
    this.frame ||= requestAnimationFrame(() => {
      this.frame = 0;
      this.paint();
    });
  }

  paint() {
    const paper = this.renderRoot?.querySelector('canvas');
    if (!paper || this.camera.width <= 1) {
      return;
    }
    const ratio = Math.min(2, devicePixelRatio || 1);
    const [width, height] = [Math.round(this.camera.width * ratio), Math.round(this.camera.height * ratio)];
    if (paper.width !== width || paper.height !== height) {
      paper.width = width;
      paper.height = height;
    }
    const pen = /** @type {CanvasRenderingContext2D} */ (paper.getContext('2d', { alpha: false }));
    const view = { scale: this.camera.scale * ratio, x: this.camera.x * ratio, y: this.camera.y * ratio, width, height, ratio };
    const { state, live } = this;
    const things = live ? state.things.map((thing) => (state.chosen.has(thing.id) ? live(thing) : thing)) : state.things;
    pen.setTransform(1, 0, 0, 1, 0, 0);
    pen.fillStyle = this.painter.ink.ground;
    pen.fillRect(0, 0, width, height);
    paintMetres(pen, view, this.painter.ink);
    const frame = this.laid ?? this.trace?.frame;
    if (frame) {
      this.trace?.paint(pen, view, frame);
    }
    const waits = this.painter.paint(pen, things, view, { opened: state.opened, steady: this.isSteady(), dragged: live !== null });
    paintMarks(pen, {
      chosen: state.tool === 'picture' && frame ? [frame] : things.filter(({ id }) => state.chosen.has(id)),
      opened: things.find(({ id }) => id === state.opened),
      seats: state.seats,
      faults: live ? [] : state.faults,
      things,
    }, view, this.painter.ink);
    paintBest(pen, state.house.floors[state.floor].focus, view, this.painter.ink);
    paintDrawn(pen, { corners: this.maker.line, box: this.box, guides: this.guides }, view, this.painter.ink);
    if (waits) {
      this.wake();
    }
  }

  /** Whether nobody zooms just now: then it is worth the time to paint everything sharply. */
  isSteady() {
    const now = performance.now();
    if (this.camera.scale !== this.scaleSeen) {
      this.scaleSeen = this.camera.scale;
      this.scaleSince = now;
    }
    return now - this.scaleSince > STEADY_MILLIS;
  }

  render() {
    return html`<canvas tabindex="0" role="application" aria-label=${text('table')} aria-describedby="keys"></canvas><p id="keys">${text('keys')}</p>`;
  }
}

customElements.define('house-canvas', HouseCanvas);
