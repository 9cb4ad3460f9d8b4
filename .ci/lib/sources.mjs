// @ts-check
// Finds the checkout's Java sources, and the test classes that `mvn test` leaves out. It needs no build.
import { createHash } from 'node:crypto';
import { existsSync, readFileSync, readdirSync } from 'node:fs';
import { basename } from 'node:path';

/**
 * One tier of a test class: its `long` tests, or its other integration tests.
 * @typedef {{ name: string, module: string, className: string, path: string, source: string, hash: string, long: boolean }} TestClass
 */

export function modules() {
  return [...readFileSync('pom.xml', 'utf8').matchAll(/<module>(.+?)<\/module>/g)].map((match) => match[1]);
}

/** @param {string} module */
export function javaSources(module) {
  const folder = `${module}/src`;
  const files = existsSync(folder) ? readdirSync(folder, { recursive: true, encoding: 'utf8' }) : [];
  return files.filter((file) => file.endsWith('.java')).map((file) => `${folder}/${file}`).sort();
}

/** @returns {TestClass[]} */
export function testClasses() {
  return modules().flatMap((module) => {
    const untaggedToo = readFileSync(`${module}/pom.xml`, 'utf8').includes('<seatkeeper.tests.integration />');
    const folder = `${module}/src/test/java/`;

    return javaSources(module).filter((path) => path.startsWith(folder) && path.endsWith('Test.java')).flatMap((path) => {
      const source = readFileSync(path, 'utf8');
      const className = path.slice(folder.length, -'.java'.length).replaceAll('/', '.');
      const name = `${basename(module)}/${basename(path, '.java')}`;
      const hash = createHash('sha256').update(source).digest('hex').slice(0, 8);
      return tiers(source, untaggedToo).map((tier) => (
        { name: tier === 'long' ? `${name}:long` : name, module, className, path, source, hash, long: tier === 'long' }));
    });
  });
}

/**
 * The tiers that a class has tests in. The formatter indents a method's annotations, but not a class's.
 * SourceRulesTest forbids the other ways to tag a test.
 * @param {string} source
 * @param {boolean} untaggedToo whether the module runs its untagged tests as integration tests
 * @returns {('integration' | 'long')[]}
 */
export function tiers(source, untaggedToo) {
  if (/^@Tag\("long"\)/m.test(source)) {
    return ['long'];
  }
  const tests = source.match(/^ +@(Test|ParameterizedTest|RepeatedTest|TestFactory)\b/gm)?.length ?? 0;
  const longTests = source.match(/^ +@Tag\("long"\)/gm)?.length ?? 0;
  const integration = untaggedToo || /^ *@Tag\("(integration|slow)"\)/m.test(source);
  const longTier = longTests > 0 ? /** @type {const} */ (['long']) : [];
  return integration && (longTests === 0 || tests > longTests) ? ['integration', ...longTier] : [...longTier];
}
