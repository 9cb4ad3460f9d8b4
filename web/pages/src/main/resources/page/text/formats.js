// @ts-check
import { language } from './language.js';

/** Numbers, money, lists and times as people write them in the page's language. */

/** @type {Map<string, any>} */
const made = new Map();

/**
 * A format is made once: that takes long.
 * @template T
 * @param {string} name
 * @param {() => T} make
 * @returns {T}
 */
function format(name, make) {
  const key = `${language} ${name}`;
  if (!made.has(key)) {
    made.set(key, make());
  }
  return made.get(key);
}

/** Dates and lists in English are written as in Europe. */
const written = () => (language === 'en' ? 'en-GB' : language);

/** @param {number} value */
export function number(value) {
  return format('number', () => new Intl.NumberFormat(language)).format(value);
}

/**
 * A number with this many digits behind the point.
 * @param {number} value
 * @param {number} digits
 */
export function decimal(value, digits) {
  return format(`decimal ${digits}`, () => new Intl.NumberFormat(language, { minimumFractionDigits: digits, maximumFractionDigits: digits })).format(value);
}

/**
 * The name of a number's plural form.
 * @param {number} count
 */
export function pluralOf(count) {
  return format('plural', () => new Intl.PluralRules(language)).select(count);
}

/**
 * Several names as a sentence has them.
 * @param {string[]} names
 */
export function listed(names) {
  return format('list', () => new Intl.ListFormat(written(), { type: 'conjunction' })).format(names);
}

/**
 * An amount of money.
 * @param {number} amount in minor units, such as cents
 * @param {string} currency
 * @param {number} digits how many of them are behind the point
 * @param {number} shown how many of those are written
 */
export function amountOf(amount, currency, digits, shown = digits) {
  const style = { style: /** @type {const} */ ('currency'), currency, minimumFractionDigits: shown, maximumFractionDigits: shown };
  return format(`${currency} ${shown}`, () => new Intl.NumberFormat(language, style)).format(amount / 10 ** digits);
}

/** An event that lasts longer than this is shown with its last day. */
export const LONGEST_NIGHT_MILLIS = 43_200_000;

/**
 * A time as a venue's clock shows it.
 * @param {string | number} at
 * @param {string | undefined} timeZone
 * @param {Intl.DateTimeFormatOptions} parts
 * @param {string} [until] an event's end, which is shown too if the event lasts longer than a night
 */
export function timeAt(at, timeZone, parts, until = '') {
  const [from, to] = [new Date(at), new Date(until)];
  const options = { ...parts, timeZone };
  return +to - +from > LONGEST_NIGHT_MILLIS ? new Intl.DateTimeFormat(written(), options).formatRange(from, to) : from.toLocaleString(written(), options);
}

/**
 * A duration in its unit: "5 min", "3 hours".
 * @param {number} count
 * @param {'minute' | 'hour'} unit
 */
export function lasting(count, unit) {
  const unitDisplay = unit === 'minute' ? 'short' : 'long';
  return format(unit, () => new Intl.NumberFormat(language, { style: 'unit', unit, unitDisplay })).format(count);
}

/** What people write between the whole part of a number and its fraction: a point or a comma. */
export const decimalSign = () => decimal(0, 1).slice(1, 2);
