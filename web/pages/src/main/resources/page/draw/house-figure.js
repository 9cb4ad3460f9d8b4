// @ts-check

/** Where the parts of a thing are: worked out once for each list of seats or corners, however often the thing moves. */

/** @typedef {import('./house-model.js').Thing} Thing */
/** @typedef {import('./house-model.js').Seat} Seat */
/** @typedef {import('./house-model.js').Point} Point */
/** @typedef {{left: number, top: number, right: number, bottom: number}} Box */

/**
 * @typedef {object} Figure
 * @property {Seat[]} seats all of them, row by row
 * @property {number} radius of a seat
 * @property {Point[]} edge corners around all of it, in the thing's own coordinates
 * @property {Point[]} body what is drawn below the seats: the corners of a table, or of the thing itself
 * @property {Point} middle where it would balance on a finger
 * @property {number} reach from the thing's own x, y to its farthest corner
 */

const MOST_RADIUS = 23;
/** Room for the names of rows. */
const SEAT_MARGIN = 34;
const ROUND_CORNERS = 40;
/** How wide a letter is, in parts of its size. */
const LETTER = 0.58;
const FIRST_SIZE = 60;

/** @type {WeakMap<object, Figure>} */
const known = new WeakMap();

/**
 * @param {Thing} thing
 * @returns {Figure}
 */
export function figureOf(thing) {
  const source = thing.rows ?? thing;
  let figure = known.get(source);
  if (!figure) {
    figure = made(thing);
    known.set(source, figure);
  }
  return figure;
}

/** @param {Thing} thing @returns {Figure} */
function made(thing) {
  const seats = thing.rows ? thing.rows.flatMap((row) => row.seats) : thing.seats ?? [];
  const radius = radiusOf(thing.rows ? thing.rows.map((row) => row.seats) : [seats]);
  const body = bodyOf(thing);
  const outermost = hullOf(seats.map(({ x, y }) => [x, y]));
  const round = outermost.flatMap(([x, y]) => around(x, y, radius + (thing.rows ? SEAT_MARGIN : 4)));
  const edge = seats.length === 0 ? body : hullOf([...round, ...body]);
  const whole = edge.length > 0 ? edge : around(0, 0, 50);
  return {
    seats,
    radius,
    body,
    edge: whole,
    middle: middleOf(whole),
    reach: Math.sqrt(whole.reduce((most, [x, y]) => Math.max(most, x * x + y * y), 0)),
  };
}

/**
 * @param {Point[]} corners
 * @returns {Point}
 */
function middleOf(corners) {
  let [area, sumX, sumY] = [0, 0, 0];
  corners.forEach(([x2, y2], at) => {
    const [x1, y1] = corners[(at || corners.length) - 1];
    const part = x1 * y2 - x2 * y1;
    area += part;
    sumX += (x1 + x2) * part;
    sumY += (y1 + y2) * part;
  });
  return Math.abs(area) > 1e-6 ? [sumX / (3 * area), sumY / (3 * area)] : corners[0];
}

/**
 * Half of the usual way from a seat to the next, so that seats do not touch.
 * @param {Seat[][]} rows
 */
function radiusOf(rows) {
  const gaps = [];
  for (const row of rows.slice(0, 30)) {
    for (let at = 1; at < Math.min(row.length, 30); at++) {
      gaps.push(Math.hypot(row[at].x - row[at - 1].x, row[at].y - row[at - 1].y));
    }
  }
  const gap = gaps.sort((one, other) => one - other)[Math.floor(gaps.length / 4)] ?? Infinity;
  return Math.max(1, Math.min(MOST_RADIUS, gap * 0.43));
}

/**
 * @param {Thing} thing
 * @returns {Point[]}
 */
function bodyOf({ type, shape, width = 100, height = 100, outline = [], text = '', size = FIRST_SIZE }) {
  switch (type) {
    case 'table':
      return shape === 'round' ? ellipse(width / 2, height / 2) : rectangle(width, height);
    case 'booth':
      return rectangle(width, height);
    case 'text':
      return rectangle(Math.max(1, text.length) * size * LETTER, size * 1.2);
    default:
      return outline;
  }
}

/** @type {(width: number, height: number) => Point[]} */
const rectangle = (width, height) => [[-width / 2, -height / 2], [width / 2, -height / 2], [width / 2, height / 2], [-width / 2, height / 2]];

/** @type {(x: number, y: number, reach: number) => Point[]} */
const around = (x, y, reach) => {
  const slant = reach * 0.72;
  return [[x - reach, y], [x - slant, y - slant], [x, y - reach], [x + slant, y - slant], [x + reach, y], [x + slant, y + slant], [x, y + reach], [x - slant, y + slant]];
};

/** @type {(width: number, height: number) => Point[]} */
const ellipse = (width, height) => Array.from({ length: ROUND_CORNERS }, (_, at) => {
  const angle = (at / ROUND_CORNERS) * 2 * Math.PI;
  return [width * Math.cos(angle), height * Math.sin(angle)];
});

/**
 * The corners of the smallest outline without a dent around some points, clockwise.
 * @param {Point[]} points
 * @returns {Point[]}
 */
