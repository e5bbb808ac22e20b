import { strict as assert } from 'node:assert';
import { type RaftstoreSettings, raftstoreDefaults } from '#core/engines/raft/tikv/settings';
import {
  chooseForcedLeader,
  forceLeaderMs,
  recoveryStages,
  type Survivor,
} from '#core/engines/raft/tikv/unsafe-recovery';

describe('a forced leader', () => {
  const rows: readonly (readonly [string, Partial<RaftstoreSettings>, boolean, number])[] = [
    ['gathers votes for nine ticks', { hibernateRegions: false }, false, 9000],
    ['waits for the leader that it remembers in its sleep', {}, false, 28_000],
    ['waits as long as its election timeout may be', { maxElectionTicks: 60 }, false, 68_000],
    ['is a learner, whatever it remembers', {}, true, 9000],
  ];
  for (const [name, change, isLearner, ms] of rows) {
    it(name, () => assert.equal(forceLeaderMs({ ...raftstoreDefaults('v8.5.0'), ...change }, isLearner), ms));
  }
});

describe('unsafe recovery', () => {
  const none = { onlyOnTiFlash: 0, merging: 0, withoutQuorum: 0, emptyRanges: 0 };

  it('runs the necessary steps in order', () => {
    assert.deepEqual(recoveryStages(none), ['collect reports', 'finished']);
    assert.deepEqual(recoveryStages({ ...none, withoutQuorum: 3, emptyRanges: 1 }), [
      'collect reports',
      'force leaders',
      'demote failed voters',
      'create empty Regions',
      'exit force leaders',
      'finished',
    ]);
    assert.deepEqual(recoveryStages({ ...none, emptyRanges: 1 }), [
      'collect reports',
      'create empty Regions',
      'finished',
    ]);
  });

  it('prefers a voter to a learner as the leader, and TiKV to TiFlash', () => {
    const voter: Survivor = { store: 3, isTiFlash: false, isLearner: false };
    const learner = { ...voter, store: 2, isLearner: true };
    const columns = { ...voter, store: 1, isTiFlash: true };
    assert.equal(chooseForcedLeader([learner, columns, { ...voter, store: 4 }, voter]), voter);
    assert.equal(chooseForcedLeader([columns, learner]), learner);
    assert.equal(chooseForcedLeader([]), undefined);
  });
});
