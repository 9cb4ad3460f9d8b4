// @ts-check
import { toInstant } from './office-time.js';

/** The dates of a run of shows. */

const DAY = 86_400_000;
const LONGEST_RUN = 1000;

/**
 * All dates from a first to a last day, on some weekdays, at some times of the day.
 * @param {{first: string, last: string, weekdays: number[], times: string[], zone: string}} run days as `2027-03-05`, weekdays from 0 for Sunday, times as `19:30`
 * @returns {string[]} instants, in their order
 */
export function datesOf({ first, last, weekdays, times, zone }) {
  const dates = [];
  const end = Date.parse(`${last}T00:00Z`);
  let day = Date.parse(`${first}T00:00Z`);
  for (let days = 0; days < LONGEST_RUN && day <= end; days++, day += DAY) {
    if (weekdays.includes(new Date(day).getUTCDay())) {
      const date = new Date(day).toISOString().slice(0, 10);
      dates.push(...times.map((time) => toInstant(`${date}T${time}`, zone)).filter((instant) => instant !== null));
    }
  }
  return dates.sort();
}

/**
 * Times of the day as somebody types them: `15:00, 19.30`, or `7:30 pm`.
 * @param {string} text
 * @returns {string[]} as `19:30`; those that are none are left out
 */
export function timesOf(text) {
  return [...text.matchAll(/(\d{1,2})(?:[:.h](\d{2}))?\s*(am|pm)?/gi)].flatMap(([, hour, minute = '00', half]) => {
    const hours = (Number(hour) % (half ? 12 : 24)) + (half?.toLowerCase() === 'pm' ? 12 : 0);
    return Number(hour) < 25 && Number(minute) < 60 ? [`${String(hours).padStart(2, '0')}:${minute}`] : [];
  });
}
