const { availableParallelism } = require('node:os');

/** One process a core, each with test files of its own. */
module.exports = {
  // `npx mocha FILE` runs the sources. `tools/mocha/main.mjs` runs a bundle.
  require: process.env.TESTS_FOLDER ? ['./tools/mocha/bundled.cjs'] : ['tsx/cjs', './tools/mocha/seed.ts'],
  // The limit finds a test that hangs. Properties that draw more cases get more time.
  // The slow tests run beside the editor's with a lower priority, so they may wait long for a core.
  timeout:
    (process.env.TESTS_ARE_SLOW ? 180_000 : 60_000) *
    Math.max(1, 5 * (Number(process.env.PROPERTY_FACTOR) || 0)),
  // The engines make many short-lived objects. V8's compiler has no idle core here, and inlining is most of its work:
  // it pays off only in the slow tests.
  // With a larger budget it leaves more of the functions that run only a few times alone.
  'node-option': [
    'max-semi-space-size=64',
    ...(process.env.TESTS_ARE_SLOW ? [] : ['no-turbo-inlining']),
    'interrupt-budget=600000',
    'no-flush-bytecode',
  ],
  parallel: true,
  jobs: Math.max(2, availableParallelism()),
};
