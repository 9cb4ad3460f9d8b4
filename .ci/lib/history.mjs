// @ts-check
// Asks Git what has changed since a commit.
import { spawnSync } from 'node:child_process';

/**
 * @typedef {object} Changes
 * @property {number} commits
 * @property {number} days the number of days (UTC) on which those commits were made
 * @property {string[]} files uncommitted ones included
 * @property {boolean} lintRules whether the Java linters, their versions or their options have changed
 */

const DAY_SECONDS = 24 * 60 * 60;

/**
 * The lines that Git prints, or nothing if it fails.
 * @param {string[]} words
 */
function git(...words) {
  const result = spawnSync('git', ['-c', 'core.quotePath=false', ...words], { encoding: 'utf8', maxBuffer: Infinity });
  return result.status === 0 ? result.stdout.split('\n').filter(Boolean) : undefined;
}

export function head() {
  return git('rev-parse', 'HEAD')?.[0].slice(0, 12);
}

/**
 * The latest commit that added a text to a file, or removed it.
 * @param {string} text
 * @param {string} file
 */
export function commitThatAdded(text, file) {
  return git('log', '-1', '--format=%H', `-S${text}`, '--', file)?.[0];
}

/**
 * @param {string} commit
 * @returns {Changes | undefined} nothing unless the commit is HEAD or one of its ancestors
 */
export function changesSince(commit) {
  if (!git('merge-base', '--is-ancestor', commit, 'HEAD')) {
    return undefined;
  }
  const times = git('log', '--first-parent', '--format=%ct', `${commit}..HEAD`) ?? [];
  const untracked = git('ls-files', '--others', '--exclude-standard') ?? [];
  return {
    commits: times.length,
    days: new Set(times.map((time) => Math.floor(Number(time) / DAY_SECONDS))).size,
    files: [...git('diff', '--name-only', '--no-renames', commit, '--') ?? [], ...untracked],
    lintRules: git('diff', '--name-only', '-GXep|errorprone|nullaway|google-java-format', commit, '--', 'pom.xml')?.length !== 0,
  };
}
