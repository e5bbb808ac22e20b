import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { electionTimes } from '#core/engines/elections/election-times';
import type { FailoverQuestion } from '#core/engines/elections/questions';
import { raftstoreDefaults } from '#core/engines/raft/tikv/settings';
import { runs } from '../../../../tools/mocha/runs';

const never = Number.POSITIVE_INFINITY;
const settings = raftstoreDefaults('v8.5.0');
const crash: FailoverQuestion = { settings, voters: 3, survivors: 2, how: 'crash' };
const shares = [0.1, 0.5, 0.9];

function assertNear(got: readonly number[], wanted: readonly number[], within: number): void {
  const isNear = got.every(
    (ms, at) => ms === wanted[at] || Math.abs(ms / 1000 - (wanted[at] ?? never)) <= within,
  );
  assert.ok(isNear, `${got} ms for ${wanted} s`);
}

describe('how long Regions are without a leader', () => {
  /** Seconds within which a tenth, half and nine tenths of the Regions serve again. */
  const rows: readonly (readonly [string, Partial<FailoverQuestion>, readonly number[]])[] = [
    ['written to, process ended', { idleShare: 0 }, [9.5, 12, 15.8]],
    ['asleep, process ended', { idleShare: 1 }, [3.5, 6.2, 10.2]],
    ['half of them asleep', {}, [4.3, 9.6, 14.5]],
    ['host lost', { how: 'silence' }, [11.4, 15.6, 20.3]],
    ['two stores of five', { voters: 5, survivors: 3 }, [4.2, 9.3, 13.5]],
    ['one store of five', { voters: 5, survivors: 4 }, [4, 8.9, 12.3]],
    [
      'ticks of 100 ms',
      { settings: { ...settings, baseTickMs: 100, maxLeaderLeaseMs: 900 } },
      [0.7, 1.1, 1.5],
    ],
    ['no quorum', { survivors: 1 }, [never, never, never]],
  ];
  for (const [name, change, wanted] of rows) {
    it(name, () => assertNear(shares.map(electionTimes({ ...crash, ...change }).quantile), wanted, 1));
  }

  it('is the same for the same question, on every machine', () => {
    const { samples } = electionTimes(crash);
    assert.equal(electionTimes({ ...crash }).samples, samples);
    assert.deepEqual([samples.length, samples[0], samples[100], samples.at(-1)], [200, 3170, 9708, 17_991]);
  });

  it('returns the first and the last sample for the shares 0 and 1', () => {
    const { samples, quantile: at } = electionTimes(crash);
    assert.deepEqual([at(0), at(1 - 2 ** -32), at(1)], [samples[0], samples.at(-1), samples.at(-1)]);
  });

  it('elects nobody while the old leader may hold its lease, whatever the settings', () => {
    const drawn = fc.record({
      heartbeatTicks: fc.integer({ min: 1, max: 4 }),
      more: fc.integer({ min: 2, max: 14 }),
      baseTickMs: fc.integer({ min: 100, max: 2000 }),
      voters: fc.constantFrom(3, 5),
    });
    const holds = fc.property(drawn, ({ heartbeatTicks, more, baseTickMs, voters }) => {
      const electionTicks = heartbeatTicks + more;
      const maxLeaderLeaseMs = (electionTicks - 1) * baseTickMs;
      const given = { ...settings, heartbeatTicks, electionTicks, baseTickMs, maxLeaderLeaseMs };
      const question = { ...crash, settings: given, voters, survivors: voters - 1, idleShare: 0 };
      const [first = 0] = electionTimes(question).samples;
      // The last write came up to a tick before the loss.
      return first >= maxLeaderLeaseMs - baseTickMs;
    });
    // The shortest timeout has only three values to draw from, so many elections begin as early as they may.
    fc.assert(holds, {
      ...runs(10),
      examples: [[{ heartbeatTicks: 1, more: 2, baseTickMs: 1000, voters: 3 }]],
    });
  });
});

describe('how long after stores are back Regions serve', () => {
  /** Voters, those that kept running, those that come back; seconds as above. */
  const rows: readonly (readonly [number, number, number, readonly number[]])[] = [
    [3, 1, 1, [10.5, 14, 19.8]],
    [3, 0, 2, [11, 13, 17]],
    [3, 0, 3, [10.3, 12.1, 15.3]],
    [5, 2, 1, [10.5, 13, 18]],
    [1, 0, 1, [0, 0, 0]],
    [3, 2, 1, [0, 0, 0]],
    [5, 1, 1, [never, never, never]],
  ];
  for (const [voters, survivors, returning, wanted] of rows) {
    it(`${returning} back to ${survivors} of ${voters}`, () => {
      assertNear(shares.map(electionTimes({ settings, voters, survivors, returning }).quantile), wanted, 1.5);
    });
  }

  it('is never less than the election timeout, during which a restarted store refuses to vote', () => {
    for (const electionTicks of [10, 20, 40]) {
      const longer = { ...settings, electionTicks };
      const [first = 0] = electionTimes({ settings: longer, voters: 3, survivors: 1 }).samples;
      assert.ok(first >= electionTicks * 1000, `${first} ms`);
    }
  });
});
