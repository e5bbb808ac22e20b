import { strict as assert } from 'node:assert';
import { productHere } from '../cases/products';
import { runCase } from '../cases/run-case';

/** Declares a test that fails if an acceptance case misses an expectation, or prints another screen than the stored one. */
export function declareCase(folder: string): void {
  it(folder, async () => assert.deepEqual(await runCase(folder, productHere, 'compare'), []));
}
