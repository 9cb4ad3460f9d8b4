// Buyers who do anything in two tabs, on a network that comes and goes. SEATKEEPER_SEED runs a failure again.
// Seeds start at 1, as those of TestSeed.java do, unless the CI rotation sets SEATKEEPER_FIRST_SEED.
import assert from 'node:assert/strict';
import { it } from 'node:test';
import { Browser, STATES, buyChosen } from './browser.js';
import { CARDS, CHART, PretendedNode } from './pretended-node.js';

const BUYERS = Number(process.env.SEATKEEPER_BUYERS ?? 100);
const STEPS = 40;
/** Longer than the longest pause between two tries, twice. */
const CALM_MILLIS = 100_000;

/** Numbers from 0 to 1; the pages take theirs from here, too. */
function randomOf(seed) {
  let state = seed;
  return () => {
    state = (Math.imul(state, 1_664_525) + 1_013_904_223) >>> 0;
    return state / 2 ** 32;
  };
}

/** What the page has a button for. */
function buttons(shop, any) {
  const { state, till, held, selected, shut } = shop;
  return [
    !shut && (() => shop.toggle(any([...CHART.labels.keys()].filter((seat) => !held.has(seat))) ?? 0)),
    !shut && selected.size > 0 && (() => shop.hold()),
    !shut && state === 'choosing' && (() => buyChosen(shop)),
    !shut && state === 'looking' && (() => shop.holdBest(1, '')),
    state === 'holding' && (() => shop.checkOut()),
    state === 'holding' && (() => shop.release()),
    state === 'holding' && (() => shop.extend()),
    till.open && (() => shop.pay(any(Object.values(CARDS)))),
    till.open && (() => shop.pay(any(Object.values(CARDS)))),
    till.open && (() => shop.giveUp()),
    state === 'tooLate' && (() => till.close()),
    state === 'paid' && (() => till.putAway()),
  ].filter(Boolean);
}

async function buy(seed) {
  Math.random = randomOf(seed);
  const any = (all) => all[Math.floor(Math.random() * all.length)];
  const node = new PretendedNode();
  const browser = new Browser(node);
  const tabs = [await browser.newTab(), await browser.newTab()];
  const press = (tab) => tab.do((shop) => shop.returns.begun && any(buttons(shop, any))?.());
  const happenings = [
    ...Array(8).fill(press),
    (tab) => tab.load(),
    () => browser.wait(any([1000, 10_000, 200_000])),
    () => (browser.network = any(['up', 'up', 'up', 'dead', 'deaf'])),
  ];
  for (let step = 0; step < STEPS; step++) {
    await any(happenings)(any([tabs[0], ...tabs]));
  }
  browser.network = 'up';
  await browser.wait(CALM_MILLIS);
  return { node, tabs };
}

it('should take only the steps that the states name, and end with every paid order shown once', async () => {
  const asked = process.env.SEATKEEPER_SEED;
  const first = Number(asked ?? process.env.SEATKEEPER_FIRST_SEED ?? 1);
  console.log(`seeds from ${first}`);
  for (let seed = first; seed < first + (asked ? 1 : BUYERS); seed++) {
    const { node, tabs } = await buy(seed);

    const unnamed = tabs.flatMap(({ steps }) => steps).filter((step) => !STATES[step.split('>')[0]].next.includes(step.split('>')[1]));
    assert.deepEqual(unnamed, [], `seed ${seed}: steps that no state names`);
    const shown = tabs.map(({ shop }) => shop.till.paid.map(({ order }) => order));
    shown.forEach((orders) => assert.deepEqual(orders, [...new Set(orders)], `seed ${seed}: an order is shown twice`));
    assert.deepEqual([...new Set(shown.flat())].sort(), node.paid.map(({ order }) => order).sort(), `seed ${seed}: paid orders`);
    assert.deepEqual(tabs.map(({ shop }) => shop.busy), [false, false], `seed ${seed}: a page is stuck`);
  }
});
