/** Computes the size of TiKV's block cache, by default and from the settings. */

import { sum } from '../../../base/collections/sum';
import { atLeast } from '../../../base/facts/versions';
import { allInputs } from '../../../engines/formula/catalogue';
import { tikvMemoryFormulas } from '../../../engines/formula/catalogue/memory';
import { Sheet } from '../../../engines/formula/sheet';
import { amountIn, type InstanceSettings } from '../../../input/config/instance-settings';
import { cacheKey } from './size-keys';

/** The block cache's default fraction of the memory with the classic storage engine, taken from the memory formulas. */
const classicShare = new Sheet(tikvMemoryFormulas, allInputs, new Map()).value('block_cache_share')?.mid ?? 0;

/** The same fraction with the engine Partitioned Raft KV. Source: TiKV, RAFTSTORE_V2_BLOCK_CACHE_RATE. */
export const partitionedShare = 0.3;

/** Returns the fraction of its memory that TiKV uses for the block cache if no size is set. */
export function defaultCacheShare(isPartitioned = false): number {
  return isPartitioned ? partitionedShare : classicShare;
}

const columnFamilyKeys = ['defaultcf', 'writecf', 'lockcf'].map(
  (family) => `rocksdb.${family}.block-cache-size`,
);
const raftDbKey = 'raftdb.defaultcf.block-cache-size';

/** All settings that give the block cache a size. */
export const cacheKeys = [cacheKey, ...columnFamilyKeys, raftDbKey];

/**
 * Returns the configured size in bytes and the key that sets it, or undefined if TiKV uses its default share. Old
 * configurations give a cache size to each of RocksDB's three column families. The cache is then the sum of these
 * three sizes and RaftDB's cache size. Since v7.3, that sum applies even if `storage.block-cache.capacity` is set.
 * Source: TiKV, src/config/mod.rs, compatible_adjust.
 */
export function statedCache({
  stated,
  version,
}: InstanceSettings): { bytes: number; key: string } | undefined {
  const bytesAt = (key: string) => amountIn(stated(key)) ?? 0;
  const capacity = bytesAt(cacheKey);
  if (columnFamilyKeys.every(bytesAt) && (capacity === 0 || atLeast(version, 'v7.3.0'))) {
    const bytes = sum([...columnFamilyKeys, raftDbKey].map(bytesAt));
    return { bytes, key: 'rocksdb.*.block-cache-size' };
  }
  return capacity === 0 ? undefined : { bytes: capacity, key: cacheKey };
}

/** Returns true if the caches of the column families decide the size, whatever `storage.block-cache.capacity` says. */
export function isCacheKeyIgnored({ stated, version }: InstanceSettings): boolean {
  return columnFamilyKeys.every((key) => amountIn(stated(key))) && atLeast(version, 'v7.3.0');
}
