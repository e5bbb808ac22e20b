/**
 * Models one level of RocksDB's leveled compaction under writes to random keys. A `size` is a fraction of all keys.
 * Writes are counted relative to the number of keys, so 1 means as many writes as there are keys. Method: Lim,
 * Andersen, Kaminsky, "Towards Accurate and Fast Evaluation of Multi-Stage Log-structured Designs", FAST 2016.
 */

/** The settings of one column family that shape its levels. */
export interface LsmSettings {
  readonly writeBufferBytes: number;
  /** The number of files in level 0 that starts a compaction. */
  readonly l0Trigger: number;
  readonly levelBaseBytes: number;
  /** The size of a level divided by the size of the level above it. */
  readonly multiplier: number;
  readonly targetFileBytes: number;
  /** The number of levels, including level 0. */
  readonly levels: number;
  /** True if the target sizes are derived from the last level, instead of from the first. */
  readonly dynamicLevelBytes: boolean;
}

/** Returns the new size of a level after it has received `writes`. Only writes to keys that it lacks make it grow. */
export function sizeAfterMerge(size: number, writes: number): number {
  return size - (1 - size) * Math.expm1(-writes);
}

/**
 * Returns the steady size in bytes of each level between level 0 and the last, top first. Each is half a file below
 * its target, because compaction removes whole files until the level is below the target. Source: RocksDB 7.8,
 * VersionStorageInfo::CalculateBaseBytes.
 */
export function levelBytes(settings: LsmSettings, lastBytes: number): number[] {
  const { levelBaseBytes, multiplier, levels, targetFileBytes } = settings;
  const targets: number[] = [];
  for (
    let lowerLevelBytes = lastBytes;
    lowerLevelBytes > levelBaseBytes && targets.length < levels - 2;
    lowerLevelBytes /= multiplier
  ) {
    if (settings.dynamicLevelBytes) targets.unshift(Math.max(levelBaseBytes, lowerLevelBytes / multiplier));
    else targets.push(levelBaseBytes * multiplier ** targets.length);
  }
  return targets.map((target) => target - Math.min(target, targetFileBytes) / 2);
}

/**
 * Returns the size of the batches that a level passes down, if it receives batches of `batch` writes. That is the
 * number of writes between two compactions of one key. Compaction picks the densest file, so a key range is compacted
 * when it has about twice the level's mean density.
 */
export function outgoingBatch(size: number, batch: number): number {
  // In the steady state, keys leave the level as fast as new keys enter it. Bisect for the outgoing batch that has this
  // many distinct keys per write.
  const targetKeysPerWrite = ((1 - size) * sizeAfterMerge(0, batch)) / batch;
  let [low, high] = [batch, 1 / targetKeysPerWrite];
  for (let step = 0; step < 30; step++) {
    const middle = Math.sqrt(low * high);
    if (sizeAfterMerge(0, middle) / middle > targetKeysPerWrite) low = middle;
    else high = middle;
  }
  return low;
}

/**
 * The extra files that each compaction rewrites, because a file of the lower level is rewritten whole even if it
 * overlaps only in part. The value is fitted to db_bench.
 */
const overhangFiles = 0.15;

/**
 * Returns the write amplification of a level of `size`: the entries that compaction writes into it per incoming write.
 * Writes arrive in batches of `batch`. Level 0 is compacted whole, so `overhangFiles` does not apply to a compaction
 * from it.
 */
export function rewritesPerWrite(size: number, batch: number, isFromLevel0: boolean): number {
  return (
    (sizeAfterMerge(size, batch) + (isFromLevel0 ? 0 : overhangFiles * sizeAfterMerge(0, batch))) / batch
  );
}
