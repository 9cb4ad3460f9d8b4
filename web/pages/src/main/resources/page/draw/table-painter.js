// @ts-check
import { boxAround, figureOf, fromGround, onFloor } from './house-figure.js';
import { NAME_RADIUS, SeatPainter } from './table-seats.js';
import { TableSprites } from './table-sprites.js';

/** @typedef {import('./house-model.js').Thing} Thing */
/** @typedef {import('./house-model.js').Category} Category */
/** @typedef {{scale: number, x: number, y: number, width: number, height: number, ratio: number}} View in pixels of the canvas; the ratio is of these to CSS pixels */
/** @typedef {Record<'ground' | 'block' | 'edge' | 'text' | 'muted' | 'accent' | 'warn' | 'stage' | 'stageText' | 'panel' | 'font', string>} Ink */
/** @typedef {CanvasRenderingContext2D | OffscreenCanvasRenderingContext2D} Pen */


/** Paints the things of a floor: blocks as pictures that were made once, all else anew. */
export class TablePainter {
  constructor() {
    /** @type {Map<string, string>} */
    this.colors = new Map();
    /** @type {Ink} */
    this.ink = { ground: '', block: '', edge: '', text: '', muted: '', accent: '', warn: '', stage: '', stageText: '', panel: '', font: 'sans-serif' };
    this.seats = new SeatPainter();
    this.sprites = new TableSprites((pen, thing, scale, from, count) => this.paintPart(pen, thing, scale, from, count));
  }

  /**
   * Colours that everything is painted with from now on.
   * @param {Ink} ink
   * @param {Category[]} categories
   */
  dress(ink, categories) {
    this.ink = ink;
    this.colors = new Map(categories.map(({ key, color }) => [key, color ?? ink.muted]));
    this.seats.dress(ink, this.colors);
    this.sprites.dress(JSON.stringify([ink, [...this.colors]]));
  }

  /**
   * @param {Pen} pen
   * @param {Thing[]} things
   * @param {View} view
   * @param {{opened: string, steady: boolean, dragged: boolean}} how which thing is open, and whether its seats are being
   *     dragged; whether the view stands still
   * @returns {boolean} whether some of it could be painted better, given time
   */
  paint(pen, things, view, { opened, steady, dragged }) {
    this.sprites.begin(steady);
    const order = fromGround(things);
    // What is open lies above all others.
    for (const thing of opened ? [...order.filter(({ id }) => id !== opened), ...order.filter(({ id }) => id === opened)] : order) {
      if (isInSight(boxAround([thing]), view)) {
        pen.globalAlpha = opened && opened !== thing.id ? 0.3 : 1;
        if (thing.type !== 'block' || (dragged && thing.id === opened) || !this.sprites.paint(pen, thing, view)) {
          this.paintNow(pen, thing, view);
        }
      }
    }
    pen.globalAlpha = 1;
    pen.setTransform(1, 0, 0, 1, 0, 0);
    if (!opened) {
      this.paintSections(pen, things, view);
    }
    return this.sprites.end();
  }

  /**
   * The names of blocks, as long as one is too far away to read those of seats.
   * @param {Pen} pen
   * @param {Thing[]} things
   * @param {View} view
   */
  paintSections(pen, things, view) {
    const size = 13 * view.ratio;
    pen.font = `620 ${size}px ${this.ink.font}`;
    pen.textAlign = 'center';
    pen.textBaseline = 'middle';
    for (const thing of things) {
      const { radius, middle, reach } = figureOf(thing);
      if (thing.type === 'block' && thing.section && radius * view.scale < NAME_RADIUS && reach * view.scale > size * 1.6) {
        const [middleX, middleY] = onFloor(thing, ...middle);
        const { left, right, top } = boxAround([thing]) ?? { left: 0, right: 0, top: 0 };
        const width = pen.measureText(thing.section).width + size * 1.1;
        // A name that would cover a small block stands above it.
        const covers = width > (right - left) * view.scale * 0.6;
        const x = middleX * view.scale + view.x;
        const y = (covers ? top : middleY) * view.scale + view.y - (covers ? size : 0);
        pen.fillStyle = this.ink.panel;
        pen.globalAlpha = 0.88;
        pen.beginPath();
        pen.roundRect(x - width / 2, y - size * 0.9, width, size * 1.8, size * 0.5);
        pen.fill();
        pen.globalAlpha = 1;
        pen.fillStyle = this.ink.text;
        pen.fillText(thing.section, x, y + size * 0.05);
      }
    }
  }

  /**
   * Paints a thing without a picture: of its seats only those in sight.
   * @param {Pen} pen
   * @param {Thing} thing
   * @param {View} view
   */
  paintNow(pen, thing, view) {
    pen.setTransform(view.scale, 0, 0, view.scale, view.x, view.y);
    pen.translate(thing.x, thing.y);
    pen.rotate(((thing.turn ?? 0) * Math.PI) / 180);
    this.paintBody(pen, thing, view.scale);
    const { seats, radius } = figureOf(thing);
    const shows = sightOf(thing, view, 3 * radius);
    this.seats.paint(pen, thing, seats.filter(shows), radius, view.scale);
    if (radius * view.scale >= NAME_RADIUS) {
      this.seats.paintRowNames(pen, thing, radius, shows);
    }
  }

