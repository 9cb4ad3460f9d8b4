// Buyers in each state of a purchase.
import assert from 'node:assert/strict';
import { Browser } from './browser.js';
import { CARDS, PAY_MILLIS, PretendedNode } from './pretended-node.js';

export const SEATS = ['S-A-1', 'S-A-2'];
/** Longer than a page tries a request, and than it takes to look at an order again. */
export const AWHILE_MILLIS = 15_000;

/** How a buyer gets into each state: from which one, by doing what. */
const WAYS = {
  choosing: ['looking', (tab) => tab.do((shop) => [0, 1].forEach((seat) => shop.toggle(seat)))],
  holding: ['choosing', (tab) => tab.do((shop) => shop.hold())],
  paying: ['holding', (tab) => tab.do((shop) => shop.checkOut())],
  waiting: ['paying', (tab) => tab.do((shop) => shop.pay(CARDS.slow))],
  paid: ['paying', (tab) => tab.do((shop) => shop.pay(CARDS.accepted))],
  tooLate: ['paying', (tab) => tab.browser.wait(PAY_MILLIS + AWHILE_MILLIS)],
};

export async function buyerIn(state) {
  if (state === 'looking') {
    const node = new PretendedNode();
    const browser = new Browser(node);
    return { node, browser, tab: await browser.newTab() };
  }
  const [before, step] = WAYS[state];
  const buyer = await buyerIn(before);
  await step(buyer.tab);
  assert.equal(buyer.tab.state, state);
  return buyer;
}
