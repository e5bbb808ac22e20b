/**
 * Models how a Region splits if it grows evenly over its keys. When it reaches `region-max-size`, TiKV cuts it after
 * `region-split-size` and not in the middle, so Regions that began equal split in waves. Source: tikv/tikv
 * split_check/size.rs.
 */

export interface Waves {
  readonly regions: number;
  /** The factor by which the data must grow until the next Region splits. */
  readonly untilNext: number;
}

/** Returns the Regions that result from one Region growing to `size`. Sizes are multiples of the split size. */
export function wavesOf(size: number, maxSize: number): Waves {
  const [left, right] = [1 / maxSize, 1 - 1 / maxSize];
  let [regions, largest] = [0, 0];
  // Regions with the same numbers of left and right cuts have the same size, whatever the order of the cuts.
  for (let alike = [{ size, count: 1 }]; alike.length > 0; ) {
    const next: typeof alike = [];
    for (const { size: own, count } of alike) {
      if (own < maxSize) {
        regions += count;
        largest = Math.max(largest, own);
        continue;
      }
      const last = next.at(-1);
      if (last === undefined) next.push({ size: own * left, count });
      else last.count += count;
      next.push({ size: own * right, count });
    }
    alike = next;
  }
  return { regions, untilNext: maxSize / largest };
}
