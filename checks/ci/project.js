// A small Git repository for the CI scripts to run in, with a Maven that only writes test reports.
import { execFileSync, spawn } from 'node:child_process';
import { createHash } from 'node:crypto';
import { once } from 'node:events';
import { existsSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { FIXED_SET, SEED_BLOCKS, SIMULATOR_BLOCKS } from '../../.ci/lib/policy.mjs';

const MODULES = ['engine/replication', 'verification/simulation', 'node/ticketing', 'node/runtime', 'verification/system-tests', 'verification/deployment-tests'];

/** A word in a class's source decides what becomes of it. */
const MAVEN = `#!/bin/sh
mkdir -p target
echo "\${SEATKEEPER_FIRST_SEED-default} $*" >>calls
for word; do
  case $word in
    -Dit.test=*) classes=$(echo "\${word#*=}" | sed 's/#.*//' | tr , ' ') ;;
    clean) case $* in *--quiet*) ;; *) echo "[ERROR] Failed to delete target: its log is in use"; exit 1 ;; esac ;;
    test)
      ! grep -rq DOES_NOT_COMPILE --include=*.java . || exit 1
      ! grep -rq BREAKS_A_UNIT_TEST --include=*.java . || echo "[ERROR] There are test failures." ;;
  esac
done
for class in $classes; do
  source=$(echo */*/src/test/java/$class.java)
  case $(cat $source) in
    *CRASHES*) continue ;;
    *HANGS*) echo hanging; exec tail -f /dev/null ;;
    *EDITS*) echo edited >notes.txt ;;
    *FAILS*) result='<failure message="wrong"/>' ;;
    *) result='<system-out><![CDATA[<error>]]></system-out>' ;;
  esac
  reports=\${source%/src/*}/target/failsafe-reports
  mkdir -p $reports
  echo "<testsuite version=\\"3\\" name=\\"$class\\" time=\\"0.1\\"><testcase name=\\"a\\">$result</testcase></testsuite>" >$reports/TEST-$class.xml
  echo "$result" >>$reports/failsafe-summary.xml
done
[ -z "$classes" ] || ! grep -sq '<failure' */*/target/failsafe-reports/failsafe-summary.xml || echo "[ERROR] There are test failures."
`;

export class Project {
  folder = mkdtempSync(join(tmpdir(), 'ci-test-'));
  day = 0;
  hashes = new Map();

  /** Every row has passed in a second, on the commit before HEAD. */
  constructor(test, classes = []) {
    test.after(() => rmSync(this.folder, { recursive: true }));
    this.git('init', '--quiet');
    this.write('pom.xml', MODULES.map((module) => `<module>${module}</module>`).join('\n'));
    MODULES.forEach((module) => this.write(`${module}/pom.xml`, ''));
    this.write('.gitignore', 'target/\ncalls\n');
    this.write('bin/mvn', MAVEN);
    this.write('.ci/check-scripts', '#!/bin/sh\n');
    this.write('seatkeeper', '#!/bin/sh\n');
    const classRows = new Set([...FIXED_SET, ...SEED_BLOCKS.map(({ of }) => of), ...classes]);
    classRows.forEach((row) => this.writeClass(row));
    this.classes = classRows.size;

    const commit = this.commit();
    const rows = ['unit', 'package', 'scripts', 'lint', ...SIMULATOR_BLOCKS, ...SEED_BLOCKS.map(({ name }) => name), ...classRows];
    this.write('.ci/tests.tsv', rows.map((row) => `${row}\t1\t${commit}\t${this.hashes.get(row) ?? '-'}\t-\n`).join(''));
    this.commit();
  }

  write(path, text) {
    mkdirSync(dirname(join(this.folder, path)), { recursive: true });
    writeFileSync(join(this.folder, path), text, { mode: 0o755 });
  }

  read(path) {
    return existsSync(join(this.folder, path)) ? readFileSync(join(this.folder, path), 'utf8') : '';
  }

  writeClass(row, text = '') {
    const [module, name, tier = 'integration'] = row.split(/[/:]/);
    const source = `@Tag("${tier}")\nclass ${name} {${text}}\n`;
    this.write(`${MODULES.find((each) => each.endsWith(module))}/src/test/java/${name}.java`, source);
    this.hashes.set(row, createHash('sha256').update(source).digest('hex').slice(0, 8));
  }

  git(...words) {
    const date = `${1_800_000_000 + this.day * 86_400} +0000`;
    const env = { ...process.env, GIT_COMMITTER_DATE: date, GIT_CONFIG_GLOBAL: '/dev/null' };
    return execFileSync('git', ['-c', 'user.name=a', '-c', 'user.email=a@b.example', ...words], { cwd: this.folder, env, encoding: 'utf8', stdio: 'pipe' }).trim();
  }

  commit() {
    this.git('add', '--all');
    this.git('commit', '--quiet', '--allow-empty', '--message', 'change');
    return this.git('rev-parse', '--short=12', 'HEAD');
  }

  row(name) {
    const [, seconds, passed, , failedSeed] = this.read('.ci/tests.tsv').split('\n').find((line) => line.startsWith(`${name}\t`)).split('\t');
    return { seconds, passed, failedSeed };
  }

  setSeconds(name, seconds) {
    this.write('.ci/tests.tsv', this.read('.ci/tests.tsv').replace(new RegExp(`^${name}\t\\d+`, 'm'), `${name}\t${seconds}`));
  }

  /** The calls of Maven since this was last asked, each with its seed first. */
  calls() {
    const calls = this.read('calls').split('\n').filter(Boolean);
    this.write('calls', '');
    return calls;
  }

  /** Runs gate or rotation, as if `elapsed` seconds had already passed. */
  async run(program, words = [], { elapsed = 0, interruptAt, variables } = {}) {
    const env = { ...process.env, ...variables, PATH: `${this.folder}/bin:${process.env.PATH}`, CI_SETUP_SECONDS: String(elapsed) };
    const child = spawn('node', [fileURLToPath(new URL(`../../.ci/lib/${program}.mjs`, import.meta.url)), ...words], { cwd: this.folder, env });
    let output = '';
    [child.stdout, child.stderr].forEach((stream) => stream.on('data', (text) => {
      output += text;
      if (interruptAt && String(text).includes(interruptAt)) {
        child.kill('SIGINT');
      }
    }));
    const [status] = await once(child, 'close');
    return { status, output };
  }
}
