// Lets mocha load each test file from the bundle that `main.mjs` has made, and notes how long the file takes.
const { appendFileSync } = require('node:fs');
const { join, relative } = require('node:path');

const folder = process.env.TESTS_FOLDER;
let [file, startMs] = ['', 0];

require.extensions['.ts'] = (_, path) => {
  process.setSourceMapsEnabled(true);
  const tests = require(join(folder, 'tests.cjs'));
  [file, startMs] = [relative('.', path), performance.now()];
  tests[path]();
};

exports.mochaHooks = {
  // Mocha lists the failures only at the end, which the slow tests reach after many minutes.
  afterEach() {
    const test = this.currentTest;
    if (process.env.TESTS_ARE_SLOW && test?.isFailed())
      console.error(`\nFAILED ${file}: ${test.fullTitle()}\n${test.err?.message}\n${test.err?.cause ?? ''}`);
  },
  afterAll() {
    appendFileSync(
      join(folder, 'times'),
      `${((performance.now() - startMs) / 1000).toFixed(1).padStart(7)} s  ${file}\n`,
    );
  },
};
