/**
 * Models how a Region splits if it grows evenly over its keys. When a Region reaches `region-max-size`, TiKV cuts it
 * after `region-split-size`, and not in the middle. The two parts differ in size and split again at different times,
 * so Regions that began with equal sizes split in waves. Source: tikv/tikv split_check/size.rs.
 */

export interface Waves {
  readonly regions: number;
  /** The factor by which the data must grow until the next Region splits. */
  readonly untilNext: number;
}

/**
 * Returns the number of Regions that one Region has split into when its data has grown to `size`. A Region splits at
 * `maxSize`. Both sizes are in units of `region-split-size`.
 */
export function wavesOf(size: number, maxSize: number): Waves {
  // The fractions of a Region that go to the left and to the right part of a split.
  const [left, right] = [1 / maxSize, 1 - 1 / maxSize];
  let [regions, largest] = [0, 0];
  // Each pass handles one generation of splits. A Region's size depends on how many left and right parts it descends
  // from, but not on their order. Regions of equal size form one group.
  for (let groups = [{ size, count: 1 }]; groups.length > 0; ) {
    const next: typeof groups = [];
    for (const { size: groupSize, count } of groups) {
      if (groupSize < maxSize) {
        regions += count;
        largest = Math.max(largest, groupSize);
        continue;
      }
      // This group's left parts are as large as the previous group's right parts, so they join that group.
      const last = next.at(-1);
      if (last === undefined) next.push({ size: groupSize * left, count });
      else last.count += count;
      next.push({ size: groupSize * right, count });
    }
    groups = next;
  }
  return { regions, untilNext: maxSize / largest };
}
