/**
 * One level of RocksDB's leveled compaction under writes to random keys. Sizes are shares of all keys, and time is counted in
 * writes for each key. Method: Lim, Andersen, Kaminsky, "Towards Accurate and Fast Evaluation of Multi-Stage Log-structured
 * Designs", FAST 2016.
 */

/** The settings of one column family that shape its levels. */
export interface LsmSettings {
  readonly writeBufferBytes: number;
  /** Files in level 0 that start a compaction. */
  readonly l0Trigger: number;
  readonly levelBaseBytes: number;
  readonly multiplier: number;
  readonly targetFileBytes: number;
  /** With level 0. */
  readonly levels: number;
  /** The sizes follow from the last level, not from the first. */
  readonly dynamicLevelBytes: boolean;
}

/** The share of all keys in a level of `size` after it took `writes`. */
export function merged(size: number, writes: number): number {
  return size - (1 - size) * Math.expm1(-writes);
}

/**
 * The bytes at which each level between level 0 and the last one stays, the upper first. Compaction stops as soon as a level is
 * below its target, half a file on average. Source: RocksDB 7.8, VersionStorageInfo::CalculateBaseBytes.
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
 * The writes between two compactions of one key out of a level of `size`, which gets them in lots of `lot`. Compaction takes the
 * densest file, so a key range leaves with about twice the level's mean density.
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

/** Files of the lower level that reach beyond the upper file are rewritten whole. Files for each compaction; fitted to db_bench. */
const overhangFiles = 0.15;

/** Entries that compaction writes into a level of `size`, for each write. Level 0 is compacted whole, so nothing overhangs. */
export function rewrites(size: number, lot: number, isFromLevel0: boolean): number {
  return (merged(size, lot) + (isFromLevel0 ? 0 : overhangFiles * merged(0, lot))) / lot;
}
