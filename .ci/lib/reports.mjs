// @ts-check
// Reads the XML reports that Surefire and Failsafe write for each test class.
import { existsSync, readFileSync, readdirSync, statSync, utimesSync } from 'node:fs';
import { modules } from './sources.mjs';

/** @typedef {{ className: string, start: number, end: number, passed: number, failed: number, skipped: number }} Report */

/** Dates the existing reports back to 1970. A start time would not do: file times lag the clock by milliseconds. */
export function expireReports() {
  reportFiles(/./).forEach((file) => utimesSync(file, 0, 0));
}

/**
 * The reports written since `expireReports`. All times are in milliseconds.
 * @returns {Report[]}
 */
export function readReports() {
  return reportFiles(/^TEST-.*\.xml$/).map((file) => {
    const xml = readFileSync(file, 'utf8').replace(/<!\[CDATA\[.*?\]\]>/gs, '');
    const [, className, seconds] = /<testsuite [^>]*? name="([^"]*)" time="([\d.]*)/.exec(xml) ?? [];
    const tests = xml.split('<testcase ').slice(1);
    const failed = tests.filter((test) => /<(failure|error)\b/.test(test)).length;
    const skipped = tests.filter((test) => /<skipped\b/.test(test)).length;
    const end = statSync(file).mtimeMs;
    return { className, start: end - Math.max(Number(seconds) * 1000, 1), end, passed: tests.length - failed - skipped, failed, skipped };
  });
}

export function missedSpeedTargets() {
  return reportFiles(/-output\.txt$/).flatMap((file) => readFileSync(file, 'utf8').match(/^Speed target missed.*/gm) ?? []);
}

/** @param {RegExp} pattern */
function reportFiles(pattern) {
  return modules().flatMap((module) => [`${module}/target/surefire-reports`, `${module}/target/failsafe-reports`])
    .filter((folder) => existsSync(folder))
    .flatMap((folder) => readdirSync(folder).filter((name) => pattern.test(name)).map((name) => `${folder}/${name}`))
    .filter((file) => statSync(file).mtimeMs > 0);
}

/**
 * Divides the wall time of a batch among its classes. Classes that ran at the same time share that time equally, so
 * the shares of any selection add up to about the time that it takes.
 * @param {Report[]} reports
 * @param {number} seconds
 * @returns {Map<string, number>} by class name
 */
export function shareTime(reports, seconds) {
  const moments = reports.flatMap(({ start, end }) => [start, end]).sort((one, other) => one - other);
  const shares = new Map(reports.map(({ className }) => [className, 0]));
  let busy = 0;

  for (let index = 1; index < moments.length; index++) {
    const length = moments[index] - moments[index - 1];
    const running = reports.filter(({ start, end }) => start < moments[index] && end >= moments[index]);
    busy += running.length > 0 ? length : 0;
    running.forEach(({ className }) => shares.set(className, (shares.get(className) ?? 0) + length / running.length));
  }
  return new Map([...shares].map(([className, share]) => [className, seconds * share / busy]));
}
