// @ts-check
import { eventPath } from './office-desk.js';
import { depositOf } from './order-document.js';
import { textsOf } from './texts.js';

/** Who must make an order's refund. The node decides that, and only the provider knows of pending refunds. */

const text = textsOf('orders');

/** Each read is a call to the provider. */
const POLL_MILLIS = 60_000;

/**
 * @typedef {{automatic: boolean, obstacle?: string, refundDue: number, underWay?: number, payments?: {left: number, automatic: boolean}[]}} RefundStatus
 * @typedef {{automatic: number, manual: number}} RefundSplit what the provider refunds, and what staff repay themselves
 * @typedef {{event: string, order: string, state: string, refundDue: number, refunded?: number, failedRefunds?: string[], paymentMethod?: {name: string}}} Order
 */

/**
 * Without a response, staff can still try the provider, which never refunds twice.
 * @param {import('./office-desk.js').OfficeDesk} desk
 * @param {Order} order
 * @returns {Promise<RefundStatus>}
 */
export function readRefundStatus(desk, { event, order, refundDue, failedRefunds }) {
  return desk.get(eventPath(event, 'orders', order, 'refund'))
    .catch((/** @type {any} */ error) => (error.status === undefined ? Promise.reject(error) : { automatic: !failedRefunds, refundDue }));
}

/**
 * Changes whenever an order's refund status must be read again.
 * @param {Order} order
 */
export function refundKey({ event, order, state, refundDue, refunded, failedRefunds }) {
  return JSON.stringify([event, order, state, refundDue, refunded, failedRefunds]);
}

/**
 * Tells staff to refund the buyer themselves.
 * @param {Order} order
 * @param {RefundStatus | null} status
 */
export function manualRefundText({ paymentMethod }, status) {
  return paymentMethod && status?.obstacle === 'REFUND_PERIOD_ENDED' ? text('refundPeriodEnded', { method: paymentMethod.name }) : text('refundYourself');
}

/**
 * Divides a refund among the order's payments in their order, as the node will.
 * @param {{failedRefunds?: string[]}} order
 * @param {RefundStatus | null} status
 * @param {number} amount including what is due already, but not what is under way
 * @returns {RefundSplit}
 */
export function splitRefund({ failedRefunds }, status, amount) {
  const total = Math.max(0, amount);
  if (!status?.payments || failedRefunds) {
    return status?.automatic ? { automatic: total, manual: 0 } : { automatic: 0, manual: total };
  }
  // A pending refund has not left its payment yet.
  const underWay = status.underWay ?? 0;
  let rest = total + underWay;
  let byProvider = -underWay;
  for (const { left, automatic } of status.payments) {
    const share = Math.min(rest, left);
    byProvider += automatic ? share : 0;
    rest -= share;
  }
  const automatic = Math.max(0, byProvider);
  return { automatic, manual: total - automatic };
}

/**
 * Says who refunds what; empty unless the provider and staff each have a part.
 * @param {RefundSplit} split
 * @param {(amount: number) => string} price
 */
export function splitRefundText({ automatic, manual }, price) {
  return automatic > 0 && manual > 0 ? `${text('refundOnlinePart', { amount: price(automatic) })} ${text('refundRest', { amount: price(manual) })}` : '';
}

/**
 * What cancelling an order leaves to refund, without what is under way.
 * @param {{state: string, total: number, refundDue: number, awaited?: {amount?: number}, corrected?: {owed?: number, kept?: number}}} order
 * @param {RefundStatus | null} status
 */
export function cancellationRefund(order, status) {
  const { state, total, refundDue, corrected } = order;
  return state === 'captured' ? total + refundDue - (status?.underWay ?? 0) - (corrected?.owed ?? 0) - (corrected?.kept ?? 0) : depositOf(order);
}

/** A Lit controller with the refund status of its host's order. */
export class RefundWatch {
  /**
   * @param {import('./office-part.js').OfficePart} host
   * @param {() => Order | null} order
   * @param {() => unknown} [outdated] called when the order has changed, as by a completed refund
   */
  constructor(host, order, outdated) {
    this.host = host;
    this.order = order;
    this.outdated = outdated;
    this.key = '';
    this.timer = 0;
    /** Null until it is known. @type {RefundStatus | null} */
    this.status = null;
    host.addController(this);
  }

  hostUpdate() {
    const order = this.order();
    if ((order ? refundKey(order) : '') !== this.key) {
      this.refresh();
    }
  }

  hostDisconnected() {
    clearTimeout(this.timer);
  }

  refresh() {
    const order = this.order();
    clearTimeout(this.timer);
    this.key = order ? refundKey(order) : '';
    const paid = order && (order.state === 'captured' || order.refundDue > 0);
    this.status = paid ? null : { automatic: false, refundDue: 0, underWay: 0 };
    if (paid) {
      this.read(order);
    }
  }

  /** @param {Order} order */
  async read(order) {
    const status = await readRefundStatus(this.host.desk, order);
    if (this.key !== refundKey(order) || !this.host.isConnected) {
      return;
    }
    this.status = status;
    this.host.requestUpdate();
    clearTimeout(this.timer);
    if (status.refundDue !== order.refundDue) {
      this.outdated?.();
    }
    if (status.underWay !== 0) {
      this.poll(order);
    }
  }

  /** @param {Order} order */
  poll(order) {
    this.timer = window.setTimeout(() => (document.hidden ? this.poll(order) : this.read(order)), POLL_MILLIS);
  }
}
