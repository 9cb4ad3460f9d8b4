// @ts-check
// Runs the commands of the gate and the rotation, and keeps their output and totals.
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { appendFileSync, mkdirSync, rmSync } from 'node:fs';
import { constants } from 'node:os';
import { createInterface } from 'node:readline';
import { stripVTControlCharacters } from 'node:util';
import { UsageError } from './record.mjs';
import { expireReports, missedSpeedTargets, readReports, shareTime } from './reports.mjs';
import { modules } from './sources.mjs';

/**
 * @typedef {import('./record.mjs').Row} Row
 * @typedef {{ ok: boolean, seconds: number, reports: import('./reports.mjs').Report[] }} Outcome
 * @typedef {{ row: Row, ok: boolean, seconds: number }} RowOutcome
 */

export const LOG = 'target/ci.log';

export class Runner {
  /** @type {import('node:child_process').ChildProcess | undefined} */
  #child;
  #totals = { passed: 0, failed: 0, skipped: 0 };
  #options;

  /** @param {string[]} options for every call of Maven */
  constructor(options) {
    this.#options = [...process.env.CI_TEMP ? [`-Dseatkeeper.tests.temp=${process.env.CI_TEMP}`] : [], ...options];
    rmSync(LOG, { force: true });
    for (const signal of /** @type {const} */ (['SIGINT', 'SIGTERM', 'SIGHUP'])) {
      process.on(signal, () => {
        // The command has its own process group, so that the nodes and browsers of its tests stop with it.
        if (this.#child?.pid) {
          process.kill(-this.#child.pid, 'SIGTERM');
        }
        process.exit(128 + constants.signals[signal]);
      });
    }
  }

  /**
   * Runs a command. Prints all that it says, except Maven's routine lines.
   * @param {string[]} words
   * @param {number} [seed] the tests' first seed; without one they use their default, as in a contributor's `mvn test`
   * @param {string} folder
   * @returns {Promise<Outcome>}
   */
  async command(words, seed, folder = '.') {
    expireReports();
    const start = Date.now();
    // An undefined value also removes a seed that the caller's shell has exported.
    const env = { ...process.env, SEATKEEPER_FIRST_SEED: seed?.toString() };
    const child = spawn('sh', ['-c', 'exec "$@" 2>&1', 'sh', ...words], { cwd: folder, env, detached: true, stdio: ['ignore', 'pipe', 'inherit'] });
    let errors = false;
    this.#child = child;
    log(`$ ${seed === undefined ? '' : `SEATKEEPER_FIRST_SEED=${seed} `}${words.join(' ')}`);
    createInterface({ input: child.stdout }).on('line', (raw) => {
      const line = stripVTControlCharacters(raw);
      log(line);
      errors ||= line.startsWith('[ERROR]');
      if ((line !== '' && !line.startsWith('[INFO]')) || /Tests run:|FAILURE/.test(line)) {
        console.log(line);
      }
    });
    const [status] = await once(child, 'close');
    this.#child = undefined;

    const reports = readReports();
    for (const report of reports) {
      this.#totals.passed += report.passed;
      this.#totals.failed += report.failed;
      this.#totals.skipped += report.skipped;
    }
    missedSpeedTargets().forEach((line) => console.log(line));
    const ok = status === 0 && !errors && reports.every(({ failed }) => failed === 0);
    return { ok, seconds: (Date.now() - start) / 1000, reports };
  }

  /**
   * Maven goes on after a failed test, so that one run shows the failures of all modules.
   * @param {string[]} words
   * @param {number} [seed]
   * @param {string} [folder]
   */
  maven(words, seed, folder) {
    return this.command(['mvn', '-B', '--no-transfer-progress', '-Dmaven.test.failure.ignore', ...this.#options, ...words], seed, folder);
  }

  /**
   * Runs the checks of everything that is not Java.
   * @param {number} [seed]
   */
  scripts(seed) {
    return this.command(['.ci/check-scripts'], seed);
  }

  /**
   * Builds the packages and the remaining test classes, after `mvn test`.
   * @param {string[]} options
   */
  package(options) {
    return this.maven(['verify', '-Pafter-test', '-DskipITs', ...options]);
  }

  /**
   * Runs integration tests on the built packages, one module at a time.
   * @param {import('./sources.mjs').TestClass[]} tests of one tier
   * @param {number} [seed]
   * @param {string} method if only one is to run
   * @param {string[]} options
   */
  integration(tests, seed, method = '', options = []) {
    // Failsafe adds to an earlier run's summary, whose failures would then count against this one.
    modules().forEach((module) => rmSync(`${module}/target/failsafe-reports/failsafe-summary.xml`, { force: true }));
    // Most long tests start clusters of processes. Four at a time starve each other on two cores.
    const tier = tests[0].long ? ['-Dseatkeeper.tests.left-out=!long', '-Dseatkeeper.tests.at-once=2'] : ['-Dseatkeeper.tests.left-out=long'];
    return this.maven(['verify', '-T1', '-Pafter-test,after-package',
      '-pl', [...new Set(tests.map(({ module }) => module))].join(), '-am',
      `-Dit.test=${tests.map(({ className }) => className).join()}${method && `#${method}`}`,
      ...tier, ...options], seed);
  }

  /**
   * @param {Row[]} rows test classes of one tier
   * @param {number} [seed]
   * @returns {Promise<RowOutcome[]>}
   */
  async classes(rows, seed) {
    const { ok, seconds, reports } = await this.integration(rows.flatMap(({ test }) => test ?? []), seed);
    const shares = shareTime(reports, seconds);
    const outcomes = rows.map((row) => {
      const report = reports.find(({ className }) => className === row.test?.className);
      return { row, ok: report !== undefined && report.passed > 0 && report.failed === 0, seconds: shares.get(row.test?.className ?? '') ?? 0 };
    });
    // A failure that no class owns, such as a JVM that crashes on exit, counts against all of them.
    return !ok && outcomes.every((outcome) => outcome.ok) ? outcomes.map((outcome) => ({ ...outcome, ok })) : outcomes;
  }

  totals() {
    return `${this.#totals.passed} passed, ${this.#totals.failed} failed, ${this.#totals.skipped} skipped`;
  }
}

/** @param {string} line */
function log(line) {
  // `mvn clean` removes the folder.
  mkdirSync('target', { recursive: true });
  appendFileSync(LOG, `${line}\n`);
}

/** The seconds since the calling script started. */
export function elapsed() {
  return Number(process.env.CI_SETUP_SECONDS ?? 0) + process.uptime();
}

/** @param {number} seconds */
export function minutes(seconds) {
  return `${Math.floor(Math.round(seconds) / 60)}:${String(Math.round(seconds) % 60).padStart(2, '0')}`;
}

/**
 * Runs a program. It exits with 1 if a check failed, and with 2 after a mistake in its use.
 * @param {() => Promise<boolean>} program
 */
export async function main(program) {
  try {
    process.exitCode = await program() ? 0 : 1;
  } catch (error) {
    if (!(error instanceof UsageError)) {
      throw error;
    }
    console.error(error.message);
    process.exitCode = 2;
  }
}
