import { strict as assert } from 'node:assert';
import { toEnd } from '#core/base/steps';
import { layingOut } from '#core/simulator/pd/layout/regions';
import { World } from '#core/simulator/pd/world';
import { Costs } from '#core/simulator/writes/costs';
import { type KeyRangeState, Pieces } from '#core/simulator/writes/pieces';
import { loadStreams } from '#core/simulator/writes/streams';
import { zoned } from '../../cluster-of';
import { describedWithPlan } from '../../described';

// A row has 200 B, and each of its two index entries 50 B. Each key costs 1000 µs of CPU.
const part = { table: 't', dataClass: 0, tails: 0, partitions: 1, bytes: 0, regions: 1 };
const parts = [
  { ...part, isRows: true, entryBytes: 200, entries: 1 },
  { ...part, isRows: false, entryBytes: 50, entries: 2 },
];
const plan = 'formulas: { tikv_key_cost: 1 ms, tikv_cpu_error: 1 }';

describe('a load of 1200 B/s', () => {
  const rows: readonly (readonly [
    what: string,
    table: string | undefined,
    ranges: Partial<KeyRangeState>[],
    rates: number[],
    microsecondsPerByte: number[],
  ])[] = [
    ['is divided by size', undefined, [{ bytes: 3e6 }, { bytes: 1e6 }], [900, 300], [1000 / 200, 1000 / 50]],
    ['is divided equally among empty ranges', undefined, [], [600, 600], [1000 / 200, 1000 / 50]],
    [
      'skips a dropped range',
      undefined,
      [{ bytes: 3e6, isDropped: true }, { bytes: 1e6 }],
      [1200],
      [1000 / 50],
    ],
    ['writes whole rows to a table', 't', [], [800, 400], [3000 / 300]],
    ['writes nothing to a dropped table', 't', [{ isDropped: true }, { isDropped: true }], [], []],
  ];
  for (const [what, table, ranges, rates, microsecondsPerByte] of rows)
    it(what, () => {
      const described = describedWithPlan(zoned(3, 1), plan);
      const world = new World(described, toEnd(layingOut(described, 1)));
      const pieces = new Pieces(world, parts, described.view.config.regionLimits, {
        diskPerByte: 1,
        copyBytes: 1,
      });
      for (const [index, range] of pieces.ranges.entries()) Object.assign(range, ranges[index]);
      const streams = loadStreams({ table, bytesPerSecond: 1200, toMs: 1000 }, pieces, new Costs(described));
      assert.deepEqual(
        streams.flatMap(({ offered, targets }) => targets.map(({ share }) => offered * share)),
        rates,
      );
      assert.deepEqual(
        streams.map(({ cpuPerByte }) => Math.round(1e6 * cpuPerByte)),
        microsecondsPerByte,
      );
    });
});
