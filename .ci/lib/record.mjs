// @ts-check
// Reads and writes .ci/tests.tsv, which has a row for everything that the rotation runs.
import { existsSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { changesSince, commitThatAdded } from './history.mjs';
import { SEED_BLOCKS, SIMULATOR_BLOCKS } from './policy.mjs';
import { testClasses } from './sources.mjs';

/**
 * @typedef {object} Row
 * @property {string} name
 * @property {number} [seconds] its share of the wall time of a batch
 * @property {string} [passed] the commit at which it last passed
 * @property {string} [hash] of its class's source at that commit
 * @property {number} [failedSeed] the seed of its last run, if that failed
 * @property {import('./sources.mjs').TestClass} [test]
 * @property {import('./history.mjs').Changes} [changes] since it passed, if Git knows that commit
 * @property {number} [days] of work since it passed or, if it never has, since it came into the record
 * @property {boolean} unproven whether it is new, or its class has changed since it passed
 */

export const RECORD = '.ci/tests.tsv';

const HEADER = 'row\tseconds\tpassed\tsource\tfailed seed';
const LINE = /^(\S+)\t(\d+|-)\t([0-9a-f]{7,40}|-)\t([0-9a-f]+|-)\t(\d+|-)$/;
const STEPS = ['unit', 'package', 'scripts', 'lint'];

/** A mistake that the reader can correct. It is printed without a stack trace. */
export class UsageError extends Error {}

/**
 * A row for every step and test class of the checkout, with what the record and Git know of it.
 * @returns {Row[]}
 */
export function readRows() {
  const recorded = readRecord();
  const commits = new Set([...recorded.values()].flatMap(({ passed }) => passed ?? []));
  const changesByCommit = new Map([...commits].map((commit) => [commit, changesSince(commit)]));

  const steps = [...STEPS, ...SIMULATOR_BLOCKS, ...SEED_BLOCKS.map(({ name }) => name)];
  const all = [...steps.map((name) => ({ name, test: undefined })), ...testClasses().map((test) => ({ name: test.name, test }))];
  const twice = all.find(({ name }, index) => all.findIndex((other) => other.name === name) < index);
  if (twice) {
    throw new UsageError(`Two test classes would both be the row ${twice.name}. Rename one.`);
  }

  return all.map(({ name, test }) => {
    const entry = recorded.get(name);
    const unproven = test ? entry?.hash !== test.hash : !entry?.passed;
    const changes = changesByCommit.get(entry?.passed ?? '');
    const added = entry && !entry.passed && commitThatAdded(`${name}\t`, RECORD);
    return { name, test, ...entry, changes, days: (added ? changesSince(added) : changes)?.days, unproven };
  });
}

function readRecord() {
  const lines = existsSync(RECORD) ? readFileSync(RECORD, 'utf8').split(/\r?\n/) : [];

  return new Map(lines.filter((line) => line !== '' && line !== HEADER).map((line) => {
    const fields = LINE.exec(line)?.map((field) => (field === '-' ? undefined : field));
    if (!fields) {
      throw new UsageError(`${RECORD} has a line that is not a row: "${line}". After a merge conflict, keep either side.`);
    }
    const [, name, seconds, passed, hash, failedSeed] = fields;
    return [name, { seconds: number(seconds), passed, hash, failedSeed: number(failedSeed) }];
  }));
}

/** @param {string | undefined} field */
function number(field) {
  return field === undefined ? undefined : Number(field);
}

/**
 * Replaces the file in one step, so that an interrupt cannot leave half of it.
 * @param {Row[]} rows
 */
export function writeRows(rows) {
  const lines = rows.map((row) => [row.name, row.seconds, row.passed, row.hash, row.failedSeed].map((field) => field ?? '-').join('\t'));
  writeFileSync(`${RECORD}.new`, `${[HEADER, ...lines.sort()].join('\n')}\n`);
  renameSync(`${RECORD}.new`, RECORD);
}

/**
 * Notes a pass. The time rises by at most a quarter per run, so that one run on a busy machine does not shrink the gate.
 * @param {Row} row
 * @param {number} seconds
 * @param {string} commit
 */
export function recordPass(row, seconds, commit) {
  const most = row.seconds === undefined || row.unproven ? Infinity : row.seconds * 1.25;
  Object.assign(row, { seconds: Math.ceil(Math.min(Math.max(seconds, 1), most)), passed: commit, hash: row.test?.hash, failedSeed: undefined });
}
