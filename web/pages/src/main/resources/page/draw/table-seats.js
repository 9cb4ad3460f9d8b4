// @ts-check

/** @typedef {import('./house-model.js').Thing} Thing */
/** @typedef {import('./house-model.js').Seat} Seat */
/** @typedef {import('./table-painter.js').Ink} Ink */
/** @typedef {import('./table-painter.js').Pen} Pen */

/** Radius in pixels from which seats have their names. */
export const NAME_RADIUS = 8;
/** Below this radius seats are little squares, which are quick to paint. */
const ROUND_RADIUS = 1.8;
const FULL_TURN = 2 * Math.PI;

/**
 * What painting a seat costs: a square is the unit. A browser only notes down what it is to paint, and does so later, so
 * that time cannot be measured here.
 * @param {number} radius in pixels
 */
export const costOfSeat = (radius) => (radius < ROUND_RADIUS ? 1 : radius < NAME_RADIUS ? 8 : 18);

/** Paints seats: from afar as dots, from near by with their names. */
export class SeatPainter {
  constructor() {
    /** @type {Map<string, string>} */
    this.colors = new Map();
    /** @type {Pick<Ink, 'text' | 'muted' | 'font'>} */
    this.ink = { text: '', muted: '', font: '' };
  }

  /** @param {Ink} ink @param {Map<string, string>} colors by the keys of the categories */
  dress(ink, colors) {
    this.ink = ink;
    this.colors = colors;
  }

  /**
   * @param {Pen} pen that has the thing's own coordinates
   * @param {Thing} thing
   * @param {Seat[]} seats
   * @param {number} radius
   * @param {number} scale
   */
  paint(pen, thing, seats, radius, scale) {
    const colorOf = (/** @type {Seat} */ seat) => this.colors.get(seat.category ?? thing.category ?? '') ?? this.ink.muted;
    const round = radius * scale >= ROUND_RADIUS;
    let last = '';
    for (const seat of seats) {
      const { x, y, wheelchair } = seat;
      const color = colorOf(seat);
      if (color !== last) {
        pen.fillStyle = color;
        last = color;
      }
      if (!round || wheelchair) {
        pen.fillRect(x - radius * 0.9, y - radius * 0.9, radius * 1.8, radius * 1.8);
      } else {
        pen.beginPath();
        pen.arc(x, y, radius, 0, FULL_TURN);
        pen.fill();
      }
    }
    if (round) {
      seats.forEach((seat) => this.paintSigns(pen, seat, radius));
    }
    if (radius * scale >= NAME_RADIUS) {
      this.paintNames(pen, seats, colorOf, radius, thing.turn ?? 0);
    }
  }

  /**
   * What is special about a seat: a companion's has a ring, one with a restricted view a line across.
   * @param {Pen} pen
   * @param {Seat} seat
   * @param {number} radius
   */
  paintSigns(pen, { x, y, companion, restrictedView }, radius) {
    if (companion || restrictedView) {
      pen.strokeStyle = this.ink.text;
      pen.lineWidth = radius * 0.16;
      pen.beginPath();
      if (companion) {
        pen.arc(x, y, radius * 0.88, 0, FULL_TURN);
      }
      if (restrictedView) {
        pen.moveTo(x - radius * 0.7, y + radius * 0.7);
        pen.lineTo(x + radius * 0.7, y - radius * 0.7);
      }
      pen.stroke();
    }
  }

  /**
   * Names are upright, however their block is turned.
   * @param {Pen} pen
   * @param {Seat[]} seats
   * @param {(seat: Seat) => string} colorOf
   * @param {number} radius
   * @param {number} turn
   */
  paintNames(pen, seats, colorOf, radius, turn) {
    pen.textAlign = 'center';
    pen.textBaseline = 'middle';
    pen.font = `600 ${radius * 0.86}px ${this.ink.font}`;
    const angle = (-turn * Math.PI) / 180;
    const [cos, sin] = [Math.cos(angle), Math.sin(angle)];
    pen.save();
    pen.rotate(angle);
    let last = '';
    for (const seat of seats) {
      const color = colorOf(seat);
      if (color !== last) {
        pen.fillStyle = isLight(color) ? '#10131c' : '#ffffff';
        last = color;
      }
      // Only long names need to be squeezed, which takes the browser longer.
      const { name, x, y } = seat;
      const [left, top] = [x * cos + y * sin, y * cos - x * sin + radius * 0.06];
      if (name.length > 2) {
        pen.fillText(name, left, top, 1.8 * radius);
      } else {
        pen.fillText(name, left, top);
      }
    }
    pen.restore();
  }

  /**
   * The name of each row, before its first seat.
   * @param {Pen} pen
   * @param {Thing} thing
   * @param {number} radius
   * @param {(seat: Seat) => boolean} [shows] which seats are in sight
   */
  paintRowNames(pen, { rows = [], turn = 0 }, radius, shows = () => true) {
    pen.fillStyle = this.ink.muted;
    pen.font = `600 ${radius}px ${this.ink.font}`;
    pen.textAlign = 'center';
    pen.textBaseline = 'middle';
    for (const { name, seats } of rows.filter((row) => row.seats.length > 0 && shows(row.seats[0]))) {
      const [first, second = { x: first.x + 1, y: first.y }] = seats;
      const length = Math.hypot(second.x - first.x, second.y - first.y) || 1;
      const away = (radius * 1.62) / length;
      pen.save();
      pen.translate(first.x - (second.x - first.x) * away, first.y - (second.y - first.y) * away);
      pen.rotate((-turn * Math.PI) / 180);
      pen.fillText(name, 0, 0, radius * 1.1);
      pen.restore();
    }
  }
}

/** @param {string} color */
function isLight(color) {
  const [red, green, blue] = [1, 3, 5].map((at) => Number.parseInt(color.slice(at, at + 2), 16));
  return 0.3 * red + 0.59 * green + 0.11 * blue > 150;
}
