// A purchase state by state, and what a reload, the way back, a second tab and a dead network make of each.
import assert from 'node:assert/strict';
import { describe, it } from 'node:test';
import { buyChosen } from './browser.js';
import { AWHILE_MILLIS, SEATS, buyerIn } from './buyers.js';
import { BANK_MILLIS, CARDS, HOLD_MILLIS, PAY_MILLIS } from './pretended-node.js';

/** Does something while the network is so; it is up again afterwards. */
async function withNetwork(network, { browser, tab }, action) {
  browser.network = network;
  await tab.do(action);
  await browser.wait(AWHILE_MILLIS);
  browser.network = 'up';
}

describe('a purchase', () => {
  it('should lead from looking to paid', async () => {
    const { node, tab } = await buyerIn('paid');

    assert.deepEqual(tab.steps, ['looking>choosing', 'choosing>holding', 'holding>paying', 'paying>waiting', 'waiting>paid']);
    assert.deepEqual(node.paid.flatMap(({ lines }) => lines.map(({ label }) => label)), SEATS);
    assert.deepEqual([...tab.shop.booked.keys()], [0, 1]);
  });

  it('should be paid when the bank has answered', async () => {
    const { browser, tab } = await buyerIn('waiting');

    await browser.wait(BANK_MILLIS + AWHILE_MILLIS);

    assert.equal(tab.state, 'paid');
  });

  it('should keep the seats of a declined card', async () => {
    const { tab } = await buyerIn('paying');

    await tab.do((shop) => shop.pay(CARDS.declined));

    assert.deepEqual([tab.state, tab.held, tab.shop.declined], ['holding', SEATS, true]);
  });

  it('should be paid, with a warning, when the buyer cannot be stored', async (test) => {
    const { node, browser, tab } = await buyerIn('paying');
    const warning = test.mock.method(tab.shop.till, 'buyerNotStored');
    node.storesBuyers = false;

    await tab.do((shop) => shop.pay(CARDS.accepted, { name: 'Ada' }));
    await browser.wait(PAY_MILLIS);

    assert.deepEqual([tab.state, warning.mock.callCount()], ['paid', 1]);
  });

  it('should say when a hold is over', async () => {
    const { browser, tab } = await buyerIn('holding');

    await browser.wait(HOLD_MILLIS + 1000);

    assert.equal(tab.state, 'looking');
    assert.match(tab.said.at(-1), /Time has run out/);
  });

  it('should give the seats back with the order', async () => {
    const { node, tab } = await buyerIn('paying');

    await tab.do((shop) => shop.giveUp());

    assert.deepEqual([tab.state, node.owners.size], ['looking', 0]);
  });

  it('should be too late when the organiser cancels the order', async () => {
    const { node, browser, tab } = await buyerIn('paying');

    node.cancel(node.orders.get('order-0'));
    await browser.wait(AWHILE_MILLIS);

    assert.equal(tab.state, 'tooLate');
  });

  it('should poll only once a minute while the live map shows the seats as held', async () => {
    const { node, browser, tab } = await buyerIn('paying');
    tab.shop.till.isStillHeld = () => true;

    node.cancel(node.orders.get('order-0'));
    await browser.wait(3 * AWHILE_MILLIS);
    assert.equal(tab.state, 'paying');
    await browser.wait(AWHILE_MILLIS);

    assert.equal(tab.state, 'tooLate');
  });

  it('should hold nothing more while an order is open', async () => {
    const { node, tab } = await buyerIn('paying');

    await tab.do((shop) => shop.holdBest(1, ''));

    assert.equal(node.answered.size, 3);
    assert.match(tab.said.at(-1), /order/);
  });

  for (const state of ['looking', 'paid', 'tooLate']) {
    it(`should ask for no order by a late button when it is ${state}`, async () => {
      const { node, tab } = await buyerIn(state);
      const asked = node.answered.size;

      await tab.do((shop) => shop.pay(CARDS.accepted));

      assert.deepEqual([tab.state, node.answered.size], [state, asked]);
    });
  }

  it('should show the tickets again when more seats are bought', async () => {
    const { tab } = await buyerIn('paid');
    await tab.do((shop) => shop.till.putAway());
    assert.equal(tab.state, 'looking');

    await tab.do((shop) => shop.holdBest(1, ''));
    await tab.do((shop) => shop.pay(CARDS.accepted));

    assert.deepEqual([tab.state, [...tab.shop.booked.keys()]], ['paid', [0, 1, 2]]);
  });
});

