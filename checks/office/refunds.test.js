// What the box office says about a refund before it is made.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import '../purchase/one-folder.js';

const { mayOffsetGoodwill } = await import('/page/correction-money.js');

const line = (/** @type {string} */ event) => ({ event, quantity: 1 });
const order = { lines: [line('friday'), line('saturday'), line('saturday')], corrected: { allowance: 1000 } };

test('should expect goodwill to count when a date loses its last ticket', () => {
  assert.equal(mayOffsetGoodwill(order, [line('friday')], ''), true);
  assert.equal(mayOffsetGoodwill(order, [line('friday')], 'saturday'), true);
});

test('should expect the exact refund when every date keeps a ticket, the order ends, or it has no goodwill', () => {
  assert.equal(mayOffsetGoodwill(order, [line('saturday')], ''), false);
  assert.equal(mayOffsetGoodwill(order, [line('friday')], 'friday'), false);
  assert.equal(mayOffsetGoodwill(order, order.lines, ''), false);
  assert.equal(mayOffsetGoodwill({ lines: order.lines }, [line('friday')], ''), false);
});
