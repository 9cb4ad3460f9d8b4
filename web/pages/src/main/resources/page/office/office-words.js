import * as formats from './formats.js';
import { textsOf } from './texts.js';
export { money } from './price-list.js';

/** How the box office words states, numbers, times and money. */

const text = textsOf('office');
const ofOrders = textsOf('orders');

/** The sign of each state, and how it looks. */
const SALE = {
  draft: ['○', 'quiet'],
  scheduled: ['◷', 'quiet'],
  'on-sale': ['●', 'good'],
  'sold-out': ['✓', 'good'],
  paused: ['❚❚', 'warn'],
  stopped: ['✕', 'warn'],
  closed: ['■', 'quiet'],
  'called-off': ['✕', 'quiet'],
};

const ORDER = {
  open: ['○', 'quiet'],
  confirmed: ['◐', 'good'],
  captured: ['✓', 'good'],
  failed: ['×', 'quiet'],
  expired: ['×', 'quiet'],
  cancelled: ['×', 'quiet'],
  voided: ['×', 'quiet'],
  'refund-due': ['!', 'warn'],
  refunded: ['↩', 'quiet'],
};

/** Where a sale stands, as people say it: stopped, whatever buyers meet. */
export function stateOf(sale, figures) {
  const soldOut = sale.state === 'on-sale' && figures?.onSale === 0 && figures.held === 0 && figures.booked > 0;
  return sale.stopped ? 'stopped' : soldOut ? 'sold-out' : sale.state;
}

export function saleWords(state) {
  const [sign, tone] = SALE[state] ?? ['·', 'quiet'];
  return state in SALE ? { word: text(`sale.${state}`), sign, tone, says: text(`means.${state}`) } : { word: state, sign, tone, says: '' };
}

/** An order that costs nothing stays confirmed: no payment will follow. */
export function orderWords(state, total = 1) {
  if (state === 'confirmed' && total === 0) {
    return { ...orderWords('captured'), word: ofOrders('state.free') };
  }
  const [sign, tone] = ORDER[state] ?? ['·', 'quiet'];
  return { word: state in ORDER ? ofOrders(`state.${state}`) : state, sign, tone };
}

export const ORDER_STATES = Object.keys(ORDER);

export function number(value) {
  return formats.number(value ?? 0);
}

/**
 * A text such as "65.50" or "65,50" as minor units; NaN when it is none. In English "8,000" may be eight or eight thousand,
 * and so may "8.000" where people write a comma before the cents: it is none.
 */
export function minorUnits(text, digits) {
  const [point, other] = formats.decimalSign() === ',' ? [',', '.'] : ['.', ','];
  const typed = text.trim();
  const unclear = !typed.includes(point) && new RegExp(`\\${other}\\d{3}$`).test(typed);
  const clean = unclear ? '' : typed.replace(',', '.');
  const form = digits > 0 ? new RegExp(`^\\d{1,12}(\\.\\d{0,${digits}})?$`) : /^\d{1,12}$/;
  return form.test(clean) ? Math.round(Number(clean) * 10 ** digits) : NaN;
}

/** Minor units as people type them in the page's language. */
export function majorText(amount, digits) {
  return (amount / 10 ** digits).toFixed(digits).replace('.', formats.decimalSign());
}

/** The same amount typed in a currency of other digits: "65.00" is "65" in yen. What is none there stays as it is. */
export function retyped(text, digits, newDigits) {
  const amount = (minorUnits(text, digits) * 10 ** newDigits) / 10 ** digits;
  return Number.isInteger(amount) ? majorText(amount, newDigits) : text;
}

/** A time as the organiser reads it, to the second. */
export function when(iso, zone) {
  return iso ? formats.timeAt(iso, zone || undefined, { dateStyle: 'medium', timeStyle: 'medium' }) : '';
}

/** A duration in the two largest units that it has. */
export function lasting(millis) {
  const seconds = Math.max(0, Math.round(millis / 1000));
  const parts = [
    [Math.floor(seconds / 86400), (count) => text('days', { count })],
    [Math.floor((seconds % 86400) / 3600), (count) => `${count} h`],
    [Math.floor((seconds % 3600) / 60), (count) => `${count} min`],
    [seconds % 60, (count) => `${count} s`],
  ].filter(([count]) => count > 0);
  return parts.length === 0 ? '0 s' : parts.slice(0, 2).map(([count, worded]) => worded(count)).join(' ');
}
