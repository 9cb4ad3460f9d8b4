// @ts-check
import { Camera } from './map-camera.js';
import { SEAT } from './map-chart.js';
import { Gestures } from './map-gestures.js';
import { Ink } from './map-ink.js';
import { Pace } from './map-pace.js';
import { sameView } from './map-sheet.js';
import { STYLE, TEMPLATE } from './map-style.js';
import { readTheme } from './map-theme.js';
import { Tip } from './map-tip.js';
import { spoken } from './map-words.js';
import { texts, textsOf } from './texts.js';

/** @import { View } from './map-camera.js' */
/** @import { Chart } from './map-chart.js' */
/** @import { Glow } from './map-glow.js' */
/** @import { Layers } from './map-layers.js' */
/** @import { Link } from './map-link.js' */
/** @import { Marks } from './map-status.js' */
/** @import { Told } from './map-words.js' */

/**
 * A view with what its subclass adds, once the drawing is there.
 * @typedef {MapView & {chart: Chart, layers: Layers, glow: Glow, link: Link, marks: Marks, ready: boolean,
 *   describe(object: number): Told, pick(object: number): void}} WholeMap
 */

const text = textsOf('map');

const FLIGHT_MILLIS = 420;
const MOST_RATIO = 2.5;
/** The least radius, in CSS pixels, of seats that one recognises ... */
const LEAST_SEEN = 5;
/** ... and of those that one can aim at, with the radius to come nearer to. */
const CLICKED = [4, 10];
const TOUCHED = [7, 13];

/**
 * The map as a picture that one moves about in: its canvases, camera, theme and cursor. What it
 * shows and what a pick means is {@link SeatkeeperMap}'s.
 */
export class MapView extends HTMLElement {
  constructor() {
    super();
    const root = this.attachShadow({ mode: 'open' });
    root.adoptedStyleSheets = [STYLE];
    root.innerHTML = TEMPLATE;
    this.camera = new Camera();
    this.calm = matchMedia('(prefers-reduced-motion: reduce)');
    this.scheme = matchMedia('(prefers-color-scheme: light)');
    this.restyled = () => this.applyTheme();
    this.tip = new Tip(partOf(this, 'tip'));
    this.gestures = new Gestures(asWhole(this));
    this.frame = 0;
    this.pace = new Pace();
    /** @type {View | null} */
    this.paintedView = null;
    this.fitted = false;
    this.cursor = -1;
  }

  connectedCallback() {
    this.tabIndex = 0;
    this.setAttribute('role', 'application');
    texts('map').then(() => this.setAttribute('aria-label', text('map')));
    this.scheme.addEventListener('change', this.restyled);
    readTheme(this);
  }

  disconnectedCallback() {
    this.scheme.removeEventListener('change', this.restyled);
  }

  // ---- what it looks like ----

  /** Reads the theme from the page's style; call it when that has changed. */
  applyTheme() {
    const theme = readTheme(this);
    const { chart, layers, glow } = asWhole(this);
    if (layers) {
      const ink = new Ink(theme, chart.categories);
      layers.setInk(ink);
      glow.setInk(ink);
      this.wake();
    }
  }

  /** Ends the sketch of some house that stands for this one until its drawing is there. */
  endSketch() {
    partOf(this, 'sketch').hidden = true;
  }

  /**
   * Shows some categories, by their indexes, brighter than the others; none for all alike.
   * @param {number[]} categories
   */
  setHighlight(categories) {
    const { layers } = asWhole(this);
    layers?.setHighlight(categories);
    this.wake();
  }

  resize() {
    const { width, height } = this.getBoundingClientRect();
    if (!width || !height) {
      return;
    }
    const { chart } = asWhole(this);
    const whole = !this.fitted || this.camera.scale / this.camera.whole().scale < 1.01;
    this.camera.resize(width, height);
    this.camera.frame(chart.bounds, 26 / chart.radius);
    if (whole) {
      this.camera.set(this.camera.whole());
    }
    this.fitted = true;
    this.setResolution();
    this.paint(performance.now());
  }

  /** Gives the pictures as many pixels as the screen has, or as the machine can keep up with. */
  setResolution() {
    const { width, height } = this.camera;
    const sharp = Math.min(window.devicePixelRatio || 1, MOST_RATIO);
    const ratio = Math.max(Math.min(1, sharp), sharp * this.pace.factor);
    const { layers, glow } = asWhole(this);
    layers.resize(width, height, ratio);
    glow.resize(width, height, ratio);
  }

  /** Has the next frame painted. */
  wake() {
    if (!this.frame && this.fitted) {
      this.frame = requestAnimationFrame((now) => this.paint(now));
    }
  }

  /** @param {number} now */
  paint(now) {
    cancelAnimationFrame(this.frame);
    this.frame = 0;
    const { layers, glow, marks } = asWhole(this);
    glow.still = this.calm.matches;
    const moving = this.camera.advance(now);
    const view = this.camera.view();
    const moved = this.paintedView !== null && !sameView(this.paintedView, view);
    this.paintedView = view;
    if (this.pace.frame(now, moved)) {
      this.setResolution();
    }
    const unfinished = layers.show(view);
    const glowing = glow.draw(view, { ...marks, cursor: this.cursor }, layers, now);
    if (moving || unfinished || glowing) {
      this.wake();
    }
  }

