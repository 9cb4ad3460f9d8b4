// @ts-check
// The program behind .ci/rotate, which describes its arguments.
import { execFileSync } from 'node:child_process';
import { randomInt } from 'node:crypto';
import { existsSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { changesSince, head } from './history.mjs';
import { dailyBatches, rotationBatches, rowNamed, totalSeconds } from './plan.mjs';
import { ROTATION_SECONDS, SEED_BLOCKS, SIMULATOR_BLOCKS, SIMULATOR_SEEDS } from './policy.mjs';
import { RECORD, UsageError, readRows, recordPass, writeRows } from './record.mjs';
import { LOG, Runner, elapsed, main, minutes } from './runner.mjs';

/** @typedef {import('./record.mjs').Row} Row */

/** Holds the commit that the packages in this work tree were built from. */
const BUILT = 'target/ci-built';

await main(async () => {
  const words = process.argv.slice(2);
  const firstOption = words.findIndex((word) => /^-(?!h$|-(help|all|changed|long)$)/.test(word));
  const mavenOptions = firstOption < 0 ? [] : words.splice(firstOption);
  const rows = readRows();
  const selected = select(rows, words);
  const runner = new Runner(mavenOptions);
  const commit = mavenOptions.length === 0 ? cleanCommit() : undefined;
  if (!commit) {
    console.log('Nothing is recorded with uncommitted changes or options for Maven.');
  }

  /** @type {(outcomes: import('./runner.mjs').RowOutcome[], seed: number) => void} */
  const record = (outcomes, seed) => {
    if (commit && commit !== cleanCommit()) {
      throw new UsageError('The work tree changed, so this batch is not recorded. Rotate in a work tree of its own.');
    }
    for (const { row, ok, seconds } of outcomes) {
      if (ok) {
        recordPass(row, seconds, commit ?? '');
      } else {
        row.failedSeed = seed;
        console.error(`FAILED: ${row.name}, with SEATKEEPER_FIRST_SEED=${seed}`);
      }
    }
    if (commit) {
      writeRows(rows);
    }
  };

  const packages = rowNamed(rows, 'package');
  if (selected.includes(packages) || !isBuilt()) {
    console.log(`== ${minutes(elapsed())} build`);
    // Any output would recreate the log in a folder that Maven is deleting, and fail the clean.
    const cleaned = await runner.maven(['clean', '--quiet']);
    const compiled = cleaned.ok ? await runner.maven(['test', '-DskipTests']) : cleaned;
    const built = compiled.ok ? await runner.package(['-Dseatkeeper.coverage.skip']) : compiled;
    record([{ row: packages, ...built }], 1);
    if (!built.ok) {
      return false;
    }
    writeFileSync(BUILT, commit ?? '');
  }

  const waiting = rotationBatches(selected.filter((row) => row !== packages));
  const limit = words.length === 0 ? ROTATION_SECONDS : Number(words[0]) * 60;
  // The first batch always runs, so that a row longer than the whole rotation still gets its turn.
  const least = words.length === 0 ? dailyBatches(waiting) : 1;
  let done = 0;
  for (; done < waiting.length && (done < least || Number.isNaN(limit) || elapsed() + totalSeconds(waiting[done]) / 2 < limit); done++) {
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

/** Whether the packages are those of this commit, and no other build has touched the classes since. */
function isBuilt() {
  return existsSync(BUILT) && isCurrent(changesSince(readFileSync(BUILT, 'utf8')))
    && execFileSync('find', ['.', '-path', '*/target/*classes/*', '-newer', BUILT, '-print', '-quit']).length === 0;
}

/**
 * @param {Row[]} rows
 * @param {string[]} words
 */
function select(rows, words) {
  const argument = words.join(' ');
  if (/^(\d*|--all)$/.test(argument)) {
    return rows.filter((row) => !isCurrent(row.changes) || row.failedSeed !== undefined);
  }
  if (argument === '--changed') {
    return rows.filter((row) => row.unproven || row.name === 'lint');
  }
  if (argument === '--long') {
    return rows.filter((row) => row.test?.long || row.name.startsWith('seeds/'));
  }
  const unknown = words.find((word) => !rows.some(({ name }) => name === word));
  if (unknown !== undefined) {
    throw new UsageError(`${unknown} is not a row of ${RECORD}.\nusage: .ci/rotate [MINUTES | --all | --changed | --long | ROW...] [-Dproperty=value...]`);
  }
  return rows.filter(({ name }) => words.includes(name));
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
