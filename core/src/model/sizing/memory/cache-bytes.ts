/** Computes the size of TiKV's block cache, by default and from the settings. */

import { sum } from '../../../base/collections/sum';
import { atLeast } from '../../../base/facts/versions';
import { allInputs } from '../../../engines/formula/catalogue';
import { memory } from '../../../engines/formula/catalogue/memory';
import { Sheet } from '../../../engines/formula/sheet';
import { amountIn, type InstanceSettings } from '../../../input/config/instance-settings';

const share = new Sheet(memory, allInputs, new Map()).value('block_cache_share')?.mid ?? 0;

/** The default share with the partitioned engine. Source: TiKV, RAFTSTORE_V2_BLOCK_CACHE_RATE. */
export const partitionedShare = 0.3;

/** Returns the fraction of its memory that TiKV uses for the block cache if no size is set. */
export function defaultCacheShare(isPartitioned = false): number {
  return isPartitioned ? partitionedShare : share;
}

const capacityKey = 'storage.block-cache.capacity';
const familyKeys = ['defaultcf', 'writecf', 'lockcf'].map((family) => `rocksdb.${family}.block-cache-size`);
const raftKey = 'raftdb.defaultcf.block-cache-size';

/** All settings that give the block cache a size. */
export const cacheKeys = [capacityKey, ...familyKeys, raftKey];

/**
 * Returns the configured size in bytes and its key, or undefined if TiKV uses its default share. If all three column
 * families have a size, as in old files, the cache is their sum. Since v7.3 that sum even overrides the capacity.
 * Source: TiKV, src/config/mod.rs, compatible_adjust.
 */
export function statedCache({
  stated,
  version,
}: InstanceSettings): { bytes: number; key: string } | undefined {
  const bytesAt = (key: string) => amountIn(stated(key)) ?? 0;
  const capacity = bytesAt(capacityKey);
  if (familyKeys.every(bytesAt) && (capacity === 0 || atLeast(version, 'v7.3.0'))) {
    const bytes = sum([...familyKeys, raftKey].map(bytesAt));
    return { bytes, key: 'rocksdb.*.block-cache-size' };
  }
  return capacity === 0 ? undefined : { bytes: capacity, key: capacityKey };
}