describe('a direct checkout', () => {
  it('should hold and order with one request', async () => {
    const { node, tab } = await buyerIn('choosing');

    await tab.do(buyChosen);

    assert.deepEqual([tab.state, tab.held, node.answered.size], ['paying', SEATS, 1]);
  });

  it('should keep the seats of a declined card', async () => {
    const { tab } = await buyerIn('choosing');
    await tab.do(buyChosen);

    await tab.do((shop) => shop.pay(CARDS.declined));

    assert.deepEqual([tab.state, tab.held], ['holding', SEATS]);
  });

  it('should let the buyer choose again after a rejection', async () => {
    const { node, tab } = await buyerIn('choosing');
    node.owners.set(SEATS[0], 'somebody');

    await tab.do(buyChosen);

    assert.deepEqual([tab.state, tab.held, tab.shop.shut], ['choosing', [], '']);
  });

  it('should open one order however often its answer is lost', async () => {
    const buyer = await buyerIn('choosing');

    await withNetwork('deaf', buyer, buyChosen);
    await buyer.browser.wait(AWHILE_MILLIS);

    assert.deepEqual([buyer.tab.state, buyer.node.orders.size], ['paying', 1]);
  });

  it('should survive a reload while the tabs share an earlier order', async () => {
    const { node, tab } = await buyerIn('paid');
    await tab.do((shop) => shop.toggle(2));

    tab.do(buyChosen);
    await tab.load();

    assert.deepEqual([tab.state, tab.held, node.orders.size], ['paying', ['S-A-3'], 2]);
  });
});

describe('a reload', () => {
  for (const state of ['looking', 'holding', 'paying', 'waiting', 'paid', 'tooLate']) {
    it(`should find a purchase ${state}`, async () => {
      const { tab } = await buyerIn(state);
      const { held } = tab;

      await tab.load();

      assert.deepEqual([tab.state, tab.held], [state, held]);
    });
  }

  it('should keep the ticket types', async () => {
    const { tab } = await buyerIn('holding');
    await tab.do((shop) => shop.setType(1, 0, 'child'));

    await tab.load();

    assert.deepEqual(tab.shop.basket.items().map(({ ticketType }) => ticketType), ['adult', 'child']);
  });

  it('should find the order whose answer was on its way', async () => {
    const { node, tab } = await buyerIn('holding');

    tab.do((shop) => shop.checkOut());
    await tab.load();

    assert.deepEqual([tab.state, node.orders.size], ['paying', 1]);
  });

  it('should hear what the bank says later', async () => {
    const { browser, tab } = await buyerIn('waiting');

    await tab.load();
    await browser.wait(BANK_MILLIS + AWHILE_MILLIS);

    assert.equal(tab.state, 'paid');
  });

  it('should show an order once that was paid while the page was away', async () => {
    const { tab } = await buyerIn('paying');
    tab.do((shop) => shop.pay(CARDS.accepted));
    await tab.load();

    await tab.load();

    assert.deepEqual(tab.shop.till.paid.map(({ order }) => order), ['order-0']);
  });

  it('should lose nothing while the network is dead', async () => {
    const { browser, tab } = await buyerIn('paying');
    browser.network = 'dead';
    await tab.load();
    await browser.wait(AWHILE_MILLIS);
    await tab.load();

    browser.network = 'up';
    await browser.wait(4 * AWHILE_MILLIS);

    assert.deepEqual([tab.state, tab.held], ['paying', SEATS]);
  });
});

describe('the way back', () => {
  it('should show what a later page of the tab has bought', async () => {
    const { tab } = await buyerIn('holding');
    const kept = await tab.load();
    await tab.do((shop) => shop.pay(CARDS.accepted));

    await tab.backTo(kept);

    assert.deepEqual([tab.state, tab.held], ['paid', []]);
  });

  it('should show no hold that has ended meanwhile', async () => {
    const { browser, tab } = await buyerIn('holding');
    const kept = await tab.load();
    await browser.wait(HOLD_MILLIS + 1000);

    await tab.backTo(kept);

    assert.equal(tab.state, 'looking');
  });

  it('should notice that a device has slept', async () => {
    const { browser, tab } = await buyerIn('paying');
    browser.sleep(PAY_MILLIS + 1000);

    await tab.do((shop) => shop.returns.lookAgain());

    assert.equal(tab.state, 'tooLate');
  });
});

