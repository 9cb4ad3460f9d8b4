// @ts-check
/** @import { Box } from './map-chart.js' */

/** @typedef {{scale: number, x: number, y: number}} View */

/** What part of the drawing is seen: `screen = world * scale + offset`, in CSS pixels. */
export class Camera {
  constructor() {
    this.scale = 1;
    this.x = 0;
    this.y = 0;
    this.width = 1;
    this.height = 1;
    this.least = 0.01;
    this.most = 100;
    this.bounds = { left: 0, top: 0, right: 1, bottom: 1 };
    /** @type {{from: View, to: View, start: number, millis: number} | null} */
    this.flight = null;
  }

  /**
   * @param {number} width
   * @param {number} height
   */
  resize(width, height) {
    this.width = Math.max(1, width);
    this.height = Math.max(1, height);
  }

  /**
   * Sets what can be seen at all, and how near one can come.
   * @param {Box} bounds
   * @param {number} largestScale
   */
  frame(bounds, largestScale) {
    this.bounds = bounds;
    const whole = this.whole();
    this.least = whole.scale * 0.7;
    this.most = Math.max(largestScale, whole.scale * 2);
  }

  /** The view that shows everything. */
  whole() {
    const margin = Math.min(36, this.width * 0.05);
    const width = this.bounds.right - this.bounds.left;
    const height = this.bounds.bottom - this.bounds.top;
    const scale = Math.min(
      (this.width - 2 * margin) / width,
      (this.height - 2 * margin) / height,
    );
    return {
      scale,
      x: this.width / 2 - ((this.bounds.left + this.bounds.right) / 2) * scale,
      y: this.height / 2 - ((this.bounds.top + this.bounds.bottom) / 2) * scale,
    };
  }

  /**
   * The view that shows some part of the drawing and what is around it, at the scale `near` or as
   * near as now, never from farther away than the whole house.
   * @param {Box} box
   * @param {number} near
   */
  around({ left, top, right, bottom }, near) {
    const room = 0.55;
    const whole = this.whole();
    const scale = Math.min(
      Math.max(near, this.scale),
      (this.width * room) / Math.max(right - left, 1e-6),
      (this.height * room) / Math.max(bottom - top, 1e-6),
    );
    return scale <= whole.scale ? whole : {
      scale,
      x: this.width / 2 - ((left + right) / 2) * scale,
      y: this.height / 2 - ((top + bottom) / 2) * scale,
    };
  }

  /**
   * Whether some part of the drawing is in view.
   * @param {Box} box
   */
  shows({ left, top, right, bottom }) {
    const [leftmost, highest] = this.toScreen(left, top);
    const [rightmost, lowest] = this.toScreen(right, bottom);
    return leftmost >= 0 && highest >= 0 && rightmost <= this.width && lowest <= this.height;
  }

  /** @param {View} view */
  set(view) {
    this.flight = null;
    this.scale = view.scale;
    this.x = view.x;
    this.y = view.y;
    this.hold();
  }

  /**
   * Goes to a view over some milliseconds; {@link advance} moves it on.
   * @param {View} view
   * @param {number} now
   * @param {number} millis
   */
  fly(view, now, millis) {
    if (millis <= 0) {
      this.set(view);
      return;
    }
    this.flight = {
      from: { scale: this.scale, x: this.x, y: this.y },
      to: view,
      start: now,
      millis,
    };
  }

  /**
   * Moves a flight on; whether the view has changed.
   * @param {number} now
   */
  advance(now) {
    if (!this.flight) {
      return false;
    }
    const { from, to, start, millis } = this.flight;
    const part = Math.min(1, Math.max(0, (now - start) / millis));
    const eased = 1 - (1 - part) ** 3;
    this.scale = from.scale * (to.scale / from.scale) ** eased;
    const centerOf = (/** @type {View} */ view) => [
      (this.width / 2 - view.x) / view.scale,
      (this.height / 2 - view.y) / view.scale,
    ];
    const [fromX, fromY] = centerOf(from);
    const [toX, toY] = centerOf(to);
    const pan = from.scale === to.scale
      ? eased
      : (1 / from.scale - 1 / this.scale) / (1 / from.scale - 1 / to.scale);
    this.x = this.width / 2 - (fromX + (toX - fromX) * pan) * this.scale;
    this.y = this.height / 2 - (fromY + (toY - fromY) * pan) * this.scale;
    if (part >= 1) {
      this.flight = null;
    }
    return true;
  }

  /**
   * @param {number} dx
   * @param {number} dy
   */
  pan(dx, dy) {
    this.flight = null;
    this.x += dx;
    this.y += dy;
    this.hold();
  }

  /**
   * @param {number} screenX
   * @param {number} screenY
   * @param {number} factor
   */
  zoomAt(screenX, screenY, factor) {
    this.flight = null;
    const scale = Math.min(this.most, Math.max(this.least, this.scale * factor));
    this.x = screenX - ((screenX - this.x) / this.scale) * scale;
    this.y = screenY - ((screenY - this.y) / this.scale) * scale;
    this.scale = scale;
    this.hold();
  }

  /**
   * The view as seen from nearer by, a point of the screen staying where it is: the middle, if none is told.
   * @param {number} factor
   * @param {number} screenX
   * @param {number} screenY
   */
  nearer(factor, screenX = this.width / 2, screenY = this.height / 2) {
    const scale = Math.min(this.most, Math.max(this.least, this.scale * factor));
    const [x, y] = this.toWorld(screenX, screenY);
    return { scale, x: screenX - x * scale, y: screenY - y * scale };
  }

  /** Keeps some of the drawing in sight. */
  hold() {
    const keep = 80;
    const low = (/** @type {number} */ edge) => keep - edge * this.scale;
    this.x = Math.min(this.width - keep - this.bounds.left * this.scale,
      Math.max(low(this.bounds.right), this.x));
    this.y = Math.min(this.height - keep - this.bounds.top * this.scale,
      Math.max(low(this.bounds.bottom), this.y));
  }

  /**
   * @param {number} screenX
   * @param {number} screenY
   * @returns {[number, number]}
   */
  toWorld(screenX, screenY) {
    return [(screenX - this.x) / this.scale, (screenY - this.y) / this.scale];
  }

  /**
   * @param {number} worldX
   * @param {number} worldY
   * @returns {[number, number]}
   */
  toScreen(worldX, worldY) {
    return [worldX * this.scale + this.x, worldY * this.scale + this.y];
  }

  view() {
    return { scale: this.scale, x: this.x, y: this.y };
  }
}
