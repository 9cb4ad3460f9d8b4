import assert from 'node:assert/strict';
import { rmSync } from 'node:fs';
import { it } from 'node:test';
import { FIXED_SET } from '../../.ci/lib/policy.mjs';
import { Project } from './project.js';

const CHART = 'deployment-tests/ChartTest';

it('should run mvn test, the packages and the fixed set with their default seeds', async (test) => {
  const project = new Project(test, [CHART]);

  const { status, output } = await project.run('gate');

  const calls = project.calls();
  assert.equal(status, 0, output);
  assert.equal(calls.length, 3);
  assert.match(calls[0], /^default .* test$/);
  assert.match(calls[1], /^default .* verify .*-DskipITs/);
  assert.match(calls[2], new RegExp(`^default .*-Dit.test=${FIXED_SET.map((row) => row.split('/')[1])} `));
  assert.ok(output.includes(`\n${FIXED_SET.length} passed, 0 failed, 0 skipped\n`), output);
});

it('should ignore a seed that the shell has exported', async (test) => {
  const project = new Project(test);

  await project.run('gate', [], { variables: { SEATKEEPER_FIRST_SEED: '123' } });

  assert.deepEqual(project.calls().map((call) => call.split(' ')[0]), ['default', 'default', 'default']);
});

for (const fate of ['FAILS', 'CRASHES']) {
  it(`should fail when a new class ${fate.toLowerCase()}, even on a slow machine`, async (test) => {
    const project = new Project(test);
    project.writeClass('runtime/NewTest:long', fate);
    project.commit();

    const { status, output } = await project.run('gate', [], { elapsed: 3600 });

    assert.equal(status, 1);
    assert.match(output, /FAILED: runtime\/NewTest:long$/m);
  });
}

it('should not blame a later batch for an earlier failure', async (test) => {
  const project = new Project(test);
  project.writeClass('replication/EarlierTest', 'FAILS');
  project.writeClass('runtime/LaterTest:long');
  project.commit();

  assert.match((await project.run('gate')).output, /FAILED: replication\/EarlierTest$/m);
});

it('should run a changed class until a rotation has passed it', async (test) => {
  const project = new Project(test, [CHART]);
  project.writeClass(CHART, 'changed');
  project.commit();
  await project.run('rotation', ['scripts']);
  project.commit();

  assert.match((await project.run('gate', ['--plan'])).output, /changed classes\n.*ChartTest/);
  await project.run('rotation', [CHART]);
  assert.doesNotMatch((await project.run('gate', ['--plan'])).output, /ChartTest/);
});

it('should run the classes for a changed path', async (test) => {
  const project = new Project(test, [CHART]);
  project.write('deploy/helm/values.yaml', 'changed');

  await project.run('gate');

  assert.match(project.calls().at(-1), /-Dit.test=ChartTest /);
});

it('should pass without the optional classes on a slow machine', async (test) => {
  const project = new Project(test, [CHART]);
  project.write('deploy/helm/values.yaml', 'changed');

  const { status, output } = await project.run('gate', [], { elapsed: 3600 });

  assert.equal(status, 0);
  assert.match(output, /Left out for lack of time: deployment-tests\/ChartTest/);
  assert.doesNotMatch(project.calls().join(), /ChartTest/);
});

