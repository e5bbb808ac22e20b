/** Mocha's dots, with each failure named at once, so that nobody waits for the end of a long run to read it. */
const { reporters } = require('mocha');

const maxCharacters = 2000;

module.exports = class extends reporters.Dot {
  constructor(runner, options) {
    super(runner, options);
    runner.on('fail', (test, error) => {
      console.log(`\nFailed: ${test.fullTitle()}\n${String(error.message).slice(0, maxCharacters)}`);
    });
  }
};
