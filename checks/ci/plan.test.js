import assert from 'node:assert/strict';
import { it } from 'node:test';
import { fileURLToPath } from 'node:url';
import { dailyBatches, planGate, rotationBatches, staleRows, totalSeconds } from '../../.ci/lib/plan.mjs';
import { FIXED_SET, GATE_SECONDS, PATH_RULES, SEED_BLOCKS } from '../../.ci/lib/policy.mjs';
import { recordPass } from '../../.ci/lib/record.mjs';
import { shareTime } from '../../.ci/lib/reports.mjs';
import { testClasses, tiers } from '../../.ci/lib/sources.mjs';

process.chdir(fileURLToPath(new URL('../..', import.meta.url)));
const CLASSES = testClasses();
const API = 'node/ticketing/src/main/java/Api.java';

/** The project's own classes, some times over, after a change to some files. */
function rowsAfter(files, copies = 1) {
  const row = (name, seconds, test) => ({ name, seconds, test, passed: 'start', unproven: false, days: 0, changes: { commits: 1, files, lintRules: false } });
  const classes = Array.from({ length: copies }, (_, copy) => CLASSES.map((test, index) => (
    row(`${test.name}${copy || ''}`, test.long ? 30 + index % 300 : 1 + index % 20, test))));
  return [...['unit', 'package', 'scripts', 'lint'].map((name) => row(name, 300)), ...classes.flat()];
}

for (const copies of [1, 10]) {
  it(`should fill the budget and no more with ${copies} times the tests`, () => {
    const plan = planGate(rowsAfter([API], copies), [API, 'Other.java', 'Third.java']);

    const seconds = plan.mandatorySeconds + totalSeconds(plan.optional);
    assert.ok(seconds <= GATE_SECONDS && seconds > GATE_SECONDS - 20, `${seconds} s`);
  });

  it(`should keep ${copies} times the tests fresh with one rotation a day, whatever changes`, () => {
    const rows = rowsAfter([], copies);

    for (let day = 1; day <= 25 * copies; day++) {
      rows.slice(-50).forEach((row) => Object.assign(row, { unproven: true }));
      const waiting = rotationBatches(rows);
      for (const row of waiting.slice(0, dailyBatches(waiting)).flat()) {
        Object.assign(row, { passed: `day ${day}`, unproven: false, days: 0, changes: { ...row.changes, commits: 0 } });
      }
      rows.forEach((row) => Object.assign(row, { days: row.days + 1, changes: { ...row.changes, commits: row.changes.commits + 100 } }));
      assert.deepEqual(staleRows(rows).map(({ name }) => name), [], `day ${day}`);
    }
  });
}

it('should not let a broad change crowd out the tests of a narrow one', () => {
  const { optional } = planGate(rowsAfter([API, 'deploy/k6/purchase.js']), ['Other.java']);

  assert.ok(optional.some(({ name }) => name === 'system-tests/K6ScenarioTest'));
});

it('should choose the classes that name a changed one', () => {
  const { optional } = planGate(rowsAfter(['elsewhere/GatewayCase.java']), ['Other.java']);

  assert.ok(optional.some(({ name }) => name === 'gateway/GatewayFailoverTest'));
  assert.ok(optional.every(({ test }) => test.source.includes('GatewayCase')));
});

it('should have a class for every path rule, seed block and member of the fixed set', () => {
  const quick = CLASSES.filter(({ long }) => !long);

  assert.deepEqual(PATH_RULES.filter(([, tests]) => !quick.some(({ path, source }) => tests.test(`${path}\n${source}`))), []);
  assert.deepEqual(SEED_BLOCKS.filter(({ of, method }) => !quick.some(({ name, source }) => name === of && source.includes(` ${method}(`))), []);
  assert.deepEqual(FIXED_SET.filter((fixed) => !quick.some(({ name }) => name === fixed)), []);
});

it('should find the tiers of a class from its tags', () => {
  const plain = '  @Test\n  void shouldA() {}\n';
  const long = '  @Test\n  @Tag("long")\n  void shouldB() {}\n';

  assert.deepEqual(tiers(plain, false), []);
  assert.deepEqual(tiers(plain, true), ['integration']);
  assert.deepEqual(tiers(`  @Tag("slow")\n${plain}`, false), ['integration']);
  assert.deepEqual(tiers(`@Tag("long")\n${plain}`, true), ['long']);
  assert.deepEqual(tiers(plain + long, false), ['long']);
  assert.deepEqual(tiers(`@Tag("slow")\n${long}`, false), ['long']);
  assert.deepEqual(tiers(`@Tag("slow")\n${plain}${long}`, false), ['integration', 'long']);
});

it('should share the time of a batch among the classes that ran together', () => {
  const reports = [{ className: 'A', start: 0, end: 40 }, { className: 'B', start: 0, end: 20 }, { className: 'Isolated', start: 50, end: 60 }];

  assert.deepEqual([...shareTime(reports, 100)], [['A', 60], ['B', 20], ['Isolated', 20]]);
});

it('should let a recorded time fall at once, and rise slowly unless the class has changed', () => {
  const after = (seconds, unproven) => {
    const row = { name: 'row', seconds: 100, unproven };
    recordPass(row, seconds, 'commit');
    return row.seconds;
  };

  assert.deepEqual([after(40, false), after(300, false), after(300, true)], [40, 125, 300]);
});
