import { strict as assert } from 'node:assert';
import { stratifiedStreams } from '#core/engines/elections/even-streams';
import { RegionGroup } from '#core/engines/elections/region-group';
import { raftstoreDefaults } from '#core/engines/raft/tikv/settings';

const settings = raftstoreDefaults('v8.5.0');

/** Sorted times until the Region serves again, whose leader is lost before or after the group has fallen asleep. */
function afterSleep(lostFirst: boolean): readonly number[] {
  const times = stratifiedStreams(1, 'sleep', 500).map((random) => {
    const group = new RegionGroup(3, settings, random);
    if (lostFirst) group.stop(1);
    group.advanceUntilAsleep(100_000);
    group.stop(1);
    for (const id of [2, 3]) group.noticeLoss(id, 1, 1 + random.below(500));
    return group.advanceUntilServing();
  });
  return times.sort((one, other) => one - other);
}

describe('a simulated Region', () => {
  it('has similar times whether its leader hibernates or is gone', () => {
    const [asleep, gone] = [afterSleep(false), afterSleep(true)];
    for (const at of [50, 125, 250, 375, 450]) {
      const apart = (asleep[at] ?? 0) - (gone[at] ?? 0);
      assert.ok(Math.abs(apart) < 600, `${at} of 500: ${apart} ms apart`);
    }
  });
});

describe('a power cut', () => {
  // The entries that stores 2 and 3 have on disk beyond those of the leader, at most.
  for (const [lost, ahead] of [
    [[1], [1, 1]],
    [
      [1, 2],
      [0, 1],
    ],
    [
      [2, 3],
      [-1, -1],
    ],
    [
      [1, 2, 3],
      [0, 0],
    ],
  ] as const) {
    it(`of stores ${lost} takes their unsynced tail, and the Region serves again`, () => {
      const groups = stratifiedStreams(1, 'power', 30).map((random) => new RegionGroup(3, settings, random));
      for (const group of groups) group.cutPower(lost);
      const most = (id: number) =>
        Math.max(...groups.map((group) => group.syncedIndex(id) - group.syncedIndex(1)));
      assert.deepEqual([most(2), most(3)], ahead);
      for (const group of groups) {
        for (const id of lost) group.restart(id);
        assert.ok(group.advanceUntilServing() < 120_000);
      }
    });
  }
});