  // ---- moving about ----

  fit() {
    this.fly(this.camera.whole());
  }

  /** @param {number} factor */
  zoom(factor) {
    this.fly(this.camera.nearer(factor));
  }

  /** @param {View} view */
  fly(view) {
    this.camera.fly(view, performance.now(), this.calm.matches ? 0 : FLIGHT_MILLIS);
    this.wake();
  }

  /**
   * Goes to where some objects are; nothing moves when they are already in view, and not tiny.
   * @param {number[]} objects
   */
  focusOn(objects) {
    const { camera, chart } = asWhole(this);
    const xs = objects.map((object) => chart.x[object]);
    const ys = objects.map((object) => chart.y[object]);
    const boxOf = (/** @type {number} */ pad) => ({
      left: Math.min(...xs) - pad,
      right: Math.max(...xs) + pad,
      top: Math.min(...ys) - pad,
      bottom: Math.max(...ys) + pad,
    });
    if (chart.radius * camera.scale < LEAST_SEEN || !camera.shows(boxOf(chart.radius))) {
      this.fly(camera.around(boxOf(chart.pitch * 7), 9 / chart.radius));
    }
  }

  /**
   * Comes nearer to a point where a seat is too small to aim at; whether it was.
   * @param {number} object
   * @param {[number, number]} point
   * @param {boolean} touched
   */
  approach(object, [x, y], touched) {
    const { camera, chart } = asWhole(this);
    const [least, wanted] = touched ? TOUCHED : CLICKED;
    const radius = chart.radius * camera.scale;
    if (chart.kind[object] !== SEAT || radius >= least || camera.scale >= camera.most) {
      return false;
    }
    this.fly(camera.nearer(wanted / radius, x, y));
    return true;
  }

  /**
   * The object at a point of the map, or -1.
   * @param {number} x
   * @param {number} y
   * @param {number} slackPixels
   * @returns {Promise<number>}
   */
  find(x, y, slackPixels) {
    const [worldX, worldY] = this.camera.toWorld(x, y);
    const slack = slackPixels / this.camera.scale;
    return asWhole(this).link.ask({ type: 'hit', x: worldX, y: worldY, slack });
  }

  /**
   * Moves the keyboard's cursor in a direction, and into sight.
   * @param {number} dx
   * @param {number} dy
   */
  async walk(dx, dy) {
    const { camera, chart } = asWhole(this);
    const [x, y] = camera.toWorld(camera.width / 2, camera.height / 2);
    const found = await asWhole(this).link.ask(
      this.cursor < 0
        ? { type: 'hit', x, y, slack: chart.pitch }
        : { type: 'step', from: this.cursor, dx, dy },
    );
    this.showCursor(Math.max(0, found));
    this.tellObject(this.cursor);
  }

  /**
   * Puts the cursor on an object, and the object into sight.
   * @param {number} object
   */
  showCursor(object) {
    const { camera, chart } = asWhole(this);
    const [screenX, screenY] = camera.toScreen(chart.x[object], chart.y[object]);
    const edge = 40;
    if (screenX < edge || screenY < edge
      || screenX > camera.width - edge || screenY > camera.height - edge) {
      camera.pan(camera.width / 2 - screenX, camera.height / 2 - screenY);
    }
    this.hover(object, null);
  }

  /**
   * Says what an object is, and how it is now, to those who listen to the page.
   * @param {number} object
   */
  tellObject(object) {
    const text = spoken(asWhole(this).describe(object));
    partOf(this, 'voice').textContent = text;
  }

  /**
   * Shows what is at the cursor; `point` is where the pointer is, if there is one.
   * @param {number} object
   * @param {[number, number] | null} [point]
   */
  hover(object, point) {
    if (object < 0 && this.cursor < 0) {
      return;
    }
    this.cursor = object;
    this.style.cursor = object >= 0 ? 'pointer' : '';
    this.wake();
    if (object < 0 || !asWhole(this).ready) {
      this.tip.hide();
      return;
    }
    const { camera, chart } = asWhole(this);
    const small = chart.kind[object] === SEAT;
    const [x, y] = small || !point ? camera.toScreen(chart.x[object], chart.y[object]) : point;
    const reach = Math.max(6, small ? chart.radius * camera.scale : 6) + 9;
    this.tip.show(asWhole(this).describe(object), x, y, reach, camera);
  }
}

/**
 * Only for the type checker: a view is always part of a whole map.
 * @param {MapView} view
 */
function asWhole(view) {
  return /** @type {WholeMap} */ (view);
}

/**
 * An element of the template.
 * @param {MapView} view
 * @param {string} id
 */
function partOf(view, id) {
  return /** @type {HTMLElement} */ (view.shadowRoot?.getElementById(id));
}
