// @ts-check
import { toInstant, toLocal } from './office-time.js';

/** The dates of a run of shows. */

const DAY = 86_400_000;
const LONGEST_RUN = 1000;

const TIME = /^(\d{1,2})(?:[:.h]?(\d\d)|h)?(?:([ap])m|uhr|h)?$/;

/**
 * All dates from a first to a last day, on some weekdays, at some times of the day.
 * @param {{first: string, last: string, weekdays: number[], times: string[]}} run days as `2027-03-05`, weekdays from 0 for Sunday, times as `19:30`
 * @returns {string[]} local times as `2027-03-05T19:30`, in their order
 */
export function datesOf({ first, last, weekdays, times }) {
  const dates = [];
  const end = Date.parse(`${last}T00:00Z`);
  let day = Date.parse(`${first}T00:00Z`);
  for (let days = 0; days < LONGEST_RUN && day <= end; days++, day += DAY) {
    if (weekdays.includes(new Date(day).getUTCDay())) {
      const date = new Date(day).toISOString().slice(0, 10);
      dates.push(...times.map((time) => `${date}T${time}`));
    }
  }
  return dates.sort();
}

/**
 * The instant of a local time; null if the clocks skip it when summer time begins.
 * @param {string} local
 * @param {string} zone
 */
export function exactInstant(local, zone) {
  const instant = toInstant(local, zone);
  return toLocal(instant, zone) === local ? instant : null;
}

/**
 * Moves a local time by as much as another has moved.
 * @param {string} local
 * @param {string} from
 * @param {string} to
 */
export function shiftLocal(local, from, to) {
  const moved = new Date(Date.parse(`${local}Z`) + Date.parse(`${to}Z`) - Date.parse(`${from}Z`));
  return Number.isNaN(moved.getTime()) ? local : moved.toISOString().slice(0, 16);
}

/**
 * Reads times of the day as somebody types them: `15:00, 19.30`, `1930` or `7:30 p.m.`.
 * @param {string} typed
 * @returns {{times: string[], unclear: string[]}} the times as `19:30`, and the words that have no single meaning
 */
export function timesOf(typed) {
  const words = typed.toLowerCase().replace(/\s*([ap])\.?\s?m\b\.?/g, '$1m').replace(/\s+(uhr|h)\b/g, '$1').split(/[\s,;&+/]+/).filter(Boolean);
  const hasHalves = words.some((word) => /[ap]m$/.test(word));
  const times = words.map((word) => timeOf(word, hasHalves));
  return { times: [...new Set(times.filter(Boolean))], unclear: words.filter((_, at) => !times[at]) };
}

/**
 * @param {string} word
 * @param {boolean} hasHalves whether the others use am and pm, so that 11:00 may be either
 * @returns {string} empty if it is unclear
 */
function timeOf(word, hasHalves) {
  const [, digits = '', minute = '00', half] = TIME.exec(word) ?? [];
  const hour = Number(digits);
  const isClear = half ? hour >= 1 && hour <= 12 : digits.length === 2 && hour < 24 && (!hasHalves || hour > 12 || hour < 10);
  if (!isClear || Number(minute) > 59) {
    return '';
  }
  return `${String(half ? (hour % 12) + (half === 'p' ? 12 : 0) : hour).padStart(2, '0')}:${minute}`;
}
