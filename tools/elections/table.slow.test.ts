import { strict as assert } from 'node:assert';
import { electionTimes, simulateElections } from '#core/engines/elections/election-times';
import { usualQuestions } from './table';

describe('the table of election times', () => {
  it('holds for older defaults, and whatever the unrelated settings are @all', () => {
    for (const usual of usualQuestions('v5.1.0')) {
      const question = { ...usual, settings: { ...usual.settings, maxPeerDownMs: 1, storeHeartbeatMs: 1 } };
      assert.deepEqual(electionTimes(question).samples, simulateElections(question).samples);
    }
  });
});
