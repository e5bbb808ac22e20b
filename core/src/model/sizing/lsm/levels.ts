/**
 * Models one level of RocksDB's leveled compaction under writes to random keys. Sizes are fractions of all keys, and
 * time is counted in writes for each key. Method: Lim, Andersen, Kaminsky, "Towards Accurate and Fast Evaluation of
 * Multi-Stage Log-structured Designs", FAST 2016.
 */

/** The settings of one column family that shape its levels. */
export interface LsmSettings {
  readonly writeBufferBytes: number;
  /** The number of files in level 0 that starts a compaction. */
  readonly l0Trigger: number;
  readonly levelBaseBytes: number;
  readonly multiplier: number;
  readonly targetFileBytes: number;
  /** The number of levels, including level 0. */
  readonly levels: number;
  /** True if the target sizes are derived from the last level, instead of from the first. */
  readonly dynamicLevelBytes: boolean;
}

/** Returns the fraction of all keys in a level of `size` after it has received `writes`. */
export function merged(size: number, writes: number): number {
  return size - (1 - size) * Math.expm1(-writes);
}

/**
 * Returns the steady size in bytes of each level between level 0 and the last, top first. Compaction stops once a
 * level is below its target, by half a file on average. Source: RocksDB 7.8, VersionStorageInfo::CalculateBaseBytes.
 */
export function levelBytes(settings: LsmSettings, lastBytes: number): number[] {
  const { levelBaseBytes, multiplier, levels, targetFileBytes } = settings;
  const targets: number[] = [];
  for (let below = lastBytes; below > levelBaseBytes && targets.length < levels - 2; below /= multiplier) {
    if (settings.dynamicLevelBytes) targets.unshift(Math.max(levelBaseBytes, below / multiplier));
    else targets.push(levelBaseBytes * multiplier ** targets.length);
  }
  return targets.map((target) => target - Math.min(target, targetFileBytes) / 2);
}

/**
 * Returns the writes between two compactions of one key out of a level of `size`, which receives writes in batches of
 * `lot`. Compaction picks the densest file, so a key range leaves with about twice the level's mean density.
 */
export function lotOut(size: number, lot: number): number {
  const wanted = ((1 - size) * merged(0, lot)) / lot;
  let [low, high] = [lot, 1 / wanted];
  for (let step = 0; step < 30; step++) {
    const middle = Math.sqrt(low * high);
    if (merged(0, middle) / middle > wanted) low = middle;
    else high = middle;
  }
  return low;
}

/**
 * The extra files rewritten in each compaction, because lower files that extend beyond the upper file are rewritten
 * whole. Fitted to db_bench.
 */
const overhangFiles = 0.15;

/**
 * Returns the entries that compaction writes into a level of `size`, for each write. Level 0 is compacted whole, so
 * it has no overhang.
 */
export function rewrites(size: number, lot: number, isFromLevel0: boolean): number {
  return (merged(size, lot) + (isFromLevel0 ? 0 : overhangFiles * merged(0, lot))) / lot;
}
