// @ts-check
import { timeAt } from './formats.js';
import { Chart } from './map-chart.js';
import { placeName } from './map-words.js';

/** @typedef {{key: string, name: string, startsAt?: string, endsAt?: string, timeZone?: string, calledOff?: boolean, saleState?: string}} Evening */

const UPCOMING_FRESH_MILLIS = 5000;
const NAME_FRESH_MILLIS = 60_000;

/**
 * When an evening is: "Fri, Feb 5, 2027, 7:30 PM"; empty where nobody has said it.
 * @param {{startsAt?: string, endsAt?: string, timeZone?: string}} evening
 */
export function dateOf({ startsAt, endsAt, timeZone }) {
  return startsAt ? timeAt(startsAt, timeZone || 'UTC', { weekday: 'short', day: 'numeric', month: 'short', year: 'numeric', hour: 'numeric', minute: '2-digit' }, endsAt) : '';
}

/**
 * An evening is its name and its date.
 * @param {{name: string, startsAt?: string, endsAt?: string, timeZone?: string}} evening
 */
export function eveningName(evening) {
  return [evening.name, dateOf(evening)].filter(Boolean).join(' · ');
}

/**
 * What is to come first, then what has no date, then what is over, the latest first.
 * @template {{startsAt?: string, endsAt?: string, key: string}} E
 * @param {E[]} evenings
 */
export function byDate(evenings) {
  const rank = (/** @type {E} */ evening) => (isOver(evening) ? 2 : evening.startsAt ? 0 : 1);
  const time = (/** @type {E} */ evening) => (evening.startsAt ? Date.parse(evening.startsAt) : 0) * (isOver(evening) ? -1 : 1);
  return [...evenings].sort((one, other) => rank(one) - rank(other) || time(one) - time(other) || one.key.localeCompare(other.key));
}

/**
 * The counter and the door work on after a show has begun.
 * @param {{startsAt?: string, endsAt?: string}} evening
 */
function isOver({ startsAt, endsAt }) {
  const isRunning = endsAt !== undefined && Date.parse(endsAt) > Date.now();
  return startsAt !== undefined && !isRunning && Date.parse(startsAt) < Date.now() - 12 * 3_600_000;
}

/** What people call the evenings and seats that the API knows by keys and labels. */
export class OfficeNames {
  /** @param {{get(path: string): Promise<any>, pages(path: string, count: number): Promise<{items: any[], more: boolean}>}} desk */
  constructor(desk) {
    this.desk = desk;
    /** @type {Map<string, Evening>} */
    this.evenings = new Map();
    /** When each event was last asked for, also one that does not exist. @type {Map<string, number>} */
    this.askedAt = new Map();
    /** The events that are not over, by date. @type {Evening[]} */
    this.upcoming = [];
    this.upcomingAt = 0;
    /** The hall that was asked for last: a large one takes much memory. @type {{event: string, coming: Promise<unknown>, chart?: Chart} | null} */
    this.hall = null;
  }

  /**
   * Reads the first pages of a list of events.
   * @param {string} path
   * @param {number} [pages]
   * @returns {Promise<{items: Evening[], more: boolean}>}
   */
  async list(path, pages = 1) {
    const list = await this.desk.pages(path, pages);
    list.items.forEach((evening) => this.take(evening));
    return list;
  }

  /**
   * Falls back to the other cells' events while a cell is unreachable.
   * @param {'upcoming' | 'past'} period
   * @param {Record<string, string>} filter
   * @param {number} pages
   */
  listReachable(period, filter, pages) {
    const query = new URLSearchParams(filter);
    return this.list(`/v1/${period}-events?${query}`, pages).catch((error) => {
      if (error.code !== 'CELL_UNAVAILABLE') {
        throw error;
      }
      return this.list(`/v1/reachable-events?${query}&past=${period === 'past'}`, pages);
    });
  }

  /** Updates `upcoming`, if the node answers. */
  async learnUpcoming() {
    if (Date.now() - this.upcomingAt > UPCOMING_FRESH_MILLIS) {
      await this.listReachable('upcoming', { limit: '500' }, Infinity).then(({ items }) => {
        this.upcoming = items;
        this.upcomingAt = Date.now();
      }, () => null);
    }
  }

  /**
   * Knows these events afterwards, unless they were deleted or the node does not answer.
   * @param {string[]} keys
   */
  async learn(keys) {
    const stale = [...new Set(keys)].filter((key) => key && Date.now() - (this.askedAt.get(key) ?? 0) > NAME_FRESH_MILLIS);
    await Promise.all(stale.map((key) => this.desk.get(`/v1/events/${encodeURIComponent(key)}`).then((evening) => this.take(evening), (error) => {
      if (error.status === 404) {
        this.evenings.delete(key);
        this.askedAt.set(key, Date.now());
      }
    })));
  }

  /**
   * The same for the events of some orders.
   * @param {{event: string, lines?: {event: string}[]}[]} orders
   */
  learnOf(orders) {
    return this.learn(orders.flatMap(({ event, lines = [] }) => [event, ...lines.map((line) => line.event)]));
  }

  /** @param {Evening} evening */
  take(evening) {
    this.evenings.set(evening.key, evening);
    this.askedAt.set(evening.key, Date.now());
  }

  /**
   * @param {string} key
   * @param {string} name for one that was deleted
   */
  evening(key, name = '') {
    const known = this.evenings.get(key);
    return known ? eveningName(known) : name || key;
  }

  /**
   * Knows the seats of an event afterwards, and answers its hall, if the node tells it.
   * @param {string} event
   */
  learnSeats(event) {
    if (this.hall?.event !== event) {
      /** @type {NonNullable<OfficeNames['hall']>} */
      const hall = { event, coming: this.desk.get(`/v1/events/${encodeURIComponent(event)}/chart`).then((json) => (hall.chart = new Chart(json)), () => null) };
      this.hall = hall;
    }
    return this.hall.coming;
  }

  /**
   * Takes a hall that a map has read anyway.
   * @param {string} event
   * @param {Chart} chart
   */
  takeSeats(event, chart) {
    this.hall = { event, chart, coming: Promise.resolve(chart) };
  }

  /**
   * A seat of the hall that was learned last.
   * @param {string} label
   */
  seat(label) {
    const chart = this.hall?.chart;
    const object = chart?.indexOf(label) ?? -1;
    return chart && object >= 0 ? placeName(chart.describe(object)) : label;
  }

  /** A category of that hall. @param {string} key */
  category(key) {
    return this.hall?.chart?.categories.find((category) => category.key === key)?.label ?? key;
  }

  /**
   * What a refusal names: an evening, a seat, or something else.
   * @param {string} name
   */
  of(name) {
    return this.evenings.has(name) ? this.evening(name) : this.seat(name);
  }
}
