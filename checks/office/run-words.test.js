// The days of a run in the list of events.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import '../purchase/one-folder.js';

const { dateRangeOf } = await import('/page/run-words.js');

test('should end the range of a run with the latest end of all its dates', () => {
  const week = { startsAt: '2027-01-11T10:00:00Z', endsAt: '2027-01-17T18:00:00Z', timeZone: 'UTC' };
  const evening = { startsAt: '2027-01-12T19:00:00Z', timeZone: 'UTC' };

  assert.match(dateRangeOf([week, evening]), /\b11\b.* – .*\b17\b/);
});
