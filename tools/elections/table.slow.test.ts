import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { newestLts } from '#core/base/facts/versions';
import { electionTimes, simulateElections } from '#core/engines/elections/election-times';
import { tablePath, tableSource, usualQuestions } from './table';

describe('the table of election times', () => {
  it('is what the Raft engine gives today', () => {
    assert.equal(readFileSync(tablePath, 'utf8'), tableSource(newestLts), 'Run `npm run elections`.');
  });

  it('holds for older defaults, and whatever the unrelated settings are', () => {
    for (const usual of usualQuestions('v5.1.0')) {
      const question = { ...usual, settings: { ...usual.settings, maxPeerDownMs: 1, storeHeartbeatMs: 1 } };
      assert.deepEqual(electionTimes(question).samples, simulateElections(question).samples);
    }
  });
});
