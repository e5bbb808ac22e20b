// Runs one test file or one `case.json` for each message, with one mutant switched on or with none.
import { readFileSync } from 'node:fs';
import { createRequire } from 'node:module';
import { dirname, resolve } from 'node:path';
import { compileFunction } from 'node:vm';
import { parentPort, workerData } from 'node:worker_threads';
import Mocha from 'mocha';
import { isLazy, operations, opposites } from './operators.mjs';
import { cpuSeconds } from './runner.mjs';

const { bundlePath, operators } = workerData;
const evaluate = compileFunction(readFileSync(bundlePath, 'utf8'), ['module', 'require', '__dirname']);
const sites = operators.map((operator) => ({
  right: operations[operator],
  wrong: operations[opposites.get(operator)],
  isLazy: isLazy(operator),
}));
let [tests, active, reached, changed] = [undefined, undefined, [], []];

globalThis.plantedSwitch = (index, a, b) => {
  const site = sites[index];
  if (index === active) return site.wrong(a, b);
  const value = site.right(a, b);
  reached[index] = true;
  // The right side of `&&` and `||` may have effects, so it cannot be tried. Those count as changed wherever they run.
  changed[index] ||= site.isLazy || !Object.is(value, site.wrong(a, b));
  return value;
};

// A busy machine must not fail a test, so no test may set a time limit. The main thread limits the CPU time instead.
Mocha.Runnable.prototype.timeout = function (ms) {
  return ms === undefined ? 0 : this;
};

parentPort.on('message', async ({ file, titles, mutant }) => {
  [reached, changed] = [sites.map(() => false), sites.map(() => false)];
  // Each mutant gets new modules, because their caches hold the results of the one before.
  if (tests === undefined || mutant !== active) {
    active = mutant;
    const module = {};
    evaluate(module, createRequire(bundlePath), dirname(bundlePath));
    tests = module.exports;
  }
  const result = await run(file, titles).catch((error) => ({ failure: String(error) }));
  parentPort.postMessage({ reached, ...result });
});

/**
 * Runs the tests with these titles, or all, until one fails. Returns the steps, each with its cost and the mutants that
 * would change a value in it. A step without a title is the loading of the file, or a hook.
 */
function run(file, titles) {
  const steps = [];
  let [failure, start] = [undefined, cpuSeconds()];
  const endStep = (title) => {
    steps.push({ title, changed, seconds: cpuSeconds() - start });
    [changed, start] = [sites.map(() => false), cpuSeconds()];
  };
  return new Promise((done) => {
    const mocha = new Mocha({ bail: true, reporter: class {} });
    if (titles)
      mocha.grep(new RegExp(`^(?:${titles.map((title) => title.replace(/\W/g, '\\$&')).join('|')})$`));
    mocha.suite.emit('pre-require', globalThis, file, mocha);
    if (file.endsWith('.json')) tests[resolve('tools/mutate/case-test.ts')]().declareCase(dirname(file));
    else tests[resolve(file)]();
    endStep();
    mocha
      .run(() => {
        mocha.dispose();
        done({ failure, steps });
      })
      .on('hook end', () => endStep())
      .on('test end', (test) => endStep(test.fullTitle()))
      .on('fail', (test) => {
        failure = test.fullTitle();
      });
  });
}
