// @ts-check

/**
 * A waiting room's figures, as the node tells them.
 * @typedef {{people: number, called: number, came: number, guests: number, choosing: number, free: number}} RoomFigures
 */

const KEPT_MILLIS = 600_000;
const MINUTE = 60_000;

/** So much time tells something. */
const ENOUGH_MILLIS = 5000;

/** @type {Map<string, RoomHistory>} */
const HISTORIES = new Map();

/** How a waiting room stood whenever somebody looked here: the node keeps no past of it. */
export class RoomHistory {
  constructor() {
    /** @type {{millis: number, figures: RoomFigures}[]} */
    this.looks = [];
  }

  /**
   * The history of an event's room, which lasts as long as the page.
   * @param {string} event
   */
  static of(event) {
    const history = HISTORIES.get(event) ?? new RoomHistory();
    HISTORIES.set(event, history);
    return history;
  }

  /**
   * @param {RoomFigures} figures
   * @param {number} millis when they were true
   */
  add(figures, millis) {
    const last = this.looks.at(-1);
    if (last && last.figures.people > figures.people) {
      // The event was deleted, and another one has its key.
      this.looks = [];
    }
    this.looks = [...this.looks.filter((look) => look.millis > millis - KEPT_MILLIS), { millis, figures }];
  }

  /**
   * How many more there are than a minute ago, or, while that is not known, than at the first look; null before the second.
   * @param {'people' | 'called' | 'came' | 'free'} name
   */
  lately(name) {
    const last = this.looks.at(-1);
    const first = last && this.looks.find((look) => look.millis >= last.millis - MINUTE);
    if (!last || !first || last.millis - first.millis < ENOUGH_MILLIS) {
      return null;
    }
    return { more: last.figures[name] - first.figures[name], millis: last.millis - first.millis };
  }

  /**
   * How long it takes until the last in line is called, and until nothing is free, if it goes on as lately; null for what does not move.
   * @param {RoomFigures} figures
   */
  forecast({ people, called, free }) {
    const until = (/** @type {number} */ left, /** @type {ReturnType<RoomHistory['lately']>} */ known, /** @type {number} */ sign) =>
      (known && sign * known.more > 0 && left > 0 ? (left * known.millis) / (sign * known.more) : null);
    return { lastMillis: until(people - called, this.lately('called'), 1), soldOutMillis: until(free, this.lately('free'), -1) };
  }

  /** When somebody looked, in seconds. Before that comes a time of which nothing is known, so that a minute is shown at least. */
  times() {
    const last = this.looks.at(-1)?.millis ?? 0;
    const first = Math.min(this.looks[0]?.millis ?? 0, last - MINUTE);
    return [first - 1, ...this.looks.map(({ millis }) => millis)].map((millis) => millis / 1000);
  }

  /**
   * How many more there were a second, for each of these times; null where nothing is known.
   * @param {'people' | 'called' | 'came'} name
   */
  perSecond(name) {
    const rates = this.looks.slice(1).map(({ millis, figures }, at) => {
      const before = this.looks[at];
      return Math.round(((figures[name] - before.figures[name]) * 10_000) / Math.max(1, millis - before.millis)) / 10;
    });
    return [null, null, ...rates].slice(0, this.looks.length + 1);
  }
}
