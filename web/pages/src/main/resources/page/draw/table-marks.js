// @ts-check
import { blockHandles } from './block-handles.js';
import { hasCorners, middleOfSide } from './house-corners.js';
import { boxAround, figureOf, onFloor } from './house-figure.js';
import { trace } from './table-painter.js';

/** What is shown above the house and is no part of it: what is chosen, handles, faults, and lines that are being drawn. */

/** @typedef {import('./house-model.js').Thing} Thing */
/** @typedef {import('./house-model.js').Point} Point */
/** @typedef {import('./house-faults.js').Fault} Fault */
/** @typedef {import('./table-painter.js').Ink} Ink */
/** @typedef {import('./table-painter.js').View} View */
/** @typedef {import('./block-handles.js').BlockHandle} BlockHandle */
/** @typedef {{kind: 'turn' | 'corner' | 'side' | BlockHandle, x: number, y: number, at: number}} Handle a place to take hold of, in pixels; from the middle of a side one drags a corner */

const TURN_DISTANCE = 30;
const MOST_CORNERS = 60;
/** Shorter sides, in pixels, have no handle. */
const LEAST_SIDE = 44;
const MOST_RINGS = 3000;
/** Below this radius rings around seats are too small to be found. */
const FAR_RADIUS = 3;

/**
 * Where one can take hold of what is chosen.
 * @param {Thing[]} chosen
 * @param {Pick<View, 'scale' | 'x' | 'y' | 'ratio'>} view
 * @returns {Handle[]}
 */
export function handlesOf(chosen, view) {
  const { ratio } = view;
  const box = boxAround(chosen);
  if (!box) {
    return [];
  }
  /** @type {Handle[]} */
  const handles = [{ kind: 'turn', x: ((box.left + box.right) / 2) * view.scale + view.x, y: box.top * view.scale + view.y - TURN_DISTANCE * ratio, at: 0 }];
  const [only] = chosen;
  const handle = (/** @type {Handle['kind']} */ kind, /** @type {Point} */ point, /** @type {number} */ at) => {
    const [x, y] = onFloor(only, ...point);
    return { kind, x: x * view.scale + view.x, y: y * view.scale + view.y, at };
  };
  if (chosen.length === 1 && Math.max(box.right - box.left, box.bottom - box.top) * view.scale >= LEAST_SIDE * ratio) {
    handles.push(...blockHandles(only).map(({ kind, point }) => handle(kind, point, 0)));
  }
  if (chosen.length === 1 && hasCorners(only)) {
    const { outline = [] } = only;
    const corners = outline.length < MOST_CORNERS ? outline.map((corner, at) => handle('corner', corner, at)) : [];
    const sides = corners.filter(({ x, y }, at) => {
      const next = corners[(at + 1) % corners.length];
      return Math.hypot(next.x - x, next.y - y) >= LEAST_SIDE * ratio;
    }).map(({ at }) => handle('side', middleOfSide(outline, at), at));
    handles.push(...corners, ...sides);
  }
  return handles;
}

/**
 * @param {CanvasRenderingContext2D} pen
 * @param {{chosen: Thing[], opened: Thing | undefined, seats: ReadonlySet<number>, faults: Fault[], things: Thing[]}} shown
 * @param {View} view
 * @param {Ink} ink
 */
export function paintMarks(pen, { chosen, opened, seats, faults, things }, view, ink) {
  const { ratio } = view;
  paintFaults(pen, things, faults, view, ink);
  pen.strokeStyle = ink.accent;
  pen.lineWidth = (opened ? 1.2 : 2) * ratio;
  for (const thing of chosen) {
    outline(pen, thing, view);
    pen.stroke();
  }
  if (opened && !hasCorners(opened)) {
    const figure = figureOf(opened);
    const radius = figure.radius * view.scale;
    pen.lineWidth = Math.min(2.4 * ratio, Math.max(ratio, radius * 0.35));
    for (const at of seats) {
      ring(pen, opened, figure.seats[at], radius + pen.lineWidth * 0.6, view);
    }
  } else {
    paintHandles(pen, chosen, seats, view, ink);
  }
}

/**
 * @param {CanvasRenderingContext2D} pen
 * @param {Thing[]} chosen
 * @param {ReadonlySet<number>} corners those that are chosen
 * @param {View} view
 * @param {Ink} ink
 */
