// The methods that are left after the provider has rejected a form.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { buyerIn } from './buyers.js';

const MINUTE_MILLIS = 60_000;

/**
 * Returns the methods that a page offers after a rejection of the first of these offers.
 * @param {string[][]} offers what the node responds in turn; the last one stays
 */
async function remainingOf(...offers) {
  const { tab } = await buyerIn('paying');
  const { ways } = tab.shop.till;
  const desk = {
    read: async (path) => path === '/payment-ways'
      ? { offered: [{ way: 'card', methods: (offers.length > 1 ? offers.shift() : offers[0]).map((method) => ({ method, name: method })) }] }
      : null,
  };
  await ways.learn(desk);
  await tab.do(() => ways.learnRemainingMethods(desk));
  await tab.browser.wait(MINUTE_MILLIS);
  return (ways.chosen.methods ?? []).map(({ method }) => method).join();
}

describe('rejected methods', () => {
  it('should wait for the node to pause the lost method', async () => {
    assert.equal(await remainingOf(['ideal', 'klarna'], ['ideal', 'klarna'], ['ideal']), 'ideal');
  });

  it('should fall back to cards if the node keeps its offer', async () => {
    assert.equal(await remainingOf(['ideal', 'klarna']), '');
  });
});