it('should lint the changed sources and no others', async (test) => {
  const project = new Project(test);
  ['Change', 'ChangedNot'].forEach((name) => project.write(`node/runtime/src/main/java/${name}.java`, ''));
  project.commit();
  await project.run('rotation', ['lint']);
  project.calls();
  project.write('node/runtime/src/main/java/Changed.java', '');

  await project.run('gate');

  const [, excluded, formatted] = /-Plint -Dlint.excluded=(\S+) -Dformat.files=(\S+)/.exec(project.calls()[0]);
  const files = ['src/main/java/Changed', 'src/main/java/Change', 'src/main/java/ChangedNot', 'target/generated-sources/Changed'];
  assert.deepEqual(files.map((file) => new RegExp(`^(${excluded})$`).test(`/src/node/runtime/${file}.java`)), [false, true, true, true]);
  assert.doesNotMatch(excluded, /\(\?/, 'RE2 has no lookaround');
  assert.equal(formatted, 'node/runtime/src/main/java/Changed.java');
});

it('should lint every source after a change to the linters', async (test) => {
  const project = new Project(test);
  project.write('pom.xml', `${project.read('pom.xml')}\n<nullaway.version>2</nullaway.version>`);

  assert.match((await project.run('gate', ['--plan'])).output, new RegExp(`lint of ${project.classes} `));
});

it('should stop when the sources do not compile', async (test) => {
  const project = new Project(test);
  project.write('node/runtime/src/main/java/Changed.java', 'DOES_NOT_COMPILE');

  assert.equal((await project.run('gate')).status, 1);
  assert.equal(project.calls().length, 1);
});

it('should stop after mvn test when a unit test fails', async (test) => {
  const project = new Project(test);
  project.write('node/runtime/src/main/java/Changed.java', 'BREAKS_A_UNIT_TEST');

  assert.equal((await project.run('gate')).status, 1);
  assert.equal(project.calls().length, 1);
});

it('should refuse a mandatory part above the budget and name the remedy', async (test) => {
  const project = new Project(test, [CHART]);
  project.setSeconds(CHART, 1500);
  project.writeClass(CHART, 'changed');
  const changed = await project.run('gate', ['--plan']);
  project.setSeconds('unit', 1500);
  const grown = await project.run('gate', ['--plan']);

  assert.deepEqual([changed.status, grown.status], [1, 1]);
  assert.match(changed.output, /budget is 25:00.\nCommit your changes, run .ci\/rotate --changed/);
  assert.match(grown.output, /budget is 25:00.\nTag slow unit tests/);
});

it('should count staleness in days of work, not in idle days or commits', async (test) => {
  const project = new Project(test);
  project.day = 400;
  [1, 2, 3].forEach(() => project.commit());
  assert.equal((await project.run('gate', ['--plan'])).status, 0);

  project.day++;
  project.commit();
  const { status, output } = await project.run('gate', ['--plan']);

  assert.equal(status, 1);
  assert.match(output, /rows have not passed in the last 2 days of work.*\n.*Run .ci\/rotate/);
});

it('should count a row that has never passed as stale from the day it was added', async (test) => {
  const project = new Project(test);
  project.write('.ci/tests.tsv', project.read('.ci/tests.tsv').replace(/^scripts.*/m, 'scripts\t-\t-\t-\t7'));
  project.commit();
  assert.equal((await project.run('gate', ['--plan'])).status, 0);

  for (project.day = 1; project.day <= 3; project.day++) {
    project.commit();
  }

  assert.match((await project.run('gate', ['--plan'])).output, /days of work: unit, package, scripts,/);
});

it('should lint everything and still find changed classes without history', async (test) => {
  const project = new Project(test, [CHART]);
  project.writeClass(CHART, 'changed');
  rmSync(`${project.folder}/.git`, { recursive: true });

  const { status, output } = await project.run('gate', ['--plan']);

  assert.equal(status, 0);
  assert.match(output, new RegExp(`lint of ${project.classes} [^]*changed classes\\n.*ChartTest[^]*the history lacks`));
});

it('should name a row that failed in the rotation, and still run it for its paths', async (test) => {
  const project = new Project(test, [CHART]);
  project.write('.ci/tests.tsv', project.read('.ci/tests.tsv').replace(/(ChartTest.*)-$/m, '$17'));
  project.write('deploy/helm/values.yaml', 'changed');

  assert.match((await project.run('gate', ['--plan'])).output, /changed paths.*\n.*ChartTest[^]*need a fix: deployment-tests\/ChartTest/);
});

it('should name a damaged line of the record', async (test) => {
  const project = new Project(test);
  project.write('.ci/tests.tsv', `<<<<<<< HEAD\n${project.read('.ci/tests.tsv')}`);

  const { status, output } = await project.run('gate', ['--plan']);

  assert.equal(status, 2);
  assert.match(output, /not a row: "<<<<<<< HEAD"/);
});
