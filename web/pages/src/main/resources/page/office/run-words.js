// @ts-check
import { LONGEST_NIGHT_MILLIS, timeAt } from './formats.js';
import { money, saleWords, stateOf } from './office-words.js';
import { textsOf } from './texts.js';

/**
 * @typedef {{currency: string, currencyDigits: number}} Currency
 * @typedef {{seats: number, booked?: number, paid?: (Currency & {amount: number})[]}} Sales
 * @typedef {Sales & {key: string, name: string, startsAt?: string, endsAt?: string, timeZone: string, saleState: string, saleStopped: boolean, fenced: boolean, locked?: string,
 *   booked: number, held: number, onSale: number, priceRange?: Currency & {min: number, max: number}, differences?: string[]}} RunDate
 * @typedef {Sales & {key: string, event: string, name: string, picture?: string, dates: RunDate[]}} Run
 */

const text = textsOf('office');

/** The settings of an event's details, as the API names them, with the ids of their fields in the form. */
export const DETAIL_FIELDS = {
  name: ['name'],
  subtitle: ['subtitle'],
  description: ['text'],
  poster: ['poster'],
  venue: ['venue', 'street', 'postal-code', 'town', 'country'],
  times: ['doors', 'ends', 'sale-ends'],
  organiser: ['organiser', 'website'],
  'age-limit': ['age'],
  access: ['access'],
  listing: ['listed'],
};

export const DETAILS = Object.keys(DETAIL_FIELDS);

/** A run shows the first of these states that any of its dates has. */
const RUN_STATES = ['fenced', 'stopped', 'on-sale', 'paused', 'scheduled', 'sold-out', 'draft', 'closed', 'past', 'called-off'];

/** @param {RunDate} date */
function stateKeyOf(date) {
  if (date.fenced) {
    return 'fenced';
  }
  if (date.locked) {
    return date.locked === 'past' ? 'past' : 'called-off';
  }
  return stateOf({ state: date.saleState, stopped: date.saleStopped }, date);
}

/** @param {RunDate[]} dates */
export function runState(dates) {
  const states = dates.map(stateKeyOf);
  const state = RUN_STATES.find((each) => states.includes(each)) ?? states[0];
  if (state === 'past') {
    return { ...saleWords('closed'), word: text('run.locked.past') };
  }
  return state === 'fenced' ? { ...saleWords('stopped'), sign: '!' } : saleWords(state);
}

/** @param {RunDate} date */
export function dateState(date) {
  return runState([date]);
}

/**
 * The first and the last day, such as "5 Mar – 14 Mar 2027".
 * @param {RunDate[]} dates earliest first
 */
export function dateRangeOf(dates) {
  const dated = dates.filter(({ startsAt }) => startsAt);
  const first = dated.slice(0, 1).map(({ startsAt = '', timeZone }) => ({ at: startsAt, timeZone }));
  const last = dated.map(({ startsAt = '', endsAt = '', timeZone }) =>
    ({ at: Date.parse(endsAt) - Date.parse(startsAt) > LONGEST_NIGHT_MILLIS ? endsAt : startsAt, timeZone }))
    .sort((one, other) => Date.parse(one.at) - Date.parse(other.at)).slice(-1);
  const ends = (/** @type {Intl.DateTimeFormatOptions} */ parts) => [...new Set([...first, ...last].map(({ at, timeZone }) => timeAt(at, timeZone, parts)))];
  const days = ends({ day: 'numeric', month: 'short', year: 'numeric' });
  const withinYear = days.length > 1 && ends({ year: 'numeric' }).length === 1;
  return (withinYear ? [ends({ day: 'numeric', month: 'short' })[0], days[1]] : days).join(' – ');
}

/** @param {RunDate} date */
function priceRangeOf({ priceRange: range }) {
  return range ? [...new Set([range.min, range.max])].map((amount) => money(amount, range.currency, range.currencyDigits)).join(' – ') : text('costsNothing');
}

/**
 * A date's own settings, such as "Prices (£12.00), Poster"; empty if it has none.
 * @param {RunDate} date
 * @param {string[]} [among] all settings by default
 */
export function differencesOf(date, among) {
  return (date.differences ?? []).filter((setting) => among?.includes(setting) ?? true)
    .map((setting) => text(`run.setting.${setting}`) + (setting === 'prices' ? ` (${priceRangeOf(date)})` : '')).join(', ');
}
