// @ts-check
import { forget, keep, read } from './browser-store.js';
import { moved, rounded } from './house-edits.js';

/** @typedef {import('./house-model.js').Point} Point */
/** @typedef {import('./house-model.js').Thing} Thing */
/** @typedef {{near: ImageBitmap, far: ImageBitmap}} Images the same picture twice, or in two sizes */

/** What a picture has at most: 128 megabytes of memory, and one can read the seats' numbers on an architect's plan. */
export const MOST_PIXELS = 32_000_000;
/** A larger picture would be slow to paint again and again: from afar this one is shown. */
const MOST_PIXELS_ACROSS = 2400;
const FIRST_OPACITY = 0.5;

/** A plan or photo that lies below the floor while one draws after it. It stays in this browser. */
export class TracePicture {
  /**
   * @param {string} name what it is kept under
   * @param {{blob: Blob, x: number, y: number, width: number, turn?: number, opacity: number}} kept lengths in centimetres; it is
   *     turned around its middle
   * @param {Images} images
   */
  constructor(name, kept, { near, far }) {
    this.name = name;
    this.kept = kept;
    this.near = near;
    this.far = far;
  }

  /** @param {string} name @returns {Promise<TracePicture | null>} */
  static async kept(name) {
    const kept = await read(name);
    return kept ? new TracePicture(name, kept, await decoded(kept.blob)) : null;
  }

  /**
   * Takes a picture; throws where it is none.
   * @param {string} name
   * @param {Blob} blob
   * @param {{left: number, top: number, right: number, bottom: number}} box of the floor that it is to fill
   */
  static async from(name, blob, { left, top, right, bottom }) {
    const images = await decoded(blob);
    const { near } = images;
    const width = Math.min(right - left, ((bottom - top) * near.width) / near.height);
    const height = (width * near.height) / near.width;
    const picture = new TracePicture(name, { blob, x: (left + right - width) / 2, y: (top + bottom - height) / 2, width, opacity: FIRST_OPACITY }, images);
    await picture.write();
    return picture;
  }

  write() {
    return keep(this.name, this.kept);
  }

  remove() {
    return forget(this.name);
  }

  /** Where it lies: as a thing that can be moved and turned like others. @returns {Thing} */
  get frame() {
    const { x, y, width, turn = 0 } = this.kept;
    const height = (width * this.near.height) / this.near.width;
    return { type: 'booth', id: '', x: x + width / 2, y: y + height / 2, width, height, turn };
  }

  /** @param {Thing} frame */
  place({ x, y, width = 0, height = 0, turn = 0 }) {
    this.kept = { ...this.kept, x: rounded(x - width / 2), y: rounded(y - height / 2), width, turn };
    return this.write();
  }

  /** @param {number} opacity */
  fade(opacity) {
    this.kept = { ...this.kept, opacity };
    return this.write();
  }

  /**
   * Makes the picture as large as it is in truth: a line that was drawn on it has this length. Where the line begins
   * stays where it is.
   * @param {Point[]} line
   * @param {number} length
   */
  scale([[x1, y1], [x2, y2]], length) {
    const factor = length / Math.hypot(x2 - x1, y2 - y1);
    const { frame } = this;
    const { x, y, width = 0, height = 0 } = frame;
    return this.place({ ...moved((x1 - x) * (1 - factor), (y1 - y) * (1 - factor))(frame), width: width * factor, height: height * factor });
  }

  /**
   * @param {CanvasRenderingContext2D} pen
   * @param {import('./table-painter.js').View} view
   * @param {Thing} frame where it lies, also while it is dragged
   */
  paint(pen, view, { x, y, width = 0, height = 0, turn = 0 }) {
    const [across, down] = [width * view.scale, height * view.scale];
    pen.save();
    pen.globalAlpha = this.kept.opacity;
    pen.translate(x * view.scale + view.x, y * view.scale + view.y);
    pen.rotate((turn * Math.PI) / 180);
    pen.drawImage(across > this.far.width ? this.near : this.far, -across / 2, -down / 2, across, down);
    pen.restore();
  }
}

/** @param {Blob} blob @returns {Promise<Images>} */
async function decoded(blob) {
  const image = await createImageBitmap(blob);
  const pixels = image.width * image.height;
  const near = pixels > MOST_PIXELS ? await smaller(image, image.width * Math.sqrt(MOST_PIXELS / pixels)) : image;
  return { near, far: near.width > MOST_PIXELS_ACROSS ? await smaller(near, MOST_PIXELS_ACROSS) : near };
}

/** @param {ImageBitmap} image @param {number} width */
const smaller = (image, width) => createImageBitmap(image, { resizeWidth: Math.floor(width), resizeQuality: 'high' });
