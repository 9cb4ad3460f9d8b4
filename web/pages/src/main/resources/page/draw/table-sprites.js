// @ts-check
import { figureOf, onFloor } from './house-figure.js';
import { costOfSeat } from './table-seats.js';

/** @typedef {import('./house-model.js').Thing} Thing */
/** @typedef {import('./table-painter.js').View} View */
/** @typedef {import('./table-painter.js').Pen} Pen */

/**
 * @typedef {object} Sprite
 * @property {OffscreenCanvas} picture
 * @property {OffscreenCanvasRenderingContext2D} pen
 * @property {number} left where the thing's own x, y is in the picture
 * @property {number} top
 * @property {number} scale
 * @property {number} turn
 * @property {unknown} rows what it is painted of
 * @property {string} look
 * @property {number} done how many seats it has by now
 * @property {boolean} whole
 * @property {number} seen the last frame that showed it
 */

/** What may be painted into pictures between two frames, in squares. */
const FRAME_COST = 14_000;
/** New pictures may have so many CSS pixels together in a frame: a browser needs long to make room for large ones. */
const FRAME_PIXELS = 500_000;
/** A picture with more CSS pixels takes longer than painting what is in sight of it. */
const MOST_PIXELS = 800_000;
const MOST_PIXELS_KEPT = 25_000_000;
/** How much larger or smaller a picture may be shown than it is, while the view moves. */
const MOST_STRETCH = 12;

/**
 * Pictures of blocks. One is made when a block looks otherwise, and only moved when it moves, so dragging a thousand
 * seats costs as much as dragging one. Large ones are made over several frames; until then the old one is shown. While
 * the view is zoomed, pictures are stretched, and made anew when it rests.
 */
export class TableSprites {
  /** @param {(pen: Pen, thing: Thing, scale: number, from: number, count: number) => void} paintPart */
  constructor(paintPart) {
    this.paintPart = paintPart;
    /** @type {Map<string, Sprite>} */
    this.sprites = new Map();
    /** Those that are not whole yet, while another is shown. @type {Map<string, Sprite>} */
    this.next = new Map();
    this.look = '';
    this.frame = 0;
    this.steady = true;
    this.waits = false;
    this.left = 0;
    this.pixelsLeft = 0;
  }

  /** @param {string} look tells the colours from others */
  dress(look) {
    this.look = look;
  }

  /** @param {boolean} steady */
  begin(steady) {
    this.frame++;
    this.steady = steady;
    this.waits = false;
    this.left = FRAME_COST;
    this.pixelsLeft = FRAME_PIXELS;
  }

  /** Whether some pictures are to be made yet. */
  end() {
    let pixels = 0;
    for (const [id, { picture, seen }] of [...this.sprites].sort(([, one], [, other]) => other.seen - one.seen)) {
      pixels += picture.width * picture.height;
      if (pixels > MOST_PIXELS_KEPT && seen < this.frame) {
        this.sprites.delete(id);
      }
    }
    return this.waits;
  }

  /**
   * @param {Pen} pen
   * @param {Thing} thing
   * @param {View} view
   * @returns {boolean} false where the block is too large for a picture
   */
  paint(pen, thing, view) {
    const sprite = this.spriteOf(thing, view);
    if (sprite) {
      sprite.seen = this.frame;
      show(pen, sprite, thing, view);
    }
    return sprite !== null;
  }

  /**
   * The best picture that there is by now; null for a block that is better painted without, undefined for one whose turn
   * has not come yet.
   * @param {Thing} thing
   * @param {View} view
   */
  spriteOf(thing, view) {
    const old = this.sprites.get(thing.id);
    if (old && old.whole && this.fits(old, thing, view.scale)) {
      return old;
    }
    const stretch = old ? Math.max(view.scale / old.scale, old.scale / view.scale) : Infinity;
    if (old?.whole && !this.steady && stretch < MOST_STRETCH && this.fits(old, thing, old.scale)) {
      this.waits = true;
      return old;
    }
    const box = boxOf(thing, view.scale);
    const pixels = (box.width * box.height) / view.ratio ** 2;
    if (pixels > MOST_PIXELS) {
      // The old one is kept: it is needed again on the way back.
      this.next.delete(thing.id);
      return null;
    }
    let next = this.next.get(thing.id);
    // One that is begun while the view is zoomed is finished as it was begun: the view is never the same twice.
    if (!next || !this.fits(next, thing, this.steady ? view.scale : next.scale)) {
      if (this.pixelsLeft <= 0) {
        this.waits = true;
        return old;
      }
      this.pixelsLeft -= pixels;
      next = this.begun(thing, view.scale, box);
      this.next.set(thing.id, next);
    }
    this.goOn(next, thing);
    if (next.whole || !old) {
      this.sprites.set(thing.id, next);
    }
    if (next.whole) {
      this.next.delete(thing.id);
    }
    return next.whole || !old ? next : old;
  }

