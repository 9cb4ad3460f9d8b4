// A purchase whose hold token and order key are withdrawn under its buyer.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { AWHILE_MILLIS, SEATS, buyerIn } from './buyers.js';
import { CARDS } from './pretended-node.js';

const MINUTE_MILLIS = 60_000;

const BASKET = { places: true };
const UNPAID = { places: true, unpaid: 'order-0' };
const PAID = { paid: 'order-0' };

const STEPS = {
  'checks out': (tab) => tab.do((shop) => shop.checkOut()),
  'empties the basket': (tab) => tab.do((shop) => shop.release()),
  'asks for more time': (tab) => tab.do((shop) => shop.extend()),
  'holds more': (tab) => tab.do((shop) => shop.holdBest(1, '')),
  pays: (tab) => tab.do((shop) => shop.pay(CARDS.accepted)),
  cancels: (tab) => tab.do((shop) => shop.giveUp()),
  reloads: (tab) => tab.load(),
  'wakes the phone': (tab) => tab.do((shop) => shop.returns.lookAgain()),
  waits: (tab) => tab.browser.wait(MINUTE_MILLIS + AWHILE_MILLIS),
};

const CASES = [
  ['holding', BASKET, ['checks out', 'empties the basket', 'asks for more time', 'holds more', 'reloads', 'wakes the phone']],
  ['paying', UNPAID, ['pays', 'cancels', 'reloads', 'wakes the phone', 'waits']],
  ['waiting', UNPAID, ['reloads', 'waits']],
  ['paid', PAID, ['reloads', 'waits']],
];

describe('ended keys', () => {
  for (const [state, interruption, steps] of CASES) {
    for (const step of steps) {
      it(`should let a buyer who is ${state} and ${step} start again`, async () => {
        const { node, tab } = await buyerIn(state);
        node.endKeys();

        await STEPS[step](tab);

        const { shop } = tab;
        assert.deepEqual([tab.state, shop.interruption, shop.lapsed, shop.lease.clock.running], ['looking', interruption, null, false]);
        await tab.do(() => shop.holdBest(1, ''));
        await STEPS['checks out'](tab);
        await STEPS.pays(tab);
        assert.deepEqual([tab.state, shop.interruption], ['paid', null]);
      });
    }

    it(`should keep the notice to a buyer who is ${state} over a reload, until it is closed`, async () => {
      const { node, tab } = await buyerIn(state);
      node.endKeys();
      await tab.load();

      await tab.load();
      assert.deepEqual(tab.shop.interruption, interruption);

      await tab.do((shop) => shop.refuseOffer());
      await tab.load();
      assert.equal(tab.shop.interruption, null);
    });

    it(`should leave nothing of a buyer who is ${state} in any tab`, async () => {
      const { node, browser, tab } = await buyerIn(state);
      const other = await browser.newTab();
      node.endKeys();

      await tab.load();
      await STEPS.waits(tab);
      const later = await browser.newTab();

      assert.deepEqual([tab.state, other.state, later.state, later.shop.interruption], ['looking', 'looking', 'looking', null]);
    });
  }

  for (const [mails, advice] of [[true, /your tickets will come by email/], [false, /ask the organiser for the tickets of order order-0/]]) {
    it(`should warn against a second payment ${mails ? 'with' : 'without'} a mail server`, async () => {
      const { node, tab } = await buyerIn('waiting');
      tab.shop.mails = mails;
      node.endKeys();

      await STEPS.waits(tab);

      assert.match(tab.said.at(-1), /available again when their time is up.*don’t pay again/);
      assert.match(tab.said.at(-1), advice);
    });
  }

  it('should go on with an order whose key outlasts its hold token', async () => {
    const { node, tab } = await buyerIn('paying');
    node.withdrawn = new Set(node.tokens.keys());

    await tab.load();
    assert.deepEqual([tab.state, tab.shop.interruption], ['paying', null]);
    await STEPS.pays(tab);

    assert.deepEqual(node.paid.flatMap(({ lines }) => lines.map(({ label }) => label)), SEATS);
  });

  it('should keep a paid order while the network is dead', async () => {
    const { browser, tab } = await buyerIn('paid');
    browser.network = 'dead';

    await STEPS.waits(tab);

    assert.equal(tab.state, 'paid');
  });
});