  /**
   * Paints some of a block's seats, in its own coordinates: with the first what is below them, with the last the names of rows.
   * @param {Pen} pen
   * @param {Thing} thing
   * @param {number} scale
   * @param {number} from
   * @param {number} count
   */
  paintPart(pen, thing, scale, from, count) {
    const { seats, radius } = figureOf(thing);
    if (from === 0) {
      this.paintBody(pen, thing, scale);
    }
    this.seats.paint(pen, thing, seats.slice(from, from + count), radius, scale);
    if (from + count === seats.length && radius * scale >= NAME_RADIUS) {
      this.seats.paintRowNames(pen, thing, radius);
    }
  }

  /**
   * @param {Pen} pen
   * @param {Thing} thing
   * @param {number} scale
   */
  paintBody(pen, thing, scale) {
    const { body, edge } = figureOf(thing);
    const { ink } = this;
    pen.lineJoin = 'round';
    pen.lineWidth = 1.2 / scale;
    trace(pen, thing.type === 'block' ? edge : body);
    switch (thing.type) {
      case 'block':
      case 'table':
        pen.fillStyle = ink.block;
        pen.strokeStyle = ink.edge;
        pen.fill();
        pen.stroke();
        break;
      case 'booth':
      case 'area':
        pen.fillStyle = `${this.colorOf(thing.category)}${thing.type === 'area' ? '3a' : 'd0'}`;
        pen.strokeStyle = this.colorOf(thing.category);
        pen.fill();
        pen.stroke();
        break;
      case 'shape':
        pen.fillStyle = thing.color ?? (thing.kind === 'wall' ? ink.muted : thing.kind === 'stage' ? ink.stage : ink.block);
        pen.fill();
        if (thing.kind !== 'wall' && thing.kind !== 'stage') {
          pen.strokeStyle = ink.edge;
          pen.stroke();
        }
        break;
      default:
    }
    this.paintWords(pen, thing, scale);
  }

  /**
   * @param {Pen} pen
   * @param {Thing} thing
   * @param {number} scale
   */
  paintWords(pen, thing, scale) {
    const { type, turn = 0, name = '', text = '', size = 60, kind, width = 0, capacity = 0, color } = thing;
    const words = type === 'text' || type === 'shape' ? text : type === 'block' ? '' : name;
    const height = type === 'text' ? size : type === 'table' ? Math.min(40, width / (0.7 * Math.max(3, name.length))) : 55;
    if (words && height * scale > 5) {
      const flipped = turn > 90 && turn < 270 && type !== 'text';
      pen.save();
      pen.translate(...figureOf(thing).middle);
      pen.rotate(flipped ? Math.PI : 0);
      pen.textAlign = 'center';
      pen.textBaseline = 'middle';
      pen.font = `600 ${height}px ${this.ink.font}`;
      pen.fillStyle = type === 'text' ? color ?? this.ink.text : kind === 'stage' ? this.ink.stageText : this.ink.text;
      pen.fillText(words, 0, type === 'area' ? -height * 0.5 : 0);
      if (type === 'area') {
        pen.font = `500 ${height * 0.75}px ${this.ink.font}`;
        pen.fillText(String(capacity), 0, height * 0.6);
      }
      pen.restore();
    }
  }

  /** @param {string | undefined} category */
  colorOf(category) {
    const color = this.colors.get(category ?? '') ?? this.ink.muted;
    return /^#[0-9a-f]{6}$/i.test(color) ? color : '#8e96aa';
  }
}

/**
 * @param {import('./house-figure.js').Box | null} box
 * @param {View} view
 */
const isInSight = (box, { scale, x, y, width, height }) => box !== null
  && box.right * scale + x > 0 && box.left * scale + x < width && box.bottom * scale + y > 0 && box.top * scale + y < height;

/**
 * Tells which seats of a thing are in sight.
 * @param {Thing} thing
 * @param {View} view
 * @param {number} slack how far beside it they may be
 */
function sightOf(thing, view, slack) {
  const [left, top] = onFloor(thing, 0, 0);
  const [rightX, rightY] = onFloor({ x: 0, y: 0, turn: thing.turn }, 1, 0);
  const box = { left: -view.x / view.scale - slack, top: -view.y / view.scale - slack, right: (view.width - view.x) / view.scale + slack, bottom: (view.height - view.y) / view.scale + slack };
  return (/** @type {{x: number, y: number}} */ seat) => {
    const x = left + seat.x * rightX - seat.y * rightY;
    const y = top + seat.x * rightY + seat.y * rightX;
    return x > box.left && x < box.right && y > box.top && y < box.bottom;
  };
}

/**
 * @param {Pen} pen
 * @param {import('./house-model.js').Point[]} corners
 */
export function trace(pen, corners) {
  pen.beginPath();
  corners.forEach(([x, y]) => pen.lineTo(x, y));
  pen.closePath();
}
