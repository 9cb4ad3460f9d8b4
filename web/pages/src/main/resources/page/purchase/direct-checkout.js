// @ts-check
import { pause, waitMillis } from './patience.js';
import { wordsOf } from './refusal-words.js';
import { Refusal, randomKey } from './shop-desk.js';

/** @typedef {import('./shop.js').Shop} Shop */

/** The backoff between rounds of retries, as a number of doublings. */
const BACKOFF = 3;

/** Holds what is chosen and checks out, in one step. @param {Shop} shop */
export function buyChosen(shop) {
  const { basket, lease, till } = shop;
  return shop.attemptHold(async () => {
    const shown = shop.priceWatch.total;
    // A purchase's order would leave out what is held already.
    if (shop.held.size === 0) {
      const order = await startPurchase(shop);
      shop.lapsed = null;
      await till.resume(order);
      shop.priceWatch.compare(shown, order.total);
      return;
    }
    const before = new Map(shop.held);
    await lease.hold({ ...shop.terms.coded(), objects: basket.named(shop.selected) }, shop.buyer);
    basket.take(before);
    shop.lapsed = null;
    till.close();
    await shop.openOrder(shown);
  });
}

/** Holds and orders with one request, which a reload repeats. @param {Shop} shop */
async function startPurchase(shop) {
  const { basket, lease, till } = shop;
  const token = lease.issuedToken ? { holdToken: lease.issuedToken } : { holdMillis: lease.wholeMillis, ...shop.buyer };
  const body = { ...token, items: basket.items(shop.selected), ...shop.terms.coded(), ...shop.code.coded(), source: shop.source };
  // After a reload, the token of a rejected hold would be found empty, and end this request with it.
  lease.token = '';
  till.opening = { key: randomKey(), body, holds: true };
  till.close();
  try {
    const order = await untilKnown(shop);
    till.dropOpening();
    return order;
  } catch (error) {
    till.dropOpening();
    shop.keep();
    throw error;
  }
}

/** Retries while the outcome is unknown: only the response has the token of the places that may be held. @param {Shop} shop */
async function untilKnown(shop) {
  const { signal } = shop.desk;
  for (let retrying = false; ; retrying = true) {
    try {
      return await shop.till.finishOpening();
    } catch (error) {
      if (!(error instanceof Refusal) || !(retrying ? error.passing : error.unknown) || signal.aborted) {
        throw error;
      }
      shop.say(wordsOf(error, shop), 'warn');
    }
    await pause(waitMillis(BACKOFF, 0), signal);
  }
}
