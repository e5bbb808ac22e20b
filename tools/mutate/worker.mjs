// node worker.mjs BUNDLE CHANGED_FILE
// Runs one test file or one `case.json` of a planted copy for each message. It can run each file only once.
import { createRequire } from 'node:module';
import { dirname, resolve } from 'node:path';
import Mocha from 'mocha';
import { allTag, isLanding } from '../mocha/tiers.cjs';
import { takeChanged } from './changed.mjs';

const [bundlePath, changedFile] = process.argv.slice(2);
const tests = createRequire(import.meta.url)(bundlePath);
const { declareCase, onCostlyProperty } = tests[resolve('tools/mutate/bundled.ts')]();

let hasDrawnLess = false;
onCostlyProperty(() => {
  hasDrawnLess = true;
});

// A busy machine must not fail a test, so no test may set a time limit. The runner has one for a whole file.
Mocha.Runnable.prototype.timeout = function (ms) {
  return ms === undefined ? 0 : this;
};

process.on('message', async (task) => {
  process.send(await run(task).catch((error) => ({ failures: [String(error)], steps: [] })));
});
process.on('disconnect', () => process.exit());

/**
 * Runs the tests that have one of the `titles`, or else all of this tier. Returns the titles of those that failed, and the
 * steps, each with its time and the mutants that would change a value in it. A step without a title is the loading of the
 * file, or a hook. `leftOut` has the titles of the tests of which a landing runs nothing or only a part.
 */
function run({ file, titles, bail }) {
  const [steps, failures, leftOut] = [[], [], []];
  let startMs = performance.now();
  const endStep = (title) => {
    if (hasDrawnLess && title !== undefined) leftOut.push(title);
    steps.push({ title, changed: takeChanged(changedFile), seconds: (performance.now() - startMs) / 1000 });
    [hasDrawnLess, startMs] = [false, performance.now()];
  };
  const isWanted = (test) => {
    const title = test.fullTitle();
    if (!isLanding || !title.includes(allTag)) return titles?.includes(title) ?? true;
    leftOut.push(title);
    return false;
  };
  return new Promise((done) => {
    const mocha = new Mocha({ bail, reporter: class {} });
    mocha.suite.emit('pre-require', globalThis, file, mocha);
    if (file.endsWith('.json')) declareCase(dirname(file));
    else tests[resolve(file)]();
    keepTests(mocha.suite, isWanted);
    endStep();
    mocha
      .run(() => {
        mocha.dispose();
        done({ failures, steps, leftOut });
      })
      .on('hook end', () => endStep())
      .on('test end', (test) => endStep(test.fullTitle()))
      .on('fail', (test) => failures.push(test.fullTitle()));
  });
}

function keepTests(suite, isWanted) {
  suite.tests = suite.tests.filter(isWanted);
  for (const inner of suite.suites) keepTests(inner, isWanted);
}
