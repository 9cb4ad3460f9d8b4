// @ts-check
import { timeAt } from './formats.js';
import { textsOf } from './texts.js';

const text = textsOf('shop');

/**
 * When and where an event is, and its minimum age, in one line.
 * @param {import('./show-details.js').Show} show
 * @param {string} house stands in for the venue
 */
export function summaryOf({ startsAt, endsAt, timeZone, place, ageLimit }, house = '') {
  const when = startsAt ? timeAt(startsAt, timeZone || 'UTC', { weekday: 'short', day: 'numeric', month: 'long', year: 'numeric', hour: 'numeric', minute: '2-digit' }, endsAt) : '';
  const where = place ? [place.name, place.town].filter(Boolean).join(', ') : house;
  return [when, where, ageLimit ? text('showFromAge', { count: ageLimit }) : ''].filter(Boolean).join(' · ');
}
