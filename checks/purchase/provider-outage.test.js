// A buyer waits on the payment page while the provider is down, and the node keeps extending the order.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { buyerIn } from './buyers.js';
import { CARDS, PAY_MILLIS } from './pretended-node.js';

const MINUTE_MILLIS = 60_000;
const OUTAGE_MINUTES = 45;

/** Returns a buyer who has been paying in vain for longer than the page polls an order by itself. */
async function buyerAfterLongOutage() {
  const buyer = await buyerIn('paying');
  const { node, browser, tab } = buyer;
  node.pay = (order) => {
    if (node.remaining(order.token) <= PAY_MILLIS / 2) {
      node.tokens.set(order.token, node.now + PAY_MILLIS);
    }
  };
  await tab.do((shop) => shop.pay(CARDS.accepted));
  await browser.wait(OUTAGE_MINUTES * MINUTE_MILLIS);
  return buyer;
}

describe('a provider outage', () => {
  it('should count down to the latest deadline', async () => {
    const { node, tab } = await buyerAfterLongOutage();

    const remainingMillis = node.remaining(tab.shop.till.order.token);
    let shownMillis = 0;
    await tab.do((shop) => {
      shownMillis = shop.remainingMillis;
    });
    assert.ok(remainingMillis > MINUTE_MILLIS);
    assert.ok(Math.abs(shownMillis - remainingMillis) < 1000);
  });

  it('should end in a paid order when the provider is back', async () => {
    const { node, browser, tab } = await buyerAfterLongOutage();

    node.pay = (order) => node.capture(order);
    await browser.wait(MINUTE_MILLIS);

    assert.equal(tab.state, 'paid');
  });
});
