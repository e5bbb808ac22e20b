import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { runs } from '../../../../tools/mocha/runs';
import { contradictions } from './one-judge';
import { realistic } from './realistic';

describe('one judge', () => {
  it('check, size, survive, simulate and why give the same marks and figures', () => {
    // Shrinking a cluster takes minutes, and the drawn values say enough.
    fc.assert(
      fc.property(realistic, (drawn) => assert.deepEqual(contradictions(drawn), [])),
      { ...runs(500), endOnFailure: true },
    );
  }).timeout(0);
});
