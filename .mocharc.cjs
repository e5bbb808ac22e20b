const { availableParallelism } = require('node:os');

/** One process a core, each with test files of its own. */
module.exports = {
  require: ['tsx/cjs', './tools/mocha/seed.ts'],
  timeout: 60_000,
  // The engines make many short-lived objects.
  'node-option': ['max-semi-space-size=64'],
  parallel: true,
  jobs: Math.max(2, availableParallelism()),
};
