// @ts-check
import { pathOf } from './order-document.js';
import { pause } from './patience.js';
import { askAgainMillis } from './pay-line.js';
import { Refusal } from './shop-desk.js';

/**
 * @typedef {import('./order-document.js').Order} Order
 * @typedef {{leastMillis: number, token(): Promise<string>, methods(): string[] | undefined, approve(secret: string): Promise<void>}} Cards the provider's form
 */

/** These may come from the log of personal data alone, which must not stop a sale. */
const LOG_FAILURES = new Set(['UNAVAILABLE', 'OUTCOME_UNKNOWN']);

/**
 * Pays an order, and asks until it is open no more: the payment may stand in line, and the bank may want to see the buyer.
 * Returns the order, which is still open if its buyer has not finished at a bank's or wallet's site.
 * @param {import('./event-desk.js').EventDesk} desk
 * @param {Order} asked
 * @param {object} means a card or a way, and the buyer, as the API asks for them
 * @param {{cards: Cards | null, waits(order: Order): void, buyerNotStored(): void}} till hears how the order stands meanwhile
 * @returns {Promise<Order>}
 */
export async function payUntilAnswered(desk, asked, means, till) {
  /** @type {{key: string, approval?: string, buyer?: object}} */
  const body = { key: asked.key, ...means };
  const pay = () => desk.ask('POST', `${desk.base}${pathOf(asked)}/payment`, body);
  const lookAfter = (/** @type {string} */ code, /** @type {unknown} */ error) => {
    if (error instanceof Refusal && error.code === code) {
      return desk.askForOrder(asked);
    }
    throw error;
  };
  const paySeparately = async (/** @type {Refusal} */ error) => {
    if (!body.buyer || !LOG_FAILURES.has(error.code)) {
      throw error;
    }
    desk.ask('PUT', `${desk.base}${pathOf(asked)}/buyer`, { ...body.buyer, key: asked.key }).catch(() => till.buyerNotStored());
    delete body.buyer;
    return pay().catch((again) => Promise.reject(error.unknown && again.passing ? error : again));
  };
  try {
    let order = await pay().catch(paySeparately);
    // The buyer is stored by now.
    delete body.buyer;
    while (order.state === 'open' && !(order.paymentMethod && (body.approval || !order.approval))) {
      till.waits(order);
      if (order.approval) {
        await till.cards?.approve(order.approval);
        body.approval = order.approval;
      } else {
        await pause(askAgainMillis(order));
      }
      // A node that would have no time for the payment does not know that it waits at another one.
      order = await pay().catch((error) => lookAfter('PAYMENT_LINE_TOO_LONG', error));
    }
    return order;
  } catch (error) {
    return lookAfter('ORDER_ENDED', error);
  }
}
