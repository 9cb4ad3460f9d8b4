// @ts-check
import { boxAround } from './house-figure.js';

/** Things that are dragged stop where they are in line with others. */

/** @typedef {import('./house-model.js').Thing} Thing */
/** @typedef {import('./house-model.js').Point} Point */
/** @typedef {import('./house-figure.js').Box} Box */

const MOST_OTHERS = 400;
/** What is near no line goes in steps of so many centimetres. */
const STEP = 10;

export class Snap {
  /**
   * @param {Thing[]} moving
   * @param {Thing[]} others
   */
  constructor(moving, others) {
    this.box = boxAround(moving);
    this.boxes = others.slice(0, MOST_OTHERS).map((thing) => boxAround([thing])).filter((box) => box !== null);
  }

  /**
   * The way that is nearest to what somebody has dragged, and the lines that tell why.
   * @param {number} dx
   * @param {number} dy
   * @param {number} reach how far off a line may be
   * @returns {{dx: number, dy: number, guides: Point[][]}}
   */
  nearest(dx, dy, reach) {
    const { box } = this;
    if (!box) {
      return { dx, dy, guides: [] };
    }
    const across = best(linesOf(box, 'left', 'right', dx), this.boxes, 'left', 'right', reach);
    const down = best(linesOf(box, 'top', 'bottom', dy), this.boxes, 'top', 'bottom', reach);
    const way = {
      dx: across ? dx + across.by : Math.round(dx / STEP) * STEP,
      dy: down ? dy + down.by : Math.round(dy / STEP) * STEP,
    };
    /** @type {Point[][]} */
    const guides = [];
    if (across) {
      const { line, box: other } = across;
      guides.push([[line, Math.min(other.top, box.top + way.dy)], [line, Math.max(other.bottom, box.bottom + way.dy)]]);
    }
    if (down) {
      const { line, box: other } = down;
      guides.push([[Math.min(other.left, box.left + way.dx), line], [Math.max(other.right, box.right + way.dx), line]]);
    }
    return { ...way, guides };
  }
}

/** @typedef {'left' | 'right' | 'top' | 'bottom'} Side */

/** @type {(box: Box, start: Side, end: Side, by: number) => number[]} */
const linesOf = (box, start, end, by) => [box[start] + by, (box[start] + box[end]) / 2 + by, box[end] + by];

/**
 * @param {number[]} own
 * @param {Box[]} boxes
 * @param {Side} start
 * @param {Side} end
 * @param {number} reach
 */
function best(own, boxes, start, end, reach) {
  /** @type {{by: number, line: number, box: Box} | null} */
  let found = null;
  let least = reach;
  for (const box of boxes) {
    for (const line of linesOf(box, start, end, 0)) {
      for (const from of own) {
        if (Math.abs(line - from) < least) {
          least = Math.abs(line - from);
          found = { by: line - from, line, box };
        }
      }
    }
  }
  return found;
}
