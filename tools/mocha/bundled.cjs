// Lets mocha load each test file from the bundle that `main.mjs` has made, and notes the CPU time of the file and of its long tests.
const { appendFileSync, existsSync, readFileSync } = require('node:fs');
const { join, relative } = require('node:path');

const folder = process.env.TESTS_FOLDER;
const longTestSeconds = 0.5;
let [file, startSeconds, testStartSeconds] = ['', 0, 0];

require.extensions['.ts'] = (_, path) => {
  process.setSourceMapsEnabled(true);
  const tests = require(join(folder, 'tests.cjs'));
  [file, startSeconds] = [relative('.', path), cpuSeconds()];
  testStartSeconds = startSeconds;
  tests[path]();
};

exports.mochaHooks = {
  afterEach() {
    const test = this.currentTest;
    // The reporter runs in another process, which does not get the cause of an error.
    if (test.err?.cause)
      console.error(`\nThe cause of the failure of ${test.fullTitle()}:\n${test.err.cause}`);
    // A test's time includes that of the hooks before it.
    const seconds = cpuSeconds() - testStartSeconds;
    testStartSeconds += seconds;
    if (seconds > longTestSeconds)
      note('long-tests', seconds, `${file}: ${test.fullTitle().replaceAll('\n', ' ')}`);
  },
  afterAll() {
    note('times', cpuSeconds() - startSeconds, file);
  },
};

function note(list, seconds, name) {
  appendFileSync(join(folder, list), `${seconds.toFixed(1).padStart(7)} s of CPU  ${name}\n`);
}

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