describe('a second tab', () => {
  for (const state of ['holding', 'paying', 'waiting', 'paid']) {
    it(`should begin ${state} as the first one is`, async () => {
      const { browser, tab } = await buyerIn(state);

      const second = await browser.newTab();

      assert.deepEqual([second.state, second.held], [state, tab.held]);
    });
  }

  it('should have the first one follow its payment', async () => {
    const { node, browser, tab } = await buyerIn('holding');
    const second = await browser.newTab();

    await second.do((shop) => shop.pay(CARDS.accepted));

    assert.deepEqual([tab.state, tab.shop.till.paid.length, node.orders.size], ['paid', 1, 1]);
  });

  it('should not end a payment of the first one when its own hold has failed', async () => {
    const { browser, tab } = await buyerIn('choosing');
    const second = await browser.newTab();
    await second.do((shop) => shop.toggle(0));
    browser.network = 'dead';
    await second.do((shop) => shop.hold());
    browser.network = 'up';
    await tab.do((shop) => shop.hold());
    await tab.do((shop) => shop.pay(CARDS.slow));
    await tab.load();

    await browser.wait(BANK_MILLIS + AWHILE_MILLIS);

    assert.equal(tab.state, 'paid');
  });

  it('should pay once when both pay', async () => {
    const { node, browser, tab } = await buyerIn('paying');
    const second = await browser.newTab();

    await Promise.all([tab, second].map((each) => each.do((shop) => shop.pay(CARDS.accepted))));

    assert.deepEqual([tab, second].map(({ state, shop }) => [state, shop.till.paid.length]), [['paid', 1], ['paid', 1]]);
    assert.equal(node.orders.size, 1);
  });
});

describe('a dead network', () => {
  it('should leave a choice as it is', async () => {
    const buyer = await buyerIn('choosing');

    await withNetwork('dead', buyer, (shop) => shop.hold());

    assert.deepEqual([buyer.tab.state, buyer.tab.shop.busy], ['choosing', false]);
    assert.match(buyer.tab.said.at(-1), /can’t reach the server/);
  });

  it('should show the seats that were held without an answer', async () => {
    const buyer = await buyerIn('holding');

    await withNetwork('deaf', buyer, (shop) => shop.holdBest(1, ''));
    await buyer.browser.wait(AWHILE_MILLIS);

    assert.deepEqual(buyer.tab.held, [...SEATS, 'S-A-3']);
  });

  it('should open one order however often its answer is lost', async () => {
    const buyer = await buyerIn('holding');
    await withNetwork('deaf', buyer, (shop) => shop.checkOut());
    assert.deepEqual([buyer.tab.state, buyer.tab.shop.shut !== ''], ['holding', true]);

    await buyer.tab.do((shop) => shop.checkOut());

    assert.deepEqual([buyer.tab.state, buyer.node.orders.size], ['paying', 1]);
  });

  it('should wait for the bank until the payment is known', async () => {
    const buyer = await buyerIn('paying');
    await withNetwork('deaf', buyer, (shop) => shop.pay(CARDS.accepted));
    assert.equal(buyer.tab.state, 'waiting');

    await buyer.browser.wait(AWHILE_MILLIS);

    assert.equal(buyer.tab.state, 'paid');
  });
});

describe("a link's source", () => {
  const UNKNOWN = { status: 400, body: { code: 'FIELD_UNKNOWN', pointer: '/source' } };
  const REUSED = { status: 422, body: { code: 'REQUEST_KEY_REUSED' } };
  const SOURCE = { utm_source: 'news', ref: 'poster' };

  /** Buys from a node that first gives some rejections, and returns the source of each request. */
  async function sourcesSent(test, ...rejections) {
    globalThis.location.search = `?utm_source=news&ref=poster&code=secret&utm_term=${'x'.repeat(501)}`;
    test.after(() => (globalThis.location.search = ''));
    const { node, browser, tab } = await buyerIn('choosing');
    const answer = node.answer.bind(node);
    const { mock } = test.mock.method(node, 'answer', (...request) => (request[1].endsWith('/purchases') && rejections.shift()) || answer(...request));

    await tab.do(buyChosen);
    await browser.wait(AWHILE_MILLIS);

    assert.equal(tab.state, 'paying');
    return mock.calls.filter((call) => call.arguments[1].endsWith('/purchases')).map((call) => call.arguments[2].source);
  }

  it('should be sent with the order', async (test) => {
    assert.deepEqual(await sourcesSent(test), [SOURCE]);
  });

  for (const [state, search, source] of [['paying', '', { ref: 'poster' }], ['paying', '?ref=radio', { ref: 'radio' }], ['paid', '', undefined]]) {
    it(`should be ${source?.ref} for a buyer who is ${state} and comes back by "${search}"`, async (test) => {
      globalThis.location.search = '?ref=poster';
      test.after(() => (globalThis.location.search = ''));
      const { browser, tab } = await buyerIn(state);

      globalThis.location.search = search;
      await tab.load();

      assert.deepEqual([tab, await browser.newTab()].map(({ shop }) => shop.wish.source), [source, source]);
    });
  }

  it('should be left out when it is rejected', async (test) => {
    assert.deepEqual(await sourcesSent(test, UNKNOWN), [SOURCE, undefined]);
  });

  it('should be sent again when an earlier attempt has opened the order with it', async (test) => {
    assert.deepEqual(await sourcesSent(test, UNKNOWN, REUSED), [SOURCE, undefined, SOURCE]);
  });
});
