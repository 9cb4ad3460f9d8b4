// The rules that the pages repeat. Java tests run the node's copies against the same files.
import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { test } from 'node:test';
import '../purchase/one-folder.js';

globalThis[Symbol.for('seatkeeper.texts')] = { language: 'en', parts: {} };

const { feeRateOf, grossOf, rateOf, taxesIn } = await import('/page/tax-math.js');
const { PriceList } = await import('/page/price-list.js');
const checkIn = await import('/page/door-scans.js');
const { renderMarked } = await import('/page/marked-text.js');

/**
 * @param {string} name
 * @param {(vector: any) => void} check
 */
function testVectors(name, check) {
  for (const vector of JSON.parse(readFileSync(new URL(`${name}.json`, import.meta.url), 'utf8'))) {
    test(`${name}: should ${vector.rule}`, () => check(vector));
  }
}

testVectors('tax', ({ taxes, charges, sums }) => {
  const rated = charges.map((charge) => ({ ...charge, ...(charge.of === 'fee' ? feeRateOf(taxes) : rateOf(taxes, charge.of)) }));

  assert.deepEqual(taxesIn(rated, taxes.included), sums);
  for (const { net, percent, each } of rated.filter((charge) => 'net' in charge)) {
    assert.equal(grossOf(net, percent), each);
  }
});

testVectors('prices', ({ prices, served, wanted, types, sum, rejected }) => {
  const list = new PriceList({ ...prices, ...served });
  const requested = wanted.map((type) => type || list.firstTypeOf('1'));
  const allocated = list.inTiers(requested);

  if (rejected) {
    assert.equal(list.tierFor(requested.at(-1), allocated.slice(0, -1)), '');
  } else {
    assert.deepEqual(allocated, types);
    assert.partialDeepStrictEqual(list.sum(allocated.map((ticketType) => ({ category: '1', ticketType, quantity: 1 }))), sum);
  }
});

testVectors('check-in', ({ phones, moved, inside, entries, twice }) => {
  const ticketOf = (object) => ({ object: Number(object), ordinal: 0, order: 7 });
  const replacements = moved.map((pair) => pair.map(ticketOf));
  // A phone receives the other phones' scans in any order, and an exchange before or after them.
  for (const exchangeFirst of [true, false]) {
    const scans = new checkIn.DoorScans();
    scans.follow(exchangeFirst ? replacements : []);
    for (const phone of exchangeFirst ? Object.keys(phones) : Object.keys(phones).reverse()) {
      for (const [step, object, , seconds] of phones[phone].map((scan) => scan.split(' '))) {
        scans.add(phone, phone, { ...ticketOf(object), step: checkIn[step], seconds: Number(seconds) });
      }
    }
    if (!exchangeFirst) {
      scans.follow(replacements);
    }

    assert.equal(scans.inside, inside);
    assert.deepEqual(Object.fromEntries(Object.keys(phones).map((phone) => [phone, scans.comeInAt(phone)])), entries);
    assert.deepEqual(scans.twice.map(([first, second]) => `${scans.current(first.scan).object}: ${first.entrance}, ${second.entrance}`), twice);
  }
});

/**
 * Writes out what Lit would put into a page, whose styles show a line break as such.
 * @param {any} value a template, a list or a text
 * @returns {string}
 */
function htmlOf(value) {
  if (typeof value === 'string') {
    return value.replaceAll('&', '&amp;').replaceAll('<', '&lt;').replaceAll('>', '&gt;').replaceAll('"', '&quot;').replaceAll('\n', '<br>');
  }
  return Array.isArray(value) ? value.map(htmlOf).join('') : String.raw({ raw: value.strings }, ...value.values.map(htmlOf));
}

testVectors('markdown', ({ text, html }) => {
  assert.equal(htmlOf(renderMarked(text)).replace(/href=(\S+) rel="noopener" target="_blank"/g, "href='$1'"), html);
});
