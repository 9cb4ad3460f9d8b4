// @ts-check
/** @import { View } from './map-camera.js' */
/** @import { Box } from './map-chart.js' */
/** @import { Ink } from './map-ink.js' */

/** One of the map's two pictures, and the ground under its seats. */
export class Sheet {
  /** @param {HTMLCanvasElement} canvas */
  constructor(canvas) {
    this.canvas = canvas;
    this.pen = /** @type {CanvasRenderingContext2D} */ (canvas.getContext('2d', { alpha: false }));
    this.underCanvas = document.createElement('canvas');
    this.under = /** @type {CanvasRenderingContext2D} */ (this.underCanvas.getContext('2d', { alpha: false }));
    /** @type {View | null} */
    this.view = null;
    /** Its size in pixels, and how many of them are in a CSS pixel. */
    this.width = 1;
    this.height = 1;
    this.ratio = 1;
    /** Pixels to a unit of the drawing, and where the drawing's origin is. */
    this.scale = 1;
    this.x = 0;
    this.y = 0;
    this.transform = '';
    /** What the painter has made ready for the view. */
    this.radius = 0;
    /** @type {ReturnType<Ink['stampsOf']> | null} */
    this.stamps = null;
  }

  /**
   * @param {number} width
   * @param {number} height
   * @param {number} ratio
   */
  resize(width, height, ratio) {
    this.ratio = ratio;
    this.width = Math.round(width * ratio);
    this.height = Math.round(height * ratio);
    for (const canvas of [this.canvas, this.underCanvas]) {
      canvas.width = this.width;
      canvas.height = this.height;
    }
    this.canvas.style.width = `${width}px`;
    this.canvas.style.height = `${height}px`;
    this.view = null;
  }

  /**
   * Begins a picture of a view with its ground, which `paint` gives.
   * @param {View} view
   * @param {(pen: CanvasRenderingContext2D) => void} paint
   */
  begin(view, paint) {
    this.view = view;
    this.scale = view.scale * this.ratio;
    this.x = view.x * this.ratio;
    this.y = view.y * this.ratio;
    paint(this.under);
    this.pen.setTransform(1, 0, 0, 1, 0, 0);
    this.pen.drawImage(this.underCanvas, 0, 0);
  }

  /**
   * Paints boxes of whole pixels anew. `paint` gives all that reaches into them, with a pen on the
   * `draft`, a sheet that nobody sees: what it paints beyond the boxes is not to be here twice.
   * @param {Box[]} boxes
   * @param {Sheet} draft
   * @param {(pen: CanvasRenderingContext2D) => void} paint
   */
  mend(boxes, draft, paint) {
    copy(this.underCanvas, draft.pen, boxes);
    paint(draft.pen);
    copy(draft.canvas, this.pen, boxes);
  }

  /**
   * Moves the picture to where a view, not quite its own, would show it.
   * @param {View} view
   */
  place(view) {
    const transform = sameView(view, /** @type {View} */ (this.view)) ? '' : placed(/** @type {View} */ (this.view), view);
    if (transform !== this.transform) {
      this.canvas.style.transform = transform;
      this.transform = transform;
    }
  }
}

/**
 * @param {HTMLCanvasElement} canvas
 * @param {CanvasRenderingContext2D} pen
 * @param {Box[]} boxes
 */
function copy(canvas, pen, boxes) {
  for (const { left, top, right, bottom } of boxes) {
    const width = right - left;
    const height = bottom - top;
    pen.drawImage(canvas, left, top, width, height, left, top, width, height);
  }
}

/**
 * The CSS transform that moves a picture of one view to where another would show it.
 * @param {View} from
 * @param {View} to
 */
export function placed(from, to) {
  const factor = to.scale / from.scale;
  return `matrix(${factor},0,0,${factor},${to.x - from.x * factor},${to.y - from.y * factor})`;
}

/**
 * Whether two views show the same.
 * @param {View | null} one
 * @param {View} other
 */
export function sameView(one, other) {
  return one !== null && one.scale === other.scale && one.x === other.x && one.y === other.y;
}
