// @ts-check
// The program behind .ci/run. With `--plan` it prints the plan and checks the limits; without, it runs the plan.
import { basename } from 'node:path';
import { batches, planGate, staleRows, stalenessLimit, totalSeconds } from './plan.mjs';
import { GATE_DEADLINE_SECONDS, GATE_SECONDS } from './policy.mjs';
import { RECORD, readRows } from './record.mjs';
import { LOG, Runner, elapsed, main, minutes } from './runner.mjs';
import { javaSources, modules } from './sources.mjs';

/**
 * @typedef {import('./record.mjs').Row} Row
 * @typedef {ReturnType<typeof planGate>} Plan
 */

const OPTIONAL_BATCH_SECONDS = 120;

/** The names of more sources than this do not fit in one argument. */
const MAX_NAMED_SOURCES = 800;

await main(async () => {
  const rows = readRows();
  const plan = planGate(rows, modules().flatMap(javaSources));
  if (!process.argv.includes('--plan')) {
    return run(plan, new Runner([]));
  }

  print(plan);
  const failed = rows.filter((row) => row.failedSeed !== undefined);
  const unknown = rows.filter((row) => row.passed && !row.changes);
  if (failed.length > 0) {
    console.log(`WARNING: these rows failed in the rotation and need a fix: ${names(failed)}.`);
  }
  if (unknown.length > 0) {
    console.log(`WARNING: the history lacks the commits at which these rows passed, so their age is unknown: ${names(unknown)}.`);
  }
  // In a shallow clone, no rotation could shorten the lint.
  const problems = [...staleness(rows), ...unknown.some(({ name }) => name === 'lint') ? [] : overBudget(plan)];
  problems.forEach((problem) => console.error(problem));
  return problems.length === 0;
});

/** @param {Plan} plan */
function print(plan) {
  /** @type {(seconds: number, text: string, rows?: Row[]) => void} */
  const stage = (seconds, text, rows = []) => {
    console.log(`${minutes(seconds).padStart(6)}  ${text}`);
    rows.forEach((row) => console.log(`${minutes(totalSeconds([row])).padStart(14)}  ${row.name}`));
  };
  stage(plan.seconds.unit, 'mvn test');
  stage(plan.seconds.lint, `lint of ${plan.lintSources.length} changed Java sources`);
  stage(plan.seconds.scripts, 'checks of JavaScript and shell scripts');
  stage(plan.seconds.package, 'packages');
  stage(plan.seconds.fixed, 'fixed set', plan.fixed);
  stage(plan.seconds.changed, 'new and changed classes', plan.changed);
  stage(totalSeconds(plan.optional), `classes for changed paths; ${plan.leftOut} more are left to the rotation`, plan.optional);
  stage(plan.mandatorySeconds + totalSeconds(plan.optional), `in all, of ${minutes(GATE_SECONDS)}`);
}

/** @param {Row[]} rows */
function names(rows) {
  return rows.slice(0, 10).map(({ name }) => name).join(', ') + (rows.length > 10 ? ` and ${rows.length - 10} more` : '');
}

/** @param {Row[]} rows */
function staleness(rows) {
  const stale = staleRows(rows);
  return stale.length === 0 ? [] : [
    `${stale.length} rows have not passed in the last ${stalenessLimit(rows)} days of work: ${names(stale)}.
They take ${minutes(totalSeconds(stale))} minutes. Run .ci/rotate until they have passed, and commit ${RECORD}.`];
}

/** @param {Plan} plan */
function overBudget({ mandatorySeconds, seconds }) {
  const remedy = mandatorySeconds - seconds.changed - seconds.lint > GATE_SECONDS
    ? 'Tag slow unit tests "integration", or shorten the fixed set in .ci/lib/policy.mjs. Then run .ci/rotate unit'
    : 'Commit your changes, run .ci/rotate --changed';
  return mandatorySeconds <= GATE_SECONDS ? [] : [
    `The mandatory part takes ${minutes(mandatorySeconds)} minutes, but the budget is ${minutes(GATE_SECONDS)}.
${remedy}, and commit ${RECORD}.`];
}

