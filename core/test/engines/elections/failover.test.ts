import { strict as assert } from 'node:assert';
import { stratifiedStreams } from '#core/engines/elections/even-streams';
import { type Failover, simulateFailover } from '#core/engines/elections/failover';
import { raftstoreDefaults } from '#core/engines/raft/tikv/settings';

const second = 1000;
const minute = 60 * second;
const never = Number.POSITIVE_INFINITY;
const settings = raftstoreDefaults('v8.5.0');
const written: Failover = { voters: 3, survivors: 2, settings, hasWrites: true, how: 'crash' };
const asleep: Failover = { ...written, hasWrites: false };
const hanging: Failover = { ...written, how: 'hang' };

function times(failover: Failover, plays: number): readonly number[] {
  const all = stratifiedStreams(1, 'test', plays).map((random) => simulateFailover(failover, random).ms);
  return all.sort((one, other) => one - other);
}

describe('the loss of a leader, simulated with Raft', () => {
  const rows: readonly (readonly [string, Failover, number, number])[] = [
    ['written to, process ended', written, 8 * second, 25 * second],
    ['asleep, process ended', asleep, 2 * second, 25 * second],
    ['asleep, host lost', { ...asleep, how: 'silence' }, 5 * second, 40 * second],
    ['asleep, store hangs, nobody asks', { ...asleep, how: 'hang' }, 5 * minute, 16 * minute],
    [
      'store hangs, a request times out',
      { ...hanging, hang: { requestMs: 30_000, slowMs: never } },
      32 * second,
      minute,
    ],
    [
      'store hangs, nobody asks, PD wakes it',
      { ...hanging, hasWrites: false, hang: { requestMs: 30_000, slowMs: 105_000 } },
      112 * second,
      150 * second,
    ],
    ['no quorum', { ...written, survivors: 1 }, never, never],
    ['no clock', { ...written, settings: { ...settings, baseTickMs: 0 } }, never, never],
    [
      'patience of 50 s',
      { ...written, settings: { ...settings, minElectionTicks: 50, maxElectionTicks: 60 } },
      45 * second,
      61 * second,
    ],
  ];
  for (const [name, failover, least, most] of rows) {
    it(`${name}: ${least} to ${most} ms`, () => {
      for (const ms of times(failover, 40)) assert.ok(ms >= least && ms <= most, `${ms} ms`);
    });
  }

  /** Seconds, from a model of TiKV's ticks that was made apart from this one: heartbeats only, nobody sleeps. */
  const published = [
    { survivors: 2, voters: 3, min: 7.1, p10: 8.9, p50: 11.4, p90: 15.4, p99: 17.6, max: 19.0 },
    { survivors: 4, voters: 5, min: 7.1, p10: 8.5, p50: 10.1, p90: 12.9, p99: 15.5, max: 18.7 },
  ];
  for (const { survivors, voters, min, p10, p50, p90, p99, max } of published) {
    it(`is spread as published for ${survivors} of ${voters} voters${voters === 3 ? '' : ' @all'}`, () => {
      const awake = { ...settings, hibernateRegions: false };
      const played = times({ ...asleep, survivors, voters, settings: awake }, 2000);
      const near = (share: number, wanted: number, within = 0.35) => {
        const got = (played[Math.floor(share * (played.length - 1))] ?? never) / second;
        assert.ok(Math.abs(got - wanted) <= within, `${share}: ${got} for ${wanted}`);
      };
      near(0, min, 0.7);
      near(0.1, p10);
      near(0.5, p50);
      near(0.9, p90);
      near(0.99, p99, 0.7);
      near(1, max, 1.5);
    });
  }
});
