// @ts-check
import { timeAt } from './formats.js';
import { Chart } from './map-chart.js';
import { placeName } from './map-words.js';

/** @typedef {{key: string, name: string, startsAt?: string, timeZone?: string, calledOff?: boolean, saleState?: string}} Evening */

const MOST_EVENTS = 2000;
const FRESH_MILLIS = 5000;

/**
 * When an evening is: "Fri, Feb 5, 2027, 7:30 PM"; empty where nobody has said it.
 * @param {{startsAt?: string, timeZone?: string}} evening
 */
export function dateOf({ startsAt, timeZone }) {
  return startsAt ? timeAt(startsAt, timeZone || 'UTC', { weekday: 'short', day: 'numeric', month: 'short', year: 'numeric', hour: 'numeric', minute: '2-digit' }) : '';
}

/**
 * An evening is its name and its date.
 * @param {{name: string, startsAt?: string, timeZone?: string}} evening
 */
export function eveningName(evening) {
  return [evening.name, dateOf(evening)].filter(Boolean).join(' · ');
}

/**
 * What is to come first, then what has no date, then what is over, the latest first.
 * @template {{startsAt?: string, key: string}} E
 * @param {E[]} evenings
 */
export function byDate(evenings) {
  const rank = (/** @type {E} */ evening) => (isOver(evening) ? 2 : evening.startsAt ? 0 : 1);
  const time = (/** @type {E} */ evening) => (evening.startsAt ? Date.parse(evening.startsAt) : 0) * (isOver(evening) ? -1 : 1);
  return [...evenings].sort((one, other) => rank(one) - rank(other) || time(one) - time(other) || one.key.localeCompare(other.key));
}

/**
 * The counter and the door work on after a show has begun.
 * @param {{startsAt?: string}} evening
 */
export function isOver({ startsAt }) {
  return startsAt !== undefined && Date.parse(startsAt) < Date.now() - 12 * 3_600_000;
}

/** What people call the evenings and seats that the API knows by keys and labels. */
export class OfficeNames {
  /** @param {{get(path: string): Promise<any>, all(path: string, most: number): Promise<any[]>}} desk */
  constructor(desk) {
    this.desk = desk;
    /** @type {Map<string, Evening>} */
    this.evenings = new Map();
    this.readAt = 0;
    /** The hall that was asked for last: a large one takes much memory. @type {{event: string, coming: Promise<unknown>, chart?: Chart} | null} */
    this.hall = null;
  }

  /** Reads all evenings, and answers them by their dates. */
  async read() {
    const evenings = byDate(/** @type {Evening[]} */ (await this.desk.all('/v1/events?limit=500', MOST_EVENTS)));
    this.evenings = new Map(evenings.map((evening) => [evening.key, evening]));
    this.readAt = Date.now();
    return evenings;
  }

  /** Knows the evenings afterwards, if the node tells them. */
  async learn() {
    if (Date.now() - this.readAt > FRESH_MILLIS) {
      await this.read().catch(() => null);
    }
  }

  /** @param {Evening} evening */
  take(evening) {
    this.evenings.set(evening.key, evening);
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
