import { strict as assert } from 'node:assert';
import { judgeFailovers } from '../tikv-failover';
import type { Kind } from './comparison';

/** Predicted: 20 s, from 10 to 40 s. A negative time is that of a disturbed run. */
function kindOf(measuredS: readonly number[]): Kind {
  const failure = { what: 'store', how: 'kill' } as const;
  return {
    ...failure,
    title: 'a store',
    predicted: { recoveredMs: { low: 10_000, mid: 20_000, high: 40_000 }, longestMs: 40_000, errors: [] },
    runs: measuredS.map((seconds, at) => ({
      ...failure,
      number: at + 1,
      stores: 3,
      disturbed: seconds < 0,
      allServedS: Math.abs(seconds),
      regions: [],
    })),
  };
}

describe('the suite tikv-failover', () => {
  const eight = Array<number>(8).fill(20);
  const rows = [
    ['nine of ten in the range', [...eight, 40, 41], [true, true]],
    ['eight of ten', [...eight, 9, 41], [false, true]],
    ['a middle 25 % above the median', [11, 16, 39], [true, true]],
    ['a middle 33 % above it', [11, 15, 39], [true, false]],
    ['a middle 33 % below it', [11, 30, 39], [true, false]],
    ['too few runs for a median, beside a disturbed one', [11, 11, -99], [true]],
    ['only a disturbed run', [-20], [false]],
  ] as const;
  for (const [name, measuredS, expected] of rows) {
    it(`judges ${name}`, () => {
      const verdicts = judgeFailovers([kindOf(measuredS)]).flatMap((line) => ('ok' in line ? line.ok : []));
      assert.deepEqual(verdicts, expected);
    });
  }

  it('lists every run', () => {
    assert.deepEqual(
      judgeFailovers([kindOf([12, 50, -99])]).flatMap((line) => ('note' in line ? line.note : [])),
      [
        'run 1, a store: predicted 20.0 s (10.0 s to 40.0 s), measured 12.0 s, in the range',
        'run 2, a store: predicted 20.0 s (10.0 s to 40.0 s), measured 50.0 s, outside the range',
        'run 3, a store: predicted 20.0 s (10.0 s to 40.0 s), measured 99.0 s, disturbed and left out',
      ],
    );
  });
});