  /**
   * @param {Sprite} sprite
   * @param {Thing} thing
   * @param {number} scale
   */
  fits(sprite, thing, scale) {
    return sprite.rows === thing.rows && sprite.scale === scale && sprite.turn === (thing.turn ?? 0) && sprite.look === `${thing.category}${this.look}`;
  }

  /**
   * @param {Thing} thing
   * @param {number} scale
   * @param {{left: number, top: number, width: number, height: number}} box
   * @returns {Sprite}
   */
  begun(thing, scale, { left, top, width, height }) {
    const picture = new OffscreenCanvas(width, height);
    const pen = /** @type {OffscreenCanvasRenderingContext2D} */ (picture.getContext('2d'));
    pen.setTransform(scale, 0, 0, scale, left, top);
    pen.rotate(((thing.turn ?? 0) * Math.PI) / 180);
    return { picture, pen, left, top, scale, turn: thing.turn ?? 0, rows: thing.rows, look: `${thing.category}${this.look}`, done: 0, whole: false, seen: this.frame };
  }

  /**
   * Paints as many seats as there is time for in this frame.
   * @param {Sprite} sprite
   * @param {Thing} thing
   */
  goOn(sprite, thing) {
    const { seats, radius } = figureOf(thing);
    const cost = costOfSeat(radius * sprite.scale);
    const count = Math.min(seats.length - sprite.done, Math.floor(this.left / cost));
    if (count > 0 || seats.length === 0) {
      this.paintPart(sprite.pen, thing, sprite.scale, sprite.done, count);
      sprite.done += count;
      this.left -= count * cost;
    }
    sprite.whole = sprite.done === seats.length;
    this.waits ||= !sprite.whole;
  }
}

/**
 * The pixels that a thing takes, and where its own x, y is among them.
 * @param {Thing} thing
 * @param {number} scale
 */
function boxOf(thing, scale) {
  const corners = figureOf(thing).edge.map(([x, y]) => onFloor({ x: 0, y: 0, turn: thing.turn }, x, y));
  const margin = 3;
  const left = Math.ceil(-Math.min(...corners.map(([x]) => x)) * scale) + margin;
  const top = Math.ceil(-Math.min(...corners.map(([, y]) => y)) * scale) + margin;
  return {
    left,
    top,
    width: Math.max(1, Math.ceil(Math.max(...corners.map(([x]) => x)) * scale) + left + margin),
    height: Math.max(1, Math.ceil(Math.max(...corners.map(([, y]) => y)) * scale) + top + margin),
  };
}

/**
 * @param {Pen} pen
 * @param {Sprite} sprite
 * @param {Thing} thing
 * @param {View} view
 */
function show(pen, { picture, left, top, scale, turn }, thing, view) {
  const x = thing.x * view.scale + view.x;
  const y = thing.y * view.scale + view.y;
  const angle = (((thing.turn ?? 0) - turn) * Math.PI) / 180;
  if (scale === view.scale && angle === 0) {
    // On whole pixels nothing is blurred.
    pen.setTransform(1, 0, 0, 1, Math.round(x) - left, Math.round(y) - top);
  } else {
    const stretch = view.scale / scale;
    pen.setTransform(stretch * Math.cos(angle), stretch * Math.sin(angle), -stretch * Math.sin(angle), stretch * Math.cos(angle), x, y);
    pen.translate(-left, -top);
  }
  pen.drawImage(picture, 0, 0);
}