/**
 * Maven's options for linting some sources while it compiles all.
 * @param {string[]} sources
 */
function lintOptions(sources) {
  if (sources.length === 0 || sources.length > MAX_NAMED_SOURCES) {
    return sources.length === 0 ? [] : ['-Plint'];
  }
  // Error Prone only takes an RE2 pattern of exclusions, without lookahead. It gets the shortest prefix of each other file's name.
  const prefixes = (/** @type {string} */ source) => [...basename(source)].map((_, last, name) => name.slice(0, last + 1).join(''));
  const kept = new Set(sources.flatMap(prefixes));
  const others = new Set(modules().flatMap(javaSources).flatMap((source) => prefixes(source).find((prefix) => !kept.has(prefix)) ?? []));
  const excluded = [...others].map((prefix) => prefix.replace('.', '[.]')).join('|');
  return ['-Plint', `-Dlint.excluded=.*/target/generated-.*|.*/(${excluded})[^/]*`, `-Dformat.files=${sources.join()}`];
}

/**
 * @param {Plan} plan
 * @param {Runner} runner
 */
async function run(plan, runner) {
  /** @type {string[]} */
  const failed = [];
  const times = ['planned  actual'];

  /** @type {<T>(name: string, planned: number, work: () => Promise<T>) => Promise<T>} */
  const stage = async (name, planned, work) => {
    const start = elapsed();
    console.log(`== ${minutes(start)} ${name}`);
    const result = await work();
    times.push(`${minutes(planned).padStart(7)} ${minutes(elapsed() - start).padStart(7)}  ${name}`);
    return result;
  };
  /** @type {(name: string, planned: number, work: () => Promise<import('./runner.mjs').Outcome>) => Promise<boolean>} */
  const step = async (name, planned, work) => {
    const { ok } = await stage(name, planned, work);
    failed.push(...ok ? [] : [name]);
    return ok;
  };
  /** @param {Row[]} rows */
  const classes = async (rows) => {
    const outcomes = rows.length === 0 ? [] : await runner.classes(rows);
    failed.push(...outcomes.filter(({ ok }) => !ok).map(({ row }) => row.name));
  };

  const lint = lintOptions(plan.lintSources);
  const built = await step('mvn test, with lint', plan.seconds.unit + plan.seconds.lint, () => runner.maven(['test', ...lint]))
    && await step('packages', plan.seconds.package, () => runner.package(lint));
  if (built) {
    await step('scripts', plan.seconds.scripts, () => runner.scripts());
    await stage('fixed set, new and changed classes', plan.seconds.fixed + plan.seconds.changed, async () => {
      const mandatory = [...plan.fixed, ...plan.changed];
      await classes(mandatory.filter(({ test }) => !test?.long));
      await classes(mandatory.filter(({ test }) => test?.long));
    });
    await stage('classes for changed paths', totalSeconds(plan.optional), async () => {
      const slowness = Math.max(elapsed() / plan.mandatorySeconds, 1);
      for (const batch of batches(plan.optional, OPTIONAL_BATCH_SECONDS)) {
        if (elapsed() + totalSeconds(batch) * slowness <= GATE_DEADLINE_SECONDS) {
          await classes(batch);
        } else {
          console.log(`Left out for lack of time: ${batch.map(({ name }) => name).join(', ')}`);
        }
      }
    });
  }

  console.log([...times, `${minutes(elapsed()).padStart(15)}  in all`, runner.totals()].join('\n'));
  if (failed.length > 0) {
    console.error(`FAILED: ${failed.join(', ')}\nSee above, ${LOG}, and each module's target/surefire-reports and target/failsafe-reports.`);
  }
  return failed.length === 0;
}
