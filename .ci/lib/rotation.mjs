// @ts-check
// The program behind .ci/rotate, which describes its arguments.
import { execFileSync } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { changesSince, head } from './history.mjs';
import { rotationBatches, rotationOrder, rowNamed, totalSeconds } from './plan.mjs';
import { ROTATION_SECONDS, SEED_BLOCKS, SIMULATOR_BLOCKS, SIMULATOR_SEEDS } from './policy.mjs';
import { RECORD, UsageError, readRows, recordPass, writeRows } from './record.mjs';
import { LOG, Runner, elapsed, main, minutes } from './runner.mjs';

/** @typedef {import('./record.mjs').Row} Row */

/** Holds the commit that the packages in this work tree were built from. */
const BUILT = 'target/ci-built';

await main(async () => {
  const words = process.argv.slice(2);
  const mavenOptions = words.filter((word) => /^-[^-]/.test(word));
  const commit = cleanCommit();
  const { rows } = readRows();
  const { selected, seconds } = select(rows, words.filter((word) => !mavenOptions.includes(word)));
  const runner = new Runner(mavenOptions);
  if (!commit) {
    console.log('The work tree has uncommitted changes, so nothing will be recorded.');
  }

  /** @type {(outcomes: import('./runner.mjs').RowOutcome[], seed: number) => void} */
  const record = (outcomes, seed) => {
    for (const { row, ok, seconds: taken } of outcomes) {
      if (ok) {
        recordPass(row, taken, commit ?? '');
      } else {
        row.failedSeed = seed;
        console.error(`FAILED: ${row.name}, with SEATKEEPER_FIRST_SEED=${seed}`);
      }
    }
    if (commit && commit === cleanCommit()) {
      writeRows(rows);
    }
  };

  const packages = rowNamed(rows, 'package');
  if (selected.includes(packages) || !existsSync(BUILT) || !isCurrent(changesSince(readFileSync(BUILT, 'utf8')))) {
    console.log(`== ${minutes(elapsed())} build`);
    const compiled = await runner.maven(['clean', 'test', '-DskipTests'], 1);
    const built = compiled.ok ? await runner.package(['-Dseatkeeper.coverage.skip']) : compiled;
    record([{ row: packages, ...built }], 1);
    if (!built.ok) {
      return false;
    }
    writeFileSync(BUILT, commit ?? '');
  }

  const waiting = rotationBatches(rotationOrder(selected.filter((row) => row !== packages)));
  let done = 0;
  // The first batch always runs, so that a row longer than the whole rotation still gets its turn.
  for (; done < waiting.length && (done === 0 || elapsed() + totalSeconds(waiting[done]) / 2 < seconds); done++) {
    const batch = waiting[done];
    // A fresh seed could hide a failure.
    const seed = batch[0].failedSeed ?? randomInt(2, 1_000_000_000);
    console.log(`== ${minutes(elapsed())} seed ${seed}: ${batch.map(({ name }) => name).join(', ')}`);
    record(batch[0].test ? await runner.classes(batch, seed) : [{ row: batch[0], ...await step(batch[0].name, seed, rows, runner) }], seed);
  }

  const ran = waiting.slice(0, done).flat();
  const failed = ran.filter((row) => row.failedSeed !== undefined);
  console.log(`${ran.length} rows ran in ${minutes(elapsed())} minutes; ${waiting.slice(done).flat().length} are left.${commit ? ` Commit ${RECORD}.` : ''}`);
  if (failed.length > 0) {
    console.error(`FAILED: ${failed.map(({ name }) => name).join(', ')}\nSee above and ${LOG}. These rows stay first until they pass.`);
  }
  return failed.length === 0;
});

/**
 * Whether nothing but the record has changed.
 * @param {import('./history.mjs').Changes | undefined} changes
 */
function isCurrent(changes) {
  return changes?.files.every((file) => file.startsWith(RECORD)) ?? false;
}

function cleanCommit() {
  return isCurrent(changesSince('HEAD')) ? head() : undefined;
}

/**
 * @param {Row[]} rows
 * @param {string[]} words
 */
function select(rows, words) {
  const due = rows.filter((row) => !isCurrent(row.changes) || row.failedSeed !== undefined);
  const argument = words.join(' ');
  if (/^\d*$/.test(argument)) {
    return { selected: due, seconds: argument === '' ? ROTATION_SECONDS : Number(argument) * 60 };
  }
  if (argument === '--all') {
    return { selected: due, seconds: Infinity };
  }
  if (argument === '--long') {
    return { selected: rows.filter((row) => row.test?.long || row.name.startsWith('seeds/')), seconds: Infinity };
  }
  const unknown = words.find((word) => !rows.some(({ name }) => name === word));
  if (unknown !== undefined) {
    throw new UsageError(`${unknown} is not a row of ${RECORD}.\nusage: .ci/rotate [MINUTES | --all | --long | ROW...] [-Dproperty=value...]`);
  }
  return { selected: rows.filter(({ name }) => words.includes(name)), seconds: Infinity };
}

/**
 * Runs a row that is not a test class.
 * @param {string} name
 * @param {number} seed
 * @param {Row[]} rows
 * @param {Runner} runner
 */
async function step(name, seed, rows, runner) {
  const block = SEED_BLOCKS.find((each) => each.name === name);
  if (block) {
    const options = [block.option, '-Dseatkeeper.tests.integration=', '-Dseatkeeper.tests.timeout=1h'];
    const outcome = await runner.integration([rowNamed(rows, block.of).test ?? []].flat(), seed, block.method, options);
    return { ...outcome, ok: outcome.ok && outcome.reports.some(({ passed }) => passed > 0) };
  }
  if (SIMULATOR_BLOCKS.includes(name)) {
    return runner.command(['./seatkeeper', 'simulate', '--seed', String(seed), '--seeds', String(SIMULATOR_SEEDS)], seed);
  }
  if (name === 'scripts') {
    return runner.scripts(seed);
  }
  // Naming a test makes Maven compile the modules that have only integration tests, too.
  const lint = ['test-compile', '-Plint', '-Dtest=none', '-Dseatkeeper.phase.process-classes=none'];
  return inCleanCopy((folder) => runner.maven(name === 'lint' ? lint : ['test'], seed, folder));
}

/**
 * Runs a build in a copy of the sources, so that it takes as long as in the gate and leaves the packages alone.
 * @param {(folder: string) => Promise<import('./runner.mjs').Outcome>} build
 */
async function inCleanCopy(build) {
  const folder = mkdtempSync(join(tmpdir(), 'seatkeeper-ci-'));
  execFileSync('sh', ['-c', 'git ls-files -z --cached --others --exclude-standard | tar c --null --ignore-failed-read -T - | tar x -C "$0"', folder]);
  const outcome = await build(folder);
  if (outcome.ok) {
    rmSync(folder, { recursive: true });
  } else {
    console.error(`The failed build is in ${folder}.`);
  }
  return outcome;
}