function hullOf(points) {
  if (points.length < 3) {
    return points;
  }
  const sorted = [...points].sort(([x1, y1], [x2, y2]) => x1 - x2 || y1 - y2);
  const half = (/** @type {Point[]} */ list) => {
    /** @type {Point[]} */
    const line = [];
    for (const point of list) {
      while (line.length > 1 && side(line[line.length - 2], line[line.length - 1], point) <= 0) {
        line.pop();
      }
      line.push(point);
    }
    line.pop();
    return line;
  };
  return [...half(sorted), ...half(sorted.reverse())];
}

/** @type {(from: Point, to: Point, point: Point) => number} */
const side = ([x1, y1], [x2, y2], [x, y]) => (x2 - x1) * (y - y1) - (y2 - y1) * (x - x1);

/**
 * A point of a thing, as it is on the floor.
 * @param {{x: number, y: number, turn?: number}} thing
 * @param {number} x
 * @param {number} y
 * @returns {Point}
 */
export function onFloor({ x: left, y: top, turn = 0 }, x, y) {
  const angle = (turn * Math.PI) / 180;
  const [cos, sin] = turn === 0 ? [1, 0] : [Math.cos(angle), Math.sin(angle)];
  return [left + x * cos - y * sin, top + x * sin + y * cos];
}

/**
 * A point of the floor, as a thing has it.
 * @param {{x: number, y: number, turn?: number}} thing
 * @param {number} x
 * @param {number} y
 */
export function within({ x: left, y: top, turn = 0 }, x, y) {
  return onFloor({ x: 0, y: 0, turn: -turn }, x - left, y - top);
}

/**
 * The box on the floor around some things.
 * @param {Thing[]} things
 * @returns {Box | null}
 */
export function boxAround(things) {
  const box = { left: Infinity, top: Infinity, right: -Infinity, bottom: -Infinity };
  for (const thing of things) {
    for (const [cornerX, cornerY] of figureOf(thing).edge) {
      const [x, y] = onFloor(thing, cornerX, cornerY);
      box.left = Math.min(box.left, x);
      box.right = Math.max(box.right, x);
      box.top = Math.min(box.top, y);
      box.bottom = Math.max(box.bottom, y);
    }
  }
  return box.left <= box.right ? box : null;
}

/**
 * Whether corners have a point between them.
 * @param {Point[]} corners
 * @param {number} x
 * @param {number} y
 */
export function surrounds(corners, x, y) {
  let inside = false;
  corners.forEach(([x1, y1], at) => {
    const [x2, y2] = corners[(at || corners.length) - 1];
    if (y1 > y !== y2 > y && x < ((x2 - x1) * (y - y1)) / (y2 - y1) + x1) {
      inside = !inside;
    }
  });
  return inside;
}

/** @type {WeakMap<Thing[], Thing[]>} */
const layers = new WeakMap();

/**
 * Things from the ground up: a stage or wall never covers a seat, whichever was drawn first.
 * @param {Thing[]} things
 */
export function fromGround(things) {
  let sorted = layers.get(things);
  if (!sorted) {
    const ground = (/** @type {Thing} */ { type }) => (type === 'shape' ? 0 : type === 'area' ? 1 : 2);
    sorted = [...things].sort((one, other) => ground(one) - ground(other));
    layers.set(things, sorted);
  }
  return sorted;
}

/**
 * The thing at a point of the floor: what lies above the others, but seats before the ground of another block.
 * @param {Thing[]} things
 * @param {number} x
 * @param {number} y
 * @param {number} slack how far beside it one may point
 * @returns {Thing | null}
 */
export function thingAt(things, x, y, slack) {
  let ground = null;
  for (const thing of fromGround(things).toReversed()) {
    const { edge, reach } = figureOf(thing);
    if (Math.hypot(x - thing.x, y - thing.y) <= reach + slack) {
      if (seatAt(thing, x, y, slack) >= 0) {
        return thing;
      }
      const [ownX, ownY] = within(thing, x, y);
      const hit = surrounds(edge, ownX, ownY) || (slack > 0 && edge.some(([cornerX, cornerY]) => Math.hypot(cornerX - ownX, cornerY - ownY) < slack));
      if (hit && thing.type !== 'block' && thing.type !== 'shape' && thing.type !== 'area') {
        return thing;
      }
      ground ??= hit ? thing : null;
    }
  }
  return ground;
}

/**
 * The seat of a thing at a point of the floor, counted over all its rows; -1 for none.
 * @param {Thing} thing
 * @param {number} x
 * @param {number} y
 * @param {number} slack
 */
export function seatAt(thing, x, y, slack) {
  const { seats, radius } = figureOf(thing);
  const [ownX, ownY] = within(thing, x, y);
  let nearest = -1;
  let least = radius + slack;
  seats.forEach((seat, at) => {
    const far = Math.hypot(seat.x - ownX, seat.y - ownY);
    if (far <= least) {
      least = far;
      nearest = at;
    }
  });
  return nearest;
}

/**
 * The things that lie in a box from corner to corner.
 * @param {Thing[]} things
 * @param {Box} box
 */
export function thingsIn(things, { left, top, right, bottom }) {
  return things.filter((thing) => {
    const own = boxAround([thing]);
    return own && own.left >= left && own.right <= right && own.top >= top && own.bottom <= bottom;
  });
}
