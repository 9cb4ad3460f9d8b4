// @ts-check
import { Refusal } from './shop-desk.js';

/**
 * The payments that come before an order's own, as the API tells them.
 * @typedef {{ahead: number, waitSeconds: number, inTime: boolean}} PaymentLine
 * @typedef {{state: string, paymentLine?: PaymentLine}} Waiting
 */

const MOST_PAUSE_SECONDS = 10;

/**
 * When to ask again how an order stands: seldom at the end of the line, often near its head.
 * @param {Waiting} order
 */
export function askAgainMillis({ paymentLine }) {
  return 1000 * Math.max(1, Math.min(MOST_PAUSE_SECONDS, (paymentLine?.waitSeconds ?? 0) / 3));
}

/**
 * Refuses to pay what would end before its turn: no card is asked for then.
 * @param {Waiting} order
 */
export function requireTime({ paymentLine }) {
  if (paymentLine && !paymentLine.inTime) {
    throw new Refusal(409, { code: 'PAYMENT_LINE_TOO_LONG' });
  }
}
