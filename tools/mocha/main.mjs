// node tools/mocha/main.mjs [--slow | --all] [--times] [PATH…]
// Runs tests from one bundle: loading the core module by module costs seconds in every process, and slows the engines.
// It runs the quick tests of a landing, and with `--slow` the slow ones. `TESTS_TIER=all` adds those that a landing leaves out.
// `--all` runs every test. `--times` lists the CPU time of each file and of each test above half a second, the longest first.
import { spawnSync } from 'node:child_process';
import { appendFileSync, mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { bundle, isSlow, testFiles, testRoots } from './bundle.mjs';

const { values: flags, positionals: paths } = parseArgs({
  options: { slow: { type: 'boolean' }, all: { type: 'boolean' }, times: { type: 'boolean' } },
  allowPositionals: true,
});

const isWanted = (file) => flags.all || isSlow(file) === (flags.slow === true);
// The long files go first, so that no core waits for one of them at the end. Those are the slow ones, and then those
// that ask for whole answers or start programs.
const isShort = (file) => /^core\/test\/(?!answers\/|commands\/)/.test(file);
const files = testFiles(paths.length > 0 ? paths : testRoots, isWanted).sort(
  (a, b) => isSlow(b) - isSlow(a) || isShort(a) - isShort(b),
);

mkdirSync('out', { recursive: true });
const folder = resolve(mkdtempSync('out/tests-'));
try {
  for (const name of ['times', 'long-tests']) writeFileSync(join(folder, name), '');
  await bundle(files, join(folder, 'tests.cjs'));
  const env = {
    ...process.env,
    TESTS_FOLDER: folder,
    TESTS_TIER: flags.all || process.env.PROPERTY_FACTOR ? 'all' : (process.env.TESTS_TIER ?? 'landing'),
    TESTS_ARE_SLOW: files.some(isSlow) ? '1' : undefined,
    // Node reads these certificates at each start, which then takes twice as long. No test needs them.
    NODE_EXTRA_CA_CERTS: undefined,
  };
  const args = ['node_modules/mocha/bin/mocha.js', '--reporter', 'tools/mocha/reporter.cjs', ...files];
  process.exitCode = spawnSync(process.execPath, args, { env, stdio: 'inherit' }).status ?? 1;
  const times = readFileSync(join(folder, 'times'), 'utf8');
  const longTests = readFileSync(join(folder, 'long-tests'), 'utf8');
  if (flags.times) console.log(`${longestFirst(times)}\n\n${longestFirst(longTests)}`);
  // `.ci/run` collects the times of all its phases in this file.
  if (process.env.TEST_TIMES) appendFileSync(process.env.TEST_TIMES, times);
} finally {
  rmSync(folder, { recursive: true, force: true });
}

function longestFirst(times) {
  const rows = times.trimEnd().split('\n');
  return rows.sort((a, b) => Number.parseFloat(b) - Number.parseFloat(a)).join('\n');
}
