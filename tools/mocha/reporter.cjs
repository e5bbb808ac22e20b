/** Mocha's dots, with each failure named at once. `.ci/run` repeats the lines that begin with `FAIL` at its end. */
const { relative } = require('node:path');
const { reporters } = require('mocha');

const maxCharacters = 2000;

module.exports = class extends reporters.Dot {
  constructor(runner, options) {
    super(runner, options);
    runner.on('fail', (test, error) => {
      const name = `${relative('.', test.file ?? '.')}: ${test.fullTitle()}`.replaceAll('\n', ' ');
      console.log(`\nFAIL ${name}\n${String(error.message).slice(0, maxCharacters)}`);
    });
  }
};
