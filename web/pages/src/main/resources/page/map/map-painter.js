// @ts-check
import { Cells } from './map-cells.js';
import { AREA, SEAT } from './map-chart.js';
import { trace } from './map-ground.js';
import { DIM, FREE, HELD, OFF, TAKEN, alpha } from './map-ink.js';

/** @import { View } from './map-camera.js' */
/** @import { Box, Chart, Crowd } from './map-chart.js' */
/** @import { Ink } from './map-ink.js' */
/** @import { Sheet } from './map-sheet.js' */

/** Radius in CSS pixels from which seats have their numbers. */
const NUMBER_RADIUS = 9;
/** Below this radius in device pixels seats are dots of one colour, and looks differ in size. */
const DOT_RADIUS = 1.6;
const LEAST_RADIUS = 0.7;
const LEAST_CROWD_RADIUS = 0.6;
/** How large the dots of an area are that are not free. @type {Record<number, number | undefined>} */
const CROWD_SIZES = { [HELD]: 0.75, [TAKEN]: 0.6, [OFF]: 0.4 };
/** How far the name of a table or booth may reach out of it, in radii of a seat. */
const NAME_REACH = 3.5;
/** The kind of a spot that is one of an area's dots, beside the kinds of objects. */
const DOT = 4;

/**
 * Paints what stands on the ground, spot by spot: first the dots of the areas, then the objects.
 *
 * From afar spots touch each other. One that changes is therefore painted anew together with all
 * that reach into its pixels, in the order of a new picture: the two are alike to the pixel.
 */
export class Painter {
  /**
   * @param {Chart} chart
   * @param {{look(object: number): number, crowdOf(object: number): {marks: number[]}}} house
   */
  constructor(chart, house) {
    this.chart = chart;
    this.house = house;
    /** Set before anything is painted. @type {Ink} */
    this.ink = /** @type {never} */ (null);
    const crowds = [...chart.crowds.values()];
    /** @type {Crowd[]} */
    this.crowds = crowds.flatMap((crowd) => new Array(crowd.x.length).fill(crowd));
    this.crowdRadius = Math.max(0, ...crowds.map(({ radius }) => radius));
    /** How many dots the areas have; the spot of an object is its index behind them. */
    this.dots = this.crowds.length;
    this.count = this.dots + chart.count;
    this.x = new Float32Array(this.count);
    this.y = new Float32Array(this.count);
    this.kind = new Uint8Array(this.count).fill(DOT);
    for (const { first, x, y } of crowds) {
      this.x.set(x, first);
      this.y.set(y, first);
    }
    this.x.set(chart.x, this.dots);
    this.y.set(chart.y, this.dots);
    this.kind.set(chart.kind, this.dots);
    /** @type {number[]} */
    const small = [];
    /** Tables and booths by their spots: the box of each in the drawing. @type {Map<number, Box>} */
    this.things = new Map();
    this.kind.forEach((kind, spot) => {
      if (kind === SEAT || kind === DOT) {
        small.push(spot);
      } else if (kind !== AREA) {
        this.things.set(spot, boxOfThing(chart, spot - this.dots));
      }
    });
    this.cells = new Cells(this.x, this.y, small);
  }

  /**
   * Makes ready for a sheet that has a new view.
   * @param {Sheet} sheet
   */
  begin(sheet) {
    /** A seat's radius in pixels, and the pictures of such seats; none where they are dots. */
    sheet.radius = Math.max(LEAST_RADIUS, this.chart.radius * sheet.scale);
    sheet.stamps = sheet.radius < DOT_RADIUS ? null : this.ink.stampsOf(sheet.radius);
  }

  /**
   * Paints a spot as a sheet shows it; whether it is in sight.
   * @param {CanvasRenderingContext2D} pen
   * @param {Sheet} sheet
   * @param {number} spot
   */
  paint(pen, sheet, spot) {
    const kind = this.kind[spot];
    if (kind === AREA) {
      return false;
    }
    const object = spot - this.dots;
    if (kind !== SEAT && kind !== DOT) {
      this.paintThing(pen, sheet, object);
      return true;
    }
    const x = this.x[spot] * sheet.scale + sheet.x;
    const y = this.y[spot] * sheet.scale + sheet.y;
    const reach = this.reachOf(sheet, spot);
    if (x <= -reach || y <= -reach || x >= sheet.width + reach || y >= sheet.height + reach) {
      return false;
    }
    if (kind === DOT) {
      this.paintDot(pen, sheet, spot, x, y);
    } else {
      this.paintSeat(pen, sheet, object, x, y);
    }
    return true;
  }

