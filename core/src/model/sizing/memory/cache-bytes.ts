/** The size of TiKV's block cache: by default, and as the settings give it. */

import { sum } from '../../../base/collections/sum';
import { atLeast } from '../../../base/facts/versions';
import { allInputs } from '../../../engines/formula/catalogue';
import { memory } from '../../../engines/formula/catalogue/memory';
import { Sheet } from '../../../engines/formula/sheet';
import { amountIn, type InstanceSettings } from '../../../input/config/instance-settings';

const share = new Sheet(memory, allInputs, new Map()).value('block_cache_share')?.mid ?? 0;

/** Source: TiKV, RAFTSTORE_V2_BLOCK_CACHE_RATE. */
export const partitionedShare = 0.3;

/** The share of its memory that TiKV takes for the block cache where no size is set. */
export function defaultCacheShare(isPartitioned = false): number {
  return isPartitioned ? partitionedShare : share;
}

const capacityKey = 'storage.block-cache.capacity';
const familyKeys = ['defaultcf', 'writecf', 'lockcf'].map((family) => `rocksdb.${family}.block-cache-size`);
const raftKey = 'raftdb.defaultcf.block-cache-size';

/** All settings that give the block cache a size. */
export const cacheKeys = [capacityKey, ...familyKeys, raftKey];

/**
 * Bytes, and the key that gives them. Undefined where TiKV takes its share of the memory. Where the three column families
 * have a size each, as old files do, their sum is the cache. Since v7.3 it even replaces the capacity.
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
