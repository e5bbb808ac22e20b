// A landing runs the tests without this tag in their title or in that of their suite. `.ci/run --all` runs the others too.
exports.allTag = '@all';

/** `main.mjs` sets this for a landing. So `npx mocha FILE` runs all tests of the file. */
exports.isLanding = process.env.TESTS_TIER === 'landing';
