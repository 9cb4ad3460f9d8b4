// Times of the day as organisers type them.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import '../purchase/one-folder.js';

const { exactInstant, shiftLocal, timesOf } = await import('/page/show-dates.js');

const CLEAR = {
  '15:00, 19.30': ['15:00', '19:30'],
  '7:30 p.m.': ['19:30'],
  '2:30 PM; 7pm': ['14:30', '19:00'],
  '12 am 12:15pm': ['00:00', '12:15'],
  '1930 0930': ['19:30', '09:30'],
  '20h 20h30': ['20:00', '20:30'],
  '19:30 Uhr / 19:30': ['19:30'],
  '09:30, 7pm': ['09:30', '19:00'],
};

const UNCLEAR = { '2:30, 7:30pm': '2:30', '11:00, 7pm': '11:00', '7:30': '7:30', 730: '730', '24:00': '24:00', '19:60': '19:60', '19:30pm': '19:30pm', '19:3': '19:3', noon: 'noon', '15-17': '15-17' };

for (const [typed, times] of Object.entries(CLEAR)) {
  test(`should read ${typed}`, () => assert.deepEqual(timesOf(typed), { times, unclear: [] }));
}

for (const [typed, word] of Object.entries(UNCLEAR)) {
  test(`should not guess ${typed}`, () => assert.deepEqual(timesOf(typed).unclear, [word]));
}

test('should have no instant for a time that the clocks skip', () => {
  assert.equal(exactInstant('2030-03-31T02:30', 'Europe/Berlin'), null);
  assert.equal(exactInstant('2030-03-31T03:30', 'Europe/Berlin'), '2030-03-31T01:30:00Z');
});

test('should move a time only if both starts are known', () => {
  assert.equal(shiftLocal('2030-01-11T18:45', '2030-01-11T20:00', '2030-03-15T19:00'), '2030-03-15T17:45');
  assert.equal(shiftLocal('2030-01-11T18:45', '', '2030-03-15T19:00'), '2030-01-11T18:45');
  assert.equal(shiftLocal('', '2030-01-11T20:00', '2030-03-15T19:00'), '');
});
