import { strict as assert } from 'node:assert';
import { siteLevelsAmong } from '#core/input/cluster/distance-labels';

const rows: readonly (readonly [
  valueCounts: Record<string, number>,
  plannedCities: number,
  city: string | undefined,
  zone: string,
])[] = [
  [{ zone: 3, host: 9 }, 1, undefined, 'zone'],
  [{ zone: 2, rack: 6 }, 2, undefined, 'zone'],
  [{ city: 3, az: 3 }, 1, 'city', 'az'],
  [{ zone: 2, dc: 3 }, 1, 'zone', 'dc'],
  [{ zone: 2, dc: 3 }, 2, 'zone', 'dc'],
  [{ zone: 2, dc: 3 }, 3, 'zone', 'dc'],
  [{ zone: 1, dc: 3 }, 1, 'zone', 'dc'],
  [{ zone: 1, dc: 1 }, 1, undefined, 'zone'],
  [{ zone: 1, dc: 1 }, 2, 'zone', 'dc'],
  [{ zone: 3, dc: 6 }, 2, undefined, 'zone'],
];

describe('the level of the cities', () => {
  for (const [counts, planned, region, zone] of rows)
    it(`is ${region ?? 'absent'} in ${JSON.stringify(counts)} with ${planned} planned`, () => {
      assert.deepEqual(
        siteLevelsAmong(Object.keys(counts), (level) => counts[level] ?? 0, planned),
        { region, zone },
      );
    });
});
