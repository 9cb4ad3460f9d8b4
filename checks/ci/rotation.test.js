import assert from 'node:assert/strict';
import { it } from 'node:test';
import { SEED_BLOCKS } from '../../.ci/lib/policy.mjs';
import { Project } from './project.js';

const CHART = 'deployment-tests/ChartTest';
const IMAGE = 'deployment-tests/ImageTest';

function changedProject(test, classes) {
  const project = new Project(test, Object.keys(classes));
  Object.entries(classes).forEach(([row, fate]) => project.writeClass(row, fate));
  return { project, commit: project.commit() };
}

it('should pass every row on one commit with --all, and repeat none', async (test) => {
  const { project, commit } = changedProject(test, { [CHART]: 'changed' });

  const { status, output } = await project.run('rotation', ['--all']);
  project.commit();
  project.calls();
  await project.run('rotation', ['--all']);

  assert.equal(status, 0, output);
  assert.deepEqual(new Set(project.read('.ci/tests.tsv').match(/(?<=\t\d+\t)[\w-]+(?=\t.*\t)/g)), new Set([commit]));
  assert.deepEqual(project.calls(), []);
});

it('should give each run a fresh seed', async (test) => {
  const project = new Project(test, [CHART]);

  await project.run('rotation', [CHART]);
  await project.run('rotation', [CHART]);

  const [first, second] = project.calls().filter((call) => call.includes('ChartTest')).map((call) => call.split(' ')[0]);
  assert.notEqual(first, second);
});

it('should record a failure, and the pass beside it', async (test) => {
  const { project, commit } = changedProject(test, { [CHART]: 'FAILS', [IMAGE]: 'changed' });
  const earlier = project.row(CHART).passed;

  const { status } = await project.run('rotation', ['0']);

  assert.equal(status, 1);
  assert.deepEqual(project.row(CHART), { seconds: '1', passed: earlier, failedSeed: project.calls().at(-1).split(' ')[0] });
  assert.equal(project.row(IMAGE).passed, commit);
});

it('should run a failed row first, with the same seed, until it is fixed', async (test) => {
  const { project } = changedProject(test, { [CHART]: 'FAILS' });
  await project.run('rotation', [CHART]);
  const { failedSeed } = project.row(CHART);
  project.writeClass('runtime/NewTest');
  project.writeClass(CHART, 'fixed');
  const commit = project.commit();

  await project.run('rotation', ['0']);

  assert.match(project.calls().at(-1), new RegExp(`^${failedSeed} .*-Dit.test=ChartTest `));
  assert.deepEqual([project.row(CHART).passed, project.row(CHART).failedSeed], [commit, '-']);
});

it('should keep finished batches and blame nothing when it is interrupted', async (test) => {
  const { project, commit } = changedProject(test, { 'runtime/QuickTest': 'changed', [CHART]: 'HANGS' });
  const before = project.row(CHART);

  const { status } = await project.run('rotation', [], { interruptAt: 'hanging' });

  assert.equal(status, 130);
  assert.equal(project.row('runtime/QuickTest').passed, commit);
  assert.deepEqual(project.row(CHART), before);
});

it('should record nothing for uncommitted changes', async (test) => {
  const project = new Project(test, [CHART]);
  const before = project.read('.ci/tests.tsv');
  project.writeClass(CHART, 'changed');

  assert.equal((await project.run('rotation', [CHART])).status, 0);
  assert.equal(project.read('.ci/tests.tsv'), before);
});

it('should record nothing with options for Maven', async (test) => {
  const { project } = changedProject(test, { [CHART]: 'changed' });
  const before = project.read('.ci/tests.tsv');

  assert.equal((await project.run('rotation', ['unit', '-DskipTests'])).status, 0);
  assert.equal(project.read('.ci/tests.tsv'), before);
});

it('should stop when the work tree changes under it', async (test) => {
  const { project } = changedProject(test, { [CHART]: 'EDITS' });
  const before = project.row(CHART);

  assert.equal((await project.run('rotation')).status, 2);
  assert.deepEqual(project.row(CHART), before);
});

it('should build again only after another build has touched the classes', async (test) => {
  const project = new Project(test);
  const builds = async () => {
    await project.run('rotation', ['scripts']);
    return project.calls().filter((call) => call.includes(' clean ')).length;
  };

  assert.deepEqual([await builds(), await builds()], [1, 0]);
  project.write('node/runtime/target/classes/Other.class', '');
  assert.equal(await builds(), 1);
});

it('should run lint and the changed classes with --changed', async (test) => {
  const { project } = changedProject(test, { [CHART]: 'changed' });

  const { output } = await project.run('rotation', ['--changed']);

  assert.deepEqual(output.match(/(?<=seed \d+: ).*/g), [CHART, 'lint']);
});

it('should run long tests and seed blocks with --long, and pass options to Maven', async (test) => {
  const project = new Project(test, ['runtime/CrowdTest:long', CHART]);

  await project.run('rotation', ['--long', '-Dseatkeeper.speed-targets=true']);

  const calls = project.calls().filter((call) => call.includes('-Dit.test'));
  assert.equal(calls.length, SEED_BLOCKS.length + 1);
  assert.match(calls.at(-1), /speed-targets=true .*-Dit.test=CrowdTest -Dseatkeeper.tests.left-out=!long/);
});

it('should reject an unknown row before it builds', async (test) => {
  const project = new Project(test);

  const { status, output } = await project.run('rotation', ['ChartTest']);

  assert.equal(status, 2);
  assert.match(output, /ChartTest is not a row.*\nusage/);
  assert.deepEqual(project.calls(), []);
});
