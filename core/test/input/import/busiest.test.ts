import { strict as assert } from 'node:assert';
import { busiestOf } from '#core/input/import/prometheus/cpu';

describe('the busiest instance in Prometheus', () => {
  for (const [what, used, cores, expected] of [
    ['of equal machines', { a: 1, b: 4, c: 1 }, { a: 8, b: 8, c: 8 }, ['b', 2]],
    ['counts by its share of its own cores', { a: 3, b: 3 }, { a: 4, b: 12 }, ['a', 2]],
    ['is not one that was removed', { a: 1, b: 3, c: 9 }, { a: 8, b: 8 }, ['b', 1.5]],
    ['is not compared with one that came later', { a: 2, b: 2 }, { a: 8, b: 8, c: 8 }, ['a', 1]],
    ['is unknown for a single one', { a: 2 }, { a: 8 }, undefined],
  ] as const)
    it(what, () => {
      const busiest = busiestOf(new Map(Object.entries(used)), new Map(Object.entries(cores)));
      assert.deepEqual(busiest && [busiest.instance, busiest.skew], expected);
    });
});
