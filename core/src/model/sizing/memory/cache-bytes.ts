/** What a block cache takes of the memory that its TiKV sees. */
import { allInputs } from '../../../engines/formula/catalogue';
import { memory } from '../../../engines/formula/catalogue/memory';
import { Sheet } from '../../../engines/formula/sheet';

export interface CacheSize {
  /** What it is set to; absent where TiKV takes its share of the memory. Bytes. */
  readonly configuredBytes?: number;
  /** What the process sees: the machine's memory, or its own limit. */
  readonly memoryBytes?: number;
  /** With the engine `partitioned-raft-kv`, which takes a smaller share. */
  readonly isPartitioned?: boolean;
}

const share = new Sheet(memory, allInputs, new Map()).value('block_cache_share')?.mid ?? 0;

/** Source: TiKV, RAFTSTORE_V2_BLOCK_CACHE_RATE. */
export const partitionedShare = 0.3;

/** The share of its memory that TiKV takes for the block cache where no size is set. */
export function defaultCacheShare(isPartitioned = false): number {
  return isPartitioned ? partitionedShare : share;
}

/** What a TiKV takes: as it is set, else its share of the memory that it sees. */
export function cacheBytes({ configuredBytes, memoryBytes, isPartitioned }: CacheSize): number | undefined {
  if (configuredBytes !== undefined || memoryBytes === undefined) return configuredBytes;
  return defaultCacheShare(isPartitioned) * memoryBytes;
}