function paintHandles(pen, chosen, corners, view, ink) {
  const { ratio } = view;
  pen.lineWidth = 2 * ratio;
  for (const { kind, x, y, at } of handlesOf(chosen, view)) {
    pen.fillStyle = kind === 'curve' || (kind === 'corner' && corners.has(at)) ? ink.accent : ink.panel;
    pen.beginPath();
    if (kind === 'turn') {
      pen.moveTo(x, y + 7 * ratio);
      pen.lineTo(x, y + (TURN_DISTANCE - 4) * ratio);
      pen.stroke();
      pen.beginPath();
      pen.arc(x, y, 7 * ratio, 0, 2 * Math.PI);
    } else if (kind === 'curve') {
      trace(pen, [[x - 6 * ratio, y], [x, y - 6 * ratio], [x + 6 * ratio, y], [x, y + 6 * ratio]]);
    } else if (kind === 'side') {
      pen.arc(x, y, 3.5 * ratio, 0, 2 * Math.PI);
    } else {
      pen.rect(x - 4.5 * ratio, y - 4.5 * ratio, 9 * ratio, 9 * ratio);
    }
    pen.fill();
    pen.stroke();
  }
}

/**
 * @param {CanvasRenderingContext2D} pen
 * @param {Thing[]} things
 * @param {Fault[]} faults
 * @param {View} view
 * @param {Ink} ink
 */
function paintFaults(pen, things, faults, view, ink) {
  const { ratio } = view;
  const byId = new Map(things.map((thing) => [thing.id, thing]));
  let rings = 0;
  pen.strokeStyle = ink.warn;
  for (const { id, seats } of faults) {
    const thing = byId.get(id);
    if (thing) {
      const { seats: all, radius } = figureOf(thing);
      pen.lineWidth = 2 * ratio;
      if (seats.length === 0 || radius * view.scale < FAR_RADIUS * ratio) {
        pen.setLineDash([6 * ratio, 4 * ratio]);
        outline(pen, thing, view);
        pen.stroke();
        pen.setLineDash([]);
      }
      const reach = Math.max(radius * view.scale, 2 * ratio) + 1.5 * ratio;
      for (const at of seats) {
        if (all[at] && rings++ < MOST_RINGS) {
          ring(pen, thing, all[at], reach, view);
        }
      }
    }
  }
}

/**
 * @param {CanvasRenderingContext2D} pen
 * @param {Thing} thing
 * @param {View} view
 */
function outline(pen, thing, view) {
  trace(pen, figureOf(thing).edge.map((corner) => {
    const [x, y] = onFloor(thing, ...corner);
    return [x * view.scale + view.x, y * view.scale + view.y];
  }));
}

/**
 * @param {CanvasRenderingContext2D} pen
 * @param {Thing} thing
 * @param {{x: number, y: number} | undefined} seat
 * @param {number} reach
 * @param {View} view
 */
function ring(pen, thing, seat, reach, view) {
  if (seat) {
    const [x, y] = onFloor(thing, seat.x, seat.y);
    pen.beginPath();
    pen.arc(x * view.scale + view.x, y * view.scale + view.y, reach, 0, 2 * Math.PI);
    pen.stroke();
  }
}

/**
 * Corners that are being drawn, a box that is being dragged, and lines that things have snapped to.
 * @param {CanvasRenderingContext2D} pen
 * @param {{corners: Point[], box: import('./house-figure.js').Box | null, guides: Point[][]}} drawn
 * @param {View} view
 * @param {Ink} ink
 */
export function paintDrawn(pen, { corners, box, guides }, view, ink) {
  const { ratio } = view;
  const at = (/** @type {Point} */ [x, y]) => /** @type {const} */ ([x * view.scale + view.x, y * view.scale + view.y]);
  pen.strokeStyle = ink.accent;
  pen.fillStyle = ink.accent;
  pen.lineWidth = 2 * ratio;
  if (corners.length > 0) {
    pen.beginPath();
    corners.forEach((corner) => pen.lineTo(...at(corner)));
    pen.stroke();
    corners.forEach((corner) => {
      pen.beginPath();
      pen.arc(...at(corner), 4 * ratio, 0, 2 * Math.PI);
      pen.fill();
    });
  }
  pen.lineWidth = ratio;
  for (const line of guides) {
    pen.beginPath();
    line.forEach((point) => pen.lineTo(...at(point)));
    pen.stroke();
  }
  if (box) {
    const [left, top] = at([box.left, box.top]);
    const [right, bottom] = at([box.right, box.bottom]);
    pen.strokeRect(left, top, right - left, bottom - top);
    pen.globalAlpha = 0.12;
    pen.fillRect(left, top, right - left, bottom - top);
    pen.globalAlpha = 1;
  }
}

/**
 * The place that the organiser has marked as the best one.
 * @param {CanvasRenderingContext2D} pen
 * @param {{x: number, y: number} | undefined} best
 * @param {View} view
 * @param {Ink} ink
 */
export function paintBest(pen, best, view, ink) {
  if (best) {
    pen.font = `${30 * view.ratio}px sans-serif`;
    pen.textAlign = 'center';
    pen.textBaseline = 'middle';
    pen.lineWidth = 5 * view.ratio;
    pen.strokeStyle = ink.ground;
    pen.fillStyle = ink.accent;
    pen.strokeText('★', best.x * view.scale + view.x, best.y * view.scale + view.y);
    pen.fillText('★', best.x * view.scale + view.x, best.y * view.scale + view.y);
  }
}
