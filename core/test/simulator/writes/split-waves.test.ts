import { strict as assert } from 'node:assert';
import { wavesOf } from '#core/simulator/writes/split-waves';

/** The same, Region by Region. */
function leaves(size: number): number[] {
  return size < 1.5 ? [size] : [...leaves((size * 2) / 3), ...leaves(size / 3)];
}

describe('a Region that grows evenly', () => {
  for (const [size, regions] of [
    [1.49, 1],
    [1.51, 2],
    [2.24, 2],
    [2.26, 3],
    [3.4, 4],
  ] as const)
    it(`is ${regions} at ${size} times the split size`, () =>
      assert.equal(wavesOf(size, 1.5).regions, regions));

  it('splits as in a simulation of each single Region', () => {
    for (let size = 0.9; size < 3000; size *= 1.37) {
      const { regions, untilNext } = wavesOf(size, 1.5);
      assert.equal(regions, leaves(size).length, `at ${size}`);
      assert.equal(leaves(size * untilNext * 0.999).length, regions);
      assert.ok(leaves(size * untilNext * 1.001).length > regions);
    }
  });
});
