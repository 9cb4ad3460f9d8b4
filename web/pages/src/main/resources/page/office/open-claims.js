// @ts-check
import { balanceOf } from './order-document.js';
import { pricesOf } from './order-state.js';
import { textsOf } from './texts.js';

const text = textsOf('orders');

const UNDECIDED = ['open', 'answered'];

/**
 * Reads what is due to or from an order's buyer now, as one sentence for each amount.
 * @param {import('./office-desk.js').OfficeDesk} desk
 * @param {string} path the order's
 * @returns {Promise<string[]>}
 */
export async function readOpenClaims(desk, path) {
  // The list of disputes needs every cell. Without it, the node still rejects the erasure of a buyer with a dispute.
  const listed = desk.get('/v1/disputes').catch((/** @type {any} */ error) => (error.status === undefined ? Promise.reject(error) : { items: [] }));
  /** @type {[import('./order-state.js').Order, {items: {order: string, state: string, amount: number}[]}]} */
  const [order, disputes] = await Promise.all([desk.get(path), listed]);
  const price = pricesOf(order);
  const owed = order.state === 'confirmed' && !order.corrected?.paid ? order.total : balanceOf(order);
  return [
    ...order.refundDue > 0 ? [text('claim.refund', { amount: price(order.refundDue) })] : [],
    ...owed > 0 ? [text('claim.payment', { amount: price(owed) })] : [],
    ...disputes.items.filter((dispute) => dispute.order === order.order && UNDECIDED.includes(dispute.state))
      .map((dispute) => text('claim.dispute', { amount: price(dispute.amount) })),
  ];
}
