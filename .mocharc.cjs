const { availableParallelism } = require('node:os');
const { allTag, isLanding } = require('./tools/mocha/tiers.cjs');
const { v8Flags } = require('./tools/v8-flags.cjs');

const flags = process.env.TESTS_ARE_SLOW ? v8Flags.slowTests : v8Flags.tool;

/** One process a core, each with test files of its own. */
module.exports = {
  // `npx mocha FILE` runs the sources. `tools/mocha/main.mjs` runs a bundle.
  require: process.env.TESTS_FOLDER ? ['./tools/mocha/bundled.cjs'] : ['tsx/cjs', './tools/mocha/seed.ts'],
  // The limit finds a test that hangs. Properties that draw more cases get more time.
  // CI runs the tests beside the editor's with a lower priority, so they may wait long for a core.
  timeout:
    (process.env.TESTS_FOLDER ? 900_000 : 60_000) *
    Math.max(1, 5 * (Number(process.env.PROPERTY_FACTOR) || 0)),
  'node-option': flags.map((flag) => flag.slice('--'.length)),
  ...(isLanding && { fgrep: allTag, invert: true }),
  parallel: true,
  jobs: Math.max(2, availableParallelism()),
};
