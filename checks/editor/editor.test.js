// The chart editor's geometry, without a browser.
import assert from 'node:assert/strict';
import { test } from 'node:test';
import '../purchase/one-folder.js';

const { blockHandles, dragBlockHandle } = await import('/page/block-handles.js');
const { isAsPlanned, rowsOf } = await import('/page/block-plan.js');
const { DrawingState } = await import('/page/drawing-state.js');
const { faultsOf } = await import('/page/house-faults.js');
const { figureOf, onFloor } = await import('/page/house-figure.js');
const { moveSeats } = await import('/page/house-seats.js');
const { overlappingSeats } = await import('/page/seat-overlaps.js');

const LOPSIDED = { rows: 4, seats: 7, lastSeats: 10, curve: 30, stagger: true, wheelchairs: 1, aisles: [{ after: 2, width: 100 }] };

const block = (id, plan, place) => ({ type: 'block', id, section: id, category: 'c', x: 0, y: 0, plan, rows: rowsOf(plan), ...place });
const chart = (...floors) => ({ seatkeeperDrawing: 1, name: '', categories: [{ key: 'c' }], floors: floors.map((things) => ({ things })) });
const positions = (thing) => figureOf(thing).seats.map(({ x, y }) => onFloor(thing, x, y));
const countOverlaps = (things) => [...overlappingSeats(things).values()].flat().length;

function selecting(thing) {
  const state = new DrawingState(chart([thing]));
  state.choose([thing.id]);
  return state;
}

test('should mirror every seat of a rotated block about one axis', () => {
  const state = selecting(block('a', LOPSIDED, { x: 300, turn: 20 }));
  const before = positions(state.things[0]);
  state.mirror();
  const after = positions(state.things[0]);
  const sum = before[0][0] + after[0][0];
  after.forEach(([x, y], at) => assert.ok(Math.hypot(sum - x - before[at][0], y - before[at][1]) < 0.01));
});

test('should keep a mirrored block editable by its plan', () => {
  const state = selecting(block('a', LOPSIDED));
  for (let times = 0; times < 2; times++) {
    state.mirror();
    assert.ok(isAsPlanned(state.things[0].plan, state.things[0].rows));
  }
  assert.deepEqual(state.things[0].rows, rowsOf(LOPSIDED));
});

test('should put a duplicate clear of the original and of earlier duplicates', () => {
  const state = selecting(block('a', LOPSIDED, { turn: 20 }));
  state.duplicate();
  state.choose(['a']);
  state.duplicate();
  assert.equal(state.things.length, 3);
  assert.deepEqual(faultsOf(state.house), []);
});

test('should report overlaps only within a floor', () => {
  const [one, other] = [block('a', { rows: 1, seats: 3 }), block('b', { rows: 1, seats: 3 }, { x: 110 })];
  assert.deepEqual(faultsOf(chart([one, other])).map(({ code, id, seats }) => [code, id, seats]), [['overlap', 'a', [2]], ['overlap', 'b', [0]]]);
  assert.deepEqual(faultsOf(chart([one], [other])), []);
});

test('should report every seat of a chain of overlaps', () => {
  assert.equal(countOverlaps([-30, 0, 30, 100].map((x) => block(`at ${x}`, { rows: 1, seats: 1 }, { x }))), 3);
});

test('should check 50,000 seats, whether spread out or piled up', () => {
  assert.equal(countOverlaps([block('a', { rows: 200, seats: 250, curve: 90 })]), 0);
  const seats = Array.from({ length: 50_000 }, (_, at) => ({ name: String(at), x: 0, y: 0 }));
  assert.equal(countOverlaps([block('a', {}, { rows: [{ name: 'A', seats }] })]), 50_000);
});

test('should keep a centre aisle in the centre of a widened block', () => {
  const { plan } = dragBlockHandle(block('a', { seats: 10, aisles: [{ after: 5, width: 100 }] }), 'seats')(110, 0);
  assert.deepEqual([plan.seats, plan.aisles], [14, [{ after: 7, width: 100 }]]);
});

test('should add and remove rows down to one', () => {
  const drag = dragBlockHandle(block('a', { rows: 3 }), 'rows');
  assert.deepEqual([180, 0, -9000].map((dy) => drag(0, dy).rows.length), [5, 3, 1]);
});

test('should curve the front row towards the pointer', () => {
  const { rows } = dragBlockHandle(block('a', {}), 'curve')(0, -100);
  assert.ok(Math.abs(rows[0].seats.at(-1).y + 100) < 15);
});

test('should offer no handles that would discard edits to single seats', () => {
  assert.equal(blockHandles(block('a', {})).length, 3);
  assert.deepEqual(blockHandles(moveSeats(block('a', {}), new Set([0]), 5, 0)), []);
});
