/** What the worker needs from inside the bundle of the tests. */
import { strict as assert } from 'node:assert';
import * as fc from 'fast-check';
import { productHere } from '../cases/products';
import { runCase } from '../cases/run-case';
import { examplesSuffice } from '../mocha/runs';

/** Declares a test that fails if an acceptance case misses an expectation, or prints another screen than the stored one. */
export function declareCase(folder: string): void {
  it(folder, async () => assert.deepEqual(await runCase(folder, productHere, 'compare'), []));
}

/** Calls `listener` after each property that draws more inputs outside a landing. */
export function onCostlyProperty(listener: () => void): void {
  fc.installGlobalPlugin(() => ({
    onAllRunsComplete: ({ runConfiguration }) => {
      if (runConfiguration.plugins?.includes(examplesSuffice)) listener();
    },
  }));
}
