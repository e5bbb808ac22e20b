// Lets mocha load each test file from the bundle that `main.mjs` has made, and notes the CPU time of the file.
const { appendFileSync, existsSync, readFileSync } = require('node:fs');
const { join, relative } = require('node:path');

const folder = process.env.TESTS_FOLDER;
let [file, startSeconds] = ['', 0];

require.extensions['.ts'] = (_, path) => {
  process.setSourceMapsEnabled(true);
  const tests = require(join(folder, 'tests.cjs'));
  [file, startSeconds] = [relative('.', path), cpuSeconds()];
  tests[path]();
};

exports.mochaHooks = {
  // The reporter runs in another process, which does not get the cause of an error.
  afterEach() {
    const test = this.currentTest;
    if (test?.err?.cause)
      console.error(`\nThe cause of the failure of ${test.fullTitle()}:\n${test.err.cause}`);
  },
  afterAll() {
    appendFileSync(
      join(folder, 'times'),
      `${(cpuSeconds() - startSeconds).toFixed(1).padStart(7)} s of CPU  ${file}\n`,
    );
  },
};

/** Returns the CPU time of this process. On Linux, it includes that of the child processes that have ended. */
function cpuSeconds() {
  const { user, system } = process.cpuUsage();
  const stat = '/proc/self/stat';
  // See proc_pid_stat(5): `cutime` and `cstime` are the 14th and 15th fields after the name, in hundredths of a second.
  const children = existsSync(stat)
    ? readFileSync(stat, 'utf8').split(') ').at(-1).split(' ').slice(13, 15)
    : [];
  return (user + system) / 1e6 + children.reduce((sum, ticks) => sum + ticks / 100, 0);
}