  /**
   * Paints the pixels of some spots anew; `draft` is a sheet that nobody sees.
   * @param {Sheet} sheet
   * @param {Sheet} draft
   * @param {number[]} spots
   */
  mend(sheet, draft, spots) {
    const boxes = spots.map((spot) => this.boxOf(sheet, spot)).map(({ left, top, right, bottom }) => ({
      left: Math.max(0, Math.floor(left)),
      top: Math.max(0, Math.floor(top)),
      right: Math.min(sheet.width, Math.ceil(right)),
      bottom: Math.min(sheet.height, Math.ceil(bottom)),
    })).filter(({ left, top, right, bottom }) => left < right && top < bottom);
    if (boxes.length > 0) {
      sheet.mend(boxes, draft, (pen) =>
        this.spotsIn(sheet, boxes).forEach((spot) => this.paint(pen, sheet, spot)));
    }
  }

  /**
   * The spots that reach into boxes of a sheet's pixels, in the order in which they are painted.
   * @param {Sheet} sheet
   * @param {Box[]} boxes
   */
  spotsIn(sheet, boxes) {
    const { scale, x, y } = sheet;
    const reach = Math.max(reachOfSeat(sheet), reachOfDot(this.crowdRadius, sheet));
    const things = [...this.things.keys()].map((spot) => /** @type {const} */ ([spot, this.boxOf(sheet, spot)]));
    const found = new Set();
    for (const box of boxes) {
      const near = this.cells.near({
        left: (box.left - reach - x) / scale,
        top: (box.top - reach - y) / scale,
        right: (box.right + reach - x) / scale,
        bottom: (box.bottom + reach - y) / scale,
      });
      near.forEach((spot) => found.add(spot));
      things.forEach(([spot, around]) => overlap(around, box) && found.add(spot));
    }
    return Uint32Array.from(found).sort();
  }

  /**
   * The pixels of a sheet that a spot may touch, however it looks.
   * @param {Sheet} sheet
   * @param {number} spot
   */
  boxOf(sheet, spot) {
    const thing = this.things.get(spot);
    const reach = thing ? reachOfEdge(this.chart, sheet) : this.reachOf(sheet, spot);
    const { left, top, right, bottom } = thing
      ?? { left: this.x[spot], top: this.y[spot], right: this.x[spot], bottom: this.y[spot] };
    return {
      left: left * sheet.scale + sheet.x - reach,
      top: top * sheet.scale + sheet.y - reach,
      right: right * sheet.scale + sheet.x + reach,
      bottom: bottom * sheet.scale + sheet.y + reach,
    };
  }

  /**
   * @param {Sheet} sheet
   * @param {number} spot
   */
  reachOf(sheet, spot) {
    return spot < this.dots ? reachOfDot(this.crowds[spot].radius, sheet) : reachOfSeat(sheet);
  }

  /**
   * @param {CanvasRenderingContext2D} pen
   * @param {Sheet} sheet
   * @param {number} spot
   * @param {number} x
   * @param {number} y
   */
  paintDot(pen, { scale }, spot, x, y) {
    const { object, first, radius } = this.crowds[spot];
    const [booked, held] = this.house.crowdOf(object).marks;
    const dot = spot - first;
    const look = dot < booked ? TAKEN : dot < held ? HELD : this.house.look(object);
    const full = Math.max(LEAST_CROWD_RADIUS, radius * scale);
    const color = this.ink.color(this.chart.category[object], look);
    pen.beginPath();
    pen.arc(x, y, full * (CROWD_SIZES[look] ?? 1), 0, 2 * Math.PI);
    if (look === HELD && full > 2.5) {
      pen.lineWidth = full * 0.35;
      pen.strokeStyle = color;
      pen.stroke();
    } else {
      pen.fillStyle = color;
      pen.fill();
    }
  }

  /**
   * @param {CanvasRenderingContext2D} pen
   * @param {Sheet} sheet
   * @param {number} object
   * @param {number} x
   * @param {number} y
   */
  paintSeat(pen, { radius, stamps, ratio }, object, x, y) {
    const { chart } = this;
    const look = this.house.look(object);
    const category = chart.category[object];
    if (!stamps) {
      this.ink.dot(pen, category, look, radius, x, y);
      return;
    }
    stamps.press(pen, category, look, chart.accessible[object], x, y);
    if (radius >= NUMBER_RADIUS * ratio && (look === FREE || look === HELD)) {
      const { number } = chart.describe(object);
      const { theme, numbers } = this.ink;
      pen.font = `600 ${radius * (number.length > 2 ? 0.7 : 0.88)}px ${theme.font}`;
      pen.textAlign = 'center';
      pen.textBaseline = 'middle';
      pen.fillStyle = look === FREE ? numbers[category] : theme.muted;
      pen.fillText(number, x, y + radius * 0.06, 2 * radius);
    }
  }

