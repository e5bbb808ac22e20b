const { availableParallelism } = require('node:os');

/** One process a core, each with test files of its own. */
module.exports = {
  // `npx mocha FILE` runs the sources. `tools/mocha/main.mjs` runs a bundle.
  require: process.env.TESTS_FOLDER ? ['./tools/mocha/bundled.cjs'] : ['tsx/cjs', './tools/mocha/seed.ts'],
  timeout: 60_000,
  // The engines make many short-lived objects.
  'node-option': ['max-semi-space-size=64'],
  parallel: true,
  jobs: Math.max(2, availableParallelism()),
};
