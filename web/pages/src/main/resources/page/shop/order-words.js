// @ts-check
import { textsOf } from './texts.js';

const text = textsOf('order');

/** What each state of an order means to its buyer: a title, and a sentence or two. @type {Record<string, () => [string, string]>} */
const STATES = {
  open: () => [text('notPaid'), text('notPaidMeans')],
  confirmed: () => [text('booked'), text('bookedMeans')],
  captured: () => [text('booked'), text('paidMeans')],
  failed: () => [text('declined'), text('nothingBooked')],
  expired: () => [text('expired'), text('expiredMeans')],
  cancelled: () => [text('cancelled'), text('cancelledMeans')],
  voided: () => [text('cancelled'), text('voidedMeans')],
  'refund-due': () => [text('refundDue'), text('refundDueMeans')],
  refunded: () => [text('refunded'), text('nothingBooked')],
};

/**
 * The words for a state.
 * @param {string} state
 * @param {import('./order-document.js').Order['paymentMethod']} method
 * @returns {[string, string]}
 */
export function stateWords(state, method = undefined) {
  const named = { method: method?.name ?? '' };
  if (method?.late) {
    return [text('paidLate'), text(state === 'refunded' ? 'paidLateRefunded' : 'paidLateRefunding', named)];
  }
  if (method && state === 'open') {
    return [text('awaitingMethod', named), text('awaitingMethodMeans')];
  }
  if (method && state === 'failed') {
    return [text('notCompleted'), text('notCompletedMeans')];
  }
  if (method && state === 'expired') {
    return [text('expired'), text('expiredDuringPayment', named)];
  }
  return STATES[state]();
}
