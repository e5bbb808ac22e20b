const { availableParallelism } = require('node:os');

/** One process a core, each with test files of its own. */
module.exports = {
  // `npx mocha FILE` runs the sources. `tools/mocha/main.mjs` runs a bundle.
  require: process.env.TESTS_FOLDER ? ['./tools/mocha/bundled.cjs'] : ['tsx/cjs', './tools/mocha/seed.ts'],
  timeout: 60_000,
  // The engines make many short-lived objects. V8's compiler has no idle core here, and inlining is most of its work.
  'node-option': ['max-semi-space-size=64', 'no-turbo-inlining'],
  parallel: true,
  jobs: Math.max(2, availableParallelism()),
};