  /**
   * A table or booth: its outline, or a larger disc.
   * @param {CanvasRenderingContext2D} pen
   * @param {Sheet} sheet
   * @param {number} object
   */
  paintThing(pen, { view, scale, x, y }, object) {
    const { chart } = this;
    const look = this.house.look(object);
    const color = this.ink.color(chart.category[object], look);
    pen.setTransform(scale, 0, 0, scale, x, y);
    pen.beginPath();
    const outline = chart.outlines.get(object);
    if (outline) {
      trace(pen, outline);
    } else {
      const reach = chart.radius * (look === TAKEN ? 1.1 : 2);
      pen.arc(chart.x[object], chart.y[object], reach, 0, 2 * Math.PI);
    }
    pen.lineJoin = 'round';
    pen.lineWidth = Math.max(1.4 / /** @type {View} */ (view).scale, chart.radius * 0.3);
    pen.strokeStyle = color;
    if (look === FREE || look === DIM) {
      pen.fillStyle = color;
      pen.fill();
    } else if (look === TAKEN) {
      pen.fillStyle = color;
      pen.globalAlpha = 0.55;
      pen.fill();
      pen.globalAlpha = 1;
      if (outline) {
        this.paintSoldDot(pen, object);
      }
    } else {
      pen.fillStyle = alpha(color, 0.18);
      pen.fill();
      pen.stroke();
    }
    const { number } = chart.describe(object);
    const size = chart.radius * 2.6;
    if (size * /** @type {View} */ (view).scale > 8 && number.length < 5) {
      pen.font = `600 ${size}px ${this.ink.theme.font}`;
      pen.textAlign = 'center';
      pen.textBaseline = 'middle';
      pen.fillStyle = look === FREE ? this.ink.numbers[chart.category[object]] : this.ink.theme.muted;
      pen.fillText(number, chart.x[object], chart.y[object], 2 * NAME_REACH * chart.radius);
    }
    pen.setTransform(1, 0, 0, 1, 0, 0);
  }

  /**
   * The small dot of what is sold, in a thing whose outline says nothing of that.
   * @param {CanvasRenderingContext2D} pen
   * @param {number} object
   */
  paintSoldDot(pen, object) {
    const { x, y, radius } = this.chart;
    pen.beginPath();
    pen.arc(x[object], y[object], radius * 0.8, 0, 2 * Math.PI);
    pen.fillStyle = this.ink.theme.muted;
    pen.fill();
  }
}

/** @param {Sheet} sheet */
function reachOfSeat({ radius, stamps }) {
  return stamps ? stamps.cell / 2 : radius;
}

/**
 * @param {number} radius
 * @param {Sheet} sheet
 */
function reachOfDot(radius, { scale }) {
  return Math.max(LEAST_CROWD_RADIUS, radius * scale) + 1;
}

/**
 * Half of the line around a table or booth, and a pixel that it only grazes.
 * @param {Chart} chart
 * @param {Sheet} sheet
 */
function reachOfEdge({ radius }, { scale, ratio }) {
  return Math.max(0.7 * ratio, radius * 0.15 * scale) + 1;
}

/**
 * What a table or booth takes of the drawing, with its name.
 * @param {Chart} chart
 * @param {number} object
 */
function boxOfThing(chart, object) {
  const reach = NAME_REACH * chart.radius;
  const box = {
    left: chart.x[object] - reach,
    top: chart.y[object] - reach,
    right: chart.x[object] + reach,
    bottom: chart.y[object] + reach,
  };
  const outline = chart.outlines.get(object) ?? [];
  for (let at = 0; at < outline.length; at += 2) {
    box.left = Math.min(box.left, outline[at]);
    box.top = Math.min(box.top, outline[at + 1]);
    box.right = Math.max(box.right, outline[at]);
    box.bottom = Math.max(box.bottom, outline[at + 1]);
  }
  return box;
}

/**
 * @param {Box} one
 * @param {Box} other
 */
function overlap(one, other) {
  return one.left < other.right && one.right > other.left && one.top < other.bottom && one.bottom > other.top;
}
