// @ts-check
// Chooses what the gate and the rotation run. It reads no clock and no file, so a commit always gets the same plan.
import { FIXED_SET, GATE_SECONDS, PATH_RULES, ROTATION_MIN_PROGRESS_SECONDS } from './policy.mjs';
import { UsageError } from './record.mjs';

/** @typedef {import('./record.mjs').Row} Row */

/** The estimate for a row without a recorded time. */
const UNMEASURED_SECONDS = 20;

/** With more changed sources than this, the rotation runs whole-project lint first. */
const MANY_SOURCES = 400;

/** @param {Row[]} rows */
export function totalSeconds(rows) {
  return rows.reduce((sum, row) => sum + (row.seconds ?? UNMEASURED_SECONDS), 0);
}

/**
 * @param {Row[]} rows
 * @param {string} name
 */
export function rowNamed(rows, name) {
  const row = rows.find((each) => each.name === name);
  if (!row) {
    throw new UsageError(`There is no row ${name}. If its class was renamed, update .ci/lib/policy.mjs.`);
  }
  return row;
}

/**
 * The days of work that one rotation a day needs to reach every row. It grows with the tests.
 * @param {Row[]} rows
 */
export function stalenessLimit(rows) {
  return Math.ceil(totalSeconds(rows) / ROTATION_MIN_PROGRESS_SECONDS) + 1;
}

/**
 * The rows that keep the gate closed until a rotation has passed them.
 * @param {Row[]} rows
 */
export function staleRows(rows) {
  const limit = stalenessLimit(rows);
  return rows.filter((row) => (row.days ?? 0) > limit);
}

/**
 * @param {Row[]} rows
 * @param {string[]} sources all Java sources
 */
export function planGate(rows, sources) {
  const lint = rowNamed(rows, 'lint');
  const touched = new Set(lint.changes && !lint.changes.lintRules ? lint.changes.files : sources);
  const lintSources = sources.filter((source) => touched.has(source));
  const fixed = FIXED_SET.map((name) => rowNamed(rows, name));
  const changed = rows.filter((row) => row.test && row.unproven && !fixed.includes(row));

  const seconds = {
    unit: totalSeconds([rowNamed(rows, 'unit')]),
    lint: Math.ceil(totalSeconds([lint]) * lintSources.length / sources.length),
    scripts: totalSeconds([rowNamed(rows, 'scripts')]),
    package: totalSeconds([rowNamed(rows, 'package')]),
    fixed: totalSeconds(fixed),
    changed: totalSeconds(changed),
  };
  const mandatorySeconds = Object.values(seconds).reduce((sum, each) => sum + each);

  // Long tests find the least per second.
  const candidates = rows.filter((row) => row.test?.long === false && !row.unproven && !fixed.includes(row)).sort(stalestFirst);
  const latest = rows.filter((row) => row.changes).sort(stalestFirst).at(-1)?.changes?.files ?? sources;
  const spare = GATE_SECONDS - mandatorySeconds;
  const queues = [ruleQueues(candidates, () => latest), ruleQueues(candidates, (row) => row.changes?.files ?? sources)];
  const optional = queues.reduce((chosen, next) => fill(chosen, next, spare), /** @type {Row[]} */ ([]));
  const leftOut = new Set(queues.flat(2)).size - optional.length;

  return { lintSources, fixed, changed, optional, leftOut, seconds, mandatorySeconds };
}

/**
 * For each path rule, the candidates whose paths have changed. One more queue has those that name a changed class.
 * @param {Row[]} candidates
 * @param {(row: Row) => string[]} changedFiles
 */
function ruleQueues(candidates, changedFiles) {
  const byName = candidates.filter((row) => {
    const words = new Set(row.test?.source.match(/\w+/g));
    return changedFiles(row).some((file) => words.has(/(\w+)\.java$/.exec(file)?.[1] ?? ''));
  });
  return [byName, ...PATH_RULES.map(([paths, tests]) => candidates.filter((row) => (
    tests.test(`${row.test?.path}\n${row.test?.source}`) && changedFiles(row).some((file) => paths.test(file)))))];
}

/**
 * Adds rows while they fit, always from the queue that has had the least time.
 * @param {Row[]} earlier
 * @param {Row[][]} queues
 * @param {number} budget for the earlier rows and the added ones
 */
function fill(earlier, queues, budget) {
  const chosen = new Set(earlier);
  const open = queues.map((queue) => ({ waiting: [...queue], used: 0 }));
  let left = budget - totalSeconds(earlier);

  while (open.length > 0) {
    const [queue] = open.sort((one, other) => one.used - other.used);
    const row = queue.waiting.shift();
    if (!row) {
      open.shift();
    } else if (!chosen.has(row) && totalSeconds([row]) <= left) {
      chosen.add(row);
      queue.used += totalSeconds([row]);
      left -= totalSeconds([row]);
    }
  }
  return [...chosen];
}

/** @param {Row} row */
function urgency(row) {
  if (row.failedSeed !== undefined) {
    return 2;
  }
  const sources = row.changes?.files.filter((file) => file.endsWith('.java')).length ?? 0;
  return Number(row.unproven || (row.name === 'lint' && (row.changes?.lintRules !== false || sources > MANY_SOURCES)));
}

/**
 * @param {Row} one
 * @param {Row} other
 */
function stalestFirst(one, other) {
  return age(other) - age(one);
}

/** @param {Row} row */
function age(row) {
  return row.changes?.commits ?? Number.MAX_SAFE_INTEGER;
}

/**
 * Groups test classes of equal standing that can share a JVM, keeping the order as far as possible.
 * @param {Row[]} rows
 * @param {number} seconds the size at which a batch is full
 * @param {(row: Row) => string} standing
 */
export function batches(rows, seconds, standing = () => '') {
  /** @type {Row[][]} */
  const all = [];
  /** @type {Map<string, Row[]>} */
  const open = new Map();

  for (const row of rows) {
    const key = row.test ? `${row.test.module} ${row.test.long} ${standing(row)}` : row.name;
    const batch = open.get(key);
    if (batch && totalSeconds([...batch, row]) <= seconds) {
      batch.push(row);
    } else {
      all.push([row]);
      open.set(key, all[all.length - 1]);
    }
  }
  return all;
}

/**
 * Failed rows, then those that burden the gate, then all others by age.
 * @param {Row[]} rows
 */
export function rotationBatches(rows) {
  const order = [...rows].sort((one, other) => urgency(other) - urgency(one) || stalestFirst(one, other));
  return batches(order, 5 * 60, (row) => `${urgency(row)} ${row.passed} ${row.failedSeed}`);
}

/**
 * The number of batches that a daily rotation runs however long they take, which is what `stalenessLimit` relies on.
 * @param {Row[][]} waiting from `rotationBatches`
 */
export function dailyBatches(waiting) {
  let progress = 0;
  let count = 0;
  for (; count < waiting.length && progress < ROTATION_MIN_PROGRESS_SECONDS; count++) {
    progress += totalSeconds(waiting[count].filter((row) => urgency(row) === 0));
  }
  return count;
}
