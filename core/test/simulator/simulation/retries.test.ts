import { strict as assert } from 'node:assert';
import type { Gap } from '#core/simulator/simulation/gaps';
import { servedMs } from '#core/simulator/simulation/retries';
import { describedBy } from '../../cluster-of';

const never = Number.POSITIVE_INFINITY;

/** Returns when a Region is served whose leader is lost at 1 s and replaced at 11 s. Each random wait is the shortest. */
function served(gap: Partial<Gap>, settings = '') {
  return servedMs(
    {
      regionId: 1,
      share: 1,
      fromMs: 1000,
      toMs: 11_000,
      wokenEndMs: never,
      medianEndMs: 9000,
      hasKeptQuorum: true,
      loss: 'hang',
      leaderStoreId: 1,
      leaderBackMs: never,
      ...gap,
    },
    describedBy(`server_configs: { tikv: { raftstore: { ${settings} } } }\ntikv_servers: [{ host: a }]`),
    { below: () => 0, unit: () => 0 },
  );
}

describe('the retries of a client', () => {
  it('start 3 s after a loss of power, and double their pauses up to a cap', () =>
    assert.deepEqual(served({ loss: 'power' }), {
      low: 9000,
      mid: 1000 + 3000 + (100 + 200 + 400 + 800 + 1600 + 6 * 2000) / 2,
      high: 11_000 + 20_000,
    }));

  // By TiKV's defaults, a stale-peer check runs every 5 min, and an election starts within 20 ticks of 1 s.
  for (const [settings, seconds] of [
    ['', 3 * 300 + 20],
    ['peer-stale-state-check-interval: 1m', 3 * 60 + 20],
    ['hibernate-regions: false, raft-base-tick-interval: 5s', 20 * 5],
    // The client leaves a hanging leader after two timeouts of 30 s.
    ['hibernate-regions: false', 2 * 30],
  ] as const)
    it(`end within ${seconds} s of a hang and 20 s of back-off, with ${settings || 'the defaults'}`, () =>
      assert.equal(served({}, settings).high, 1000 * (1 + seconds + 20)));

  it('end within 20 s of the return of a hanging leader', () =>
    assert.equal(served({ leaderBackMs: 100_000 }).high, 120_000));
});
