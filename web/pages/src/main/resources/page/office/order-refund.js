// @ts-check
import { eventPath } from './office-desk.js';
import { pricesOf } from './order-state.js';
import { manualRefundText, readRefundStatus } from './refund-status.js';
import { textsOf } from './texts.js';

/** Changes of an order that the node follows with a refund, so that closing the tab cannot separate the two. */

const text = textsOf('orders');

/** Longer than the node waits for a payment provider. */
const REFUND_MILLIS = 60_000;

/** @typedef {import('./order-state.js').Order} Order */

/**
 * Returns the changed order, and the reason if a refund is still due. One that is `underWay` needs nothing from staff.
 * @param {import('./office-desk.js').OfficeDesk} desk
 * @param {{event: string, order: string, refunded?: number}} before
 * @param {{step: string, body: object, refunds: boolean, key?: string}} request
 * @returns {Promise<{order: Order, reason: string, underWay?: boolean}>}
 */
export async function changeOrder(desk, before, { step, body, refunds, key }) {
  const path = eventPath(before.event, 'orders', before.order);
  const order = await desk.ask('POST', `${path}/${step}`, body, key, { patienceMillis: REFUND_MILLIS });
  if (!refunds || order.refundDue === 0) {
    const status = order.refundDue > 0 ? await readRefundStatus(desk, order) : null;
    return { order, reason: status && !status.automatic ? manualRefundText(order, status) : '' };
  }
  try {
    // Only this route says why a refund fails. It never refunds twice.
    const after = await desk.post(`${path}/refund`, {});
    return { order: after, reason: after.refundDue > 0 ? restText(after, after.refundDue) : '' };
  } catch (/** @type {any} */ error) {
    if (error.status === undefined) {
      throw error;
    }
    if (error.code === 'REFUND_UNDER_WAY') {
      const { refundDue, underWay } = await readRefundStatus(desk, order);
      const rest = underWay ? refundDue - underWay : 0;
      return { order, reason: `${text('refundUnderWay')}. ${rest > 0 ? restText(order, rest) : ''}`.trim(), underWay: rest === 0 };
    }
    if (error.code === 'PAYMENT_ELSEWHERE' && order.refunded > (before.refunded ?? 0)) {
      // The provider has refunded its part of an order that was paid in several ways.
      return { order, reason: restText(order, order.refundDue) };
    }
    if (error.code === 'PROVIDER_SILENT') {
      return { order, reason: text('refundRetried') };
    }
    return error.code === 'REFUND_NOT_DUE' ? { order: await desk.get(path), reason: '' } : { order, reason: error.message };
  }
}

/**
 * @param {Order} order
 * @param {number} rest what the provider does not refund
 */
export function restText(order, rest) {
  return text('refundRest', { amount: pricesOf(order)(rest) });
}

/**
 * @param {{refunded?: number}} before
 * @param {Order} after
 */
export function correctionMessage(before, after) {
  const { order, refundDue, corrected } = after;
  const price = pricesOf(after);
  const refunded = after.refunded - (before.refunded ?? 0);
  if (refundDue > 0) {
    return text('changedDue', { order, amount: price(refundDue) });
  }
  if (corrected?.owed) {
    return text('changedOwed', { order, amount: price(corrected.owed) });
  }
  return refunded > 0 ? text('changedRefunded', { order, amount: price(refunded) }) : text('changed', { order });
}

/**
 * Cancels an order, says what became of its money, and returns it.
 * @param {import('./office-part.js').OfficePart} part
 * @param {{event: string, order: string, refunded?: number}} before
 * @param {boolean} refunds
 */
export async function cancelOrder(part, before, refunds) {
  const { order, reason, underWay } = await changeOrder(part.desk, before, { step: refunds ? 'cancellation-with-refund' : 'cancellation', body: {}, refunds });
  const message = underWay ? text('cancelledRefunded', { order: order.order }) : `${cancellationMessage(order)} ${reason}`.trim();
  part.say(message, order.refundDue > 0 && !underWay ? 'warn' : 'good');
  part.tell('attention-changed', null);
  return order;
}

/** @param {Order} cancelled */
function cancellationMessage({ order, state }) {
  return state === 'refund-due' ? text('cancelledDue', { order }) : state === 'refunded' ? text('cancelledRefunded', { order }) : text('cancelled', { order });
}
