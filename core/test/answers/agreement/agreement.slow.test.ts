import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { costlyRuns } from '../../../../tools/mocha/runs';
import { questions, tightRepair } from './drawn';
import { contradiction } from './stories';

describe('the commands on one cluster', () => {
  it('simulate, survive and why agree on what is unavailable and on whether copies are repaired', () => {
    fc.assert(
      fc.property(questions, (question) => assert.equal(contradiction(question), undefined)),
      // To shrink a cluster takes minutes: its files say enough.
      {
        ...costlyRuns(40, 2),
        endOnFailure: true,
        examples: [[tightRepair]],
      },
    );
    // Thousands take minutes.
  }).timeout(0);
});
