// Checks the page's modules: ESLint reads them and the examples, the TypeScript compiler their JSDoc types. Modules in
// older-modules.txt were there before these checks, and are left as they are.
import { spawnSync } from 'node:child_process';
import { readFileSync, readdirSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

process.chdir(dirname(dirname(fileURLToPath(import.meta.url))));

const older = new Set(readFileSync('checks/older-modules.txt', 'utf8').split('\n').filter(Boolean));
const modules = [...find('web/pages/src/main/resources'), ...find('node/ticketing/src/main/resources')];
const complaints = [...older].filter((file) => !modules.includes(file))
  .map((file) => `${file} is gone: take it out of checks/older-modules.txt.`);
const fresh = modules.filter((file) => !older.has(file));
for (const file of fresh) {
  if (!readFileSync(file, 'utf8').startsWith('// @ts-check\n')) {
    complaints.push(`${file} is new: begin it with the line "// @ts-check", and say its types in JSDoc.`);
  }
}
complaints.forEach((complaint) => console.error(complaint));

const read = [...fresh, ...find('examples'), ...find('checks'), ...find('verification/system-tests/src/test'),
  ...find('verification/orchestrators'), ...find('deploy/k6'), ...find('.ci')];
// A name that nothing has is a fault in older modules, too: only somebody who opens that very page would meet it.
const named = run('eslint', '--no-config-lookup', '--config', 'checks/names.config.js', ...older);
const well = [named, run('eslint', '--config', 'checks/eslint.config.js', ...read), run('tsc', '--project', 'checks'),
  run('tsc', '--project', 'checks/tsconfig.node.json'), run('tsc', '--project', 'checks/tsconfig.k6.json')];
console.log(`${fresh.length} new modules of the page, ${read.length - fresh.length} other files`);
process.exitCode = complaints.length === 0 && well.every(Boolean) ? 0 : 1;

function find(folder) {
  return readdirSync(folder, { recursive: true })
    .filter((name) => /\.m?js$/.test(name) && !name.includes('node_modules'))
    .map((name) => join(folder, name))
    .sort();
}

function run(tool, ...words) {
  return spawnSync(`checks/node_modules/.bin/${tool}`, words, { stdio: 'inherit' }).status === 0;
}
