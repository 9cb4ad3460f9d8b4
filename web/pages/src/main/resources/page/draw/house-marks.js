// @ts-check

/** Where the marks of a drawing stand in its picture: dots for places, outlines with a text for all else. */

/** @typedef {{type: string, x: number, y: number} & Record<string, any>} Thing */
/** @typedef {{x: number, y: number, wheelchair?: boolean}} Point */
/** @typedef {{kind: 'stage' | 'table' | 'area' | 'scenery', corners: Point[], color: string, text: string, round: boolean}} Outline */
/** @typedef {{left: number, top: number, width: number, height: number}} Box */
/**
 * @typedef {object} Marks
 * @property {Map<string, Point[]>} dots by colour
 * @property {Outline[]} outlines
 * @property {(Point & {text: string})[]} names of rows
 * @property {Box} box around everything
 * @property {number} gap from seat to seat, by which all else is measured: imported drawings have lengths of their own
 */

/** In seats. */
const FLOOR_GAP = 5;
const MARGIN = 1;
const SEAT_GAP = 55;
const NO_COLOR = 'var(--muted)';

/**
 * @param {{categories: {key: string, color?: string}[], floors: {things: Thing[]}[]}} drawing
 * @returns {Marks}
 */
export function marksOf({ categories, floors }) {
  const colors = new Map(categories.map(({ key, color }) => [key, color || NO_COLOR]));
  /** @type {Marks} */
  const marks = { dots: new Map(), outlines: [], names: [], box: { left: 0, top: 0, width: 1, height: 1 }, gap: gapOf(floors) };
  const { gap } = marks;
  let below = 0;
  /** @type {Point[]} */
  const all = [];
  for (const { things } of floors) {
    const here = { dots: /** @type {[string, Point][]} */ ([]), outlines: /** @type {Outline[]} */ ([]), names: /** @type {(Point & {text: string})[]} */ ([]) };
    things.forEach((thing) => add(here, thing, colors, gap));
    const points = [...here.dots.map(([, point]) => point), ...here.outlines.flatMap(({ corners }) => corners)];
    if (points.length === 0) {
      continue;
    }
    const down = all.length === 0 ? 0 : below + FLOOR_GAP * gap - least(points, 'y');
    for (const point of [...points, ...here.names]) {
      point.y += down;
    }
    for (const [color, point] of here.dots) {
      marks.dots.set(color, marks.dots.get(color) ?? []);
      marks.dots.get(color)?.push(point);
    }
    marks.outlines.push(...here.outlines);
    marks.names.push(...here.names);
    points.forEach((point) => all.push(point));
    below = most(points, 'y');
  }
  if (all.length > 0) {
    const margin = MARGIN * gap;
    const left = least(all, 'x') - margin;
    const top = least(all, 'y') - margin;
    marks.box = { left, top, width: most(all, 'x') + margin - left, height: most(all, 'y') + margin - top };
  }
  return marks;
}

/**
 * The usual distance between neighbours; without seats, what a person has in a drawing of centimetres.
 * @param {{things: Thing[]}[]} floors
 */
function gapOf(floors) {
  const rows = floors.flatMap(({ things }) => things.flatMap(({ rows: own, seats }) => [...(own ?? []), ...(seats ? [{ seats }] : [])]));
  const gaps = rows.flatMap((/** @type {{seats: Point[]}} */ { seats }) => seats.slice(1).map((seat, at) => Math.hypot(seat.x - seats[at].x, seat.y - seats[at].y)))
    .filter((gap) => gap > 0).sort((one, other) => one - other);
  return gaps[Math.floor(gaps.length / 3)] ?? SEAT_GAP;
}

/**
 * @param {{dots: [string, Point][], outlines: Outline[], names: (Point & {text: string})[]}} marks
 * @param {Thing} thing
 * @param {Map<string, string>} colors
 * @param {number} gap
 */
function add(marks, thing, colors, gap) {
  const color = (/** @type {string | undefined} */ category) => colors.get(category ?? thing.category) ?? NO_COLOR;
  const dot = (/** @type {any} */ seat) => marks.dots.push([color(seat.category), { ...placed(thing, seat), wheelchair: seat.wheelchair === true }]);
  const outline = (/** @type {Outline['kind']} */ kind, text = '', round = false) => {
    const corners = cornersOf(thing).map((corner) => placed(thing, corner));
    if (corners.length > 2) {
      marks.outlines.push({ kind, corners, text, round, color: kind === 'area' ? color(thing.category) : '' });
    }
  };
  switch (thing.type) {
    case 'block':
      for (const { name, seats } of thing.rows ?? []) {
        seats.forEach(dot);
        if (name && seats.length > 1) {
          marks.names.push({ ...placed(thing, { x: seats[0].x - 0.7 * gap, y: seats[0].y }), text: name });
        }
      }
      break;
    case 'table':
      outline('table', '', thing.shape !== 'long');
      (thing.seats ?? []).forEach(dot);
      break;
    case 'booth':
    case 'area':
      outline('area', thing.name);
      break;
    case 'shape':
      outline(thing.kind === 'stage' ? 'stage' : 'scenery', thing.text);
      break;
    default:
  }
}

/**
 * The corners as drawn, or those of the box that width and height make around the middle.
 * @param {Thing} thing
 * @returns {Point[]}
 */
function cornersOf({ outline, width = 0, height = 0 }) {
  return outline?.length > 2
    ? outline.map((/** @type {number[]} */ corner) => ({ x: corner[0], y: corner[1] }))
    : [[-1, -1], [1, -1], [1, 1], [-1, 1]].map(([x, y]) => ({ x: (x * width) / 2, y: (y * height) / 2 }));
}

/**
 * What stands in a thing is turned with it.
 * @param {Thing} thing
 * @param {Point} point
 * @returns {Point}
 */
function placed({ x, y, turn = 0 }, point) {
  const angle = (turn * Math.PI) / 180;
  return {
    x: x + point.x * Math.cos(angle) - point.y * Math.sin(angle),
    y: y + point.x * Math.sin(angle) + point.y * Math.cos(angle),
  };
}

/**
 * @param {Point[]} points
 * @param {'x' | 'y'} side
 */
const least = (points, side) => points.reduce((found, point) => Math.min(found, point[side]), Infinity);

/**
 * @param {Point[]} points
 * @param {'x' | 'y'} side
 */
const most = (points, side) => points.reduce((found, point) => Math.max(found, point[side]), -Infinity);
