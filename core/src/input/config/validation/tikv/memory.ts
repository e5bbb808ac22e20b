/**
 * Models TiKV's start-up checks of the block cache, the write buffers and `memory-usage-limit`. Source: tikv/tikv,
 * src/config/mod.rs, TikvConfig::validate.
 */

import { sum } from '../../../../base/collections/sum';
import { atLeast } from '../../../../base/facts/versions';
import { type Message, message, tr } from '../../../../base/messages/message';
import { gib, mib } from '../../../../base/units/factors';
import { type ConfigCheck, type ConfigRefusal, must, when } from '../check';
import { type EffectiveConfig, numberOf } from '../in-force';
import { type ConfigTerm, printAmount } from '../terms';
import { isPartitioned, since } from './conditions';

const limitKey = 'memory-usage-limit';
const cacheKey = 'storage.block-cache.capacity';
const buffersKey = 'rocksdb.write-buffer-limit';
/** The old keys that size the block cache of each column family. The first three belong to the main RocksDB. */
const familyKeys = ['rocksdb.defaultcf', 'rocksdb.writecf', 'rocksdb.lockcf', 'raftdb.defaultcf'].map(
  (family) => `${family}.block-cache-size`,
);
const cacheKeys = [cacheKey, ...familyKeys, ...isPartitioned.keys];
const ruleCode = 'resources/usage-limit';
/** The first release that refuses to start if the block cache and the write buffers exceed the limit. */
const refusedSince = 'v7.3.0';

/** The defaults as fractions of the memory. Only the engine `partitioned-raft-kv` has a default for the write buffers. */
const defaultShares = { cache: 0.45, partitionedCache: 0.3, buffers: 0.2, limit: 0.75 };

const messages = {
  aboveMemory: tr(
    'memory-usage-limit ({limit}) is above the {memory} that TiKV sees: TiKV refuses to start. Lower the limit, or remove it.',
  ),
  refused: tr('memory-usage-limit ({limit}) is below {parts}: TiKV refuses to start. {advice}'),
  exceeded: tr(
    'memory-usage-limit ({limit}) is below {parts}, so TiKV will exceed it. From v7.3 on, TiKV refuses to start. {advice}',
  ),
  defaultLimit: tr('{limit} by default'),
  defaultCache: tr('the default block cache of {cache} ({share} % of {memory})'),
  cache: tr('the block cache of {cache}'),
  families: tr('the block cache of {cache} (the sum of all block-cache-size)'),
  withBuffers: tr('{cache} plus {buffers} of write buffers'),
  setCache: tr('Set storage.block-cache.capacity to {wanted}, or raise the limit.'),
  lower: tr('Lower those sizes, or raise the limit.'),
  lowerOnly: tr('Lower those sizes.'),
};

const printSize = (bytes: number) => printAmount(bytes, 'size');

interface BlockCache {
  readonly bytes: number;
  /** The source of the size: the sum of the column families, `storage.block-cache.capacity`, or the default. */
  readonly from: 'families' | 'capacity' | 'default';
  readonly text: Message;
}

/**
 * Returns the size of the block cache. If the three column families of the main RocksDB set their own sizes, the
 * cache is the sum of all families. Since v7.3, that sum even overrides `storage.block-cache.capacity`.
 */
function blockCacheOf(values: EffectiveConfig, memoryBytes: number): BlockCache {
  const { stated, config } = values;
  const hasFamilySizes = familyKeys.slice(0, 3).every((key) => stated.has(key));
  if (hasFamilySizes && (!stated.has(cacheKey) || atLeast(config.version, refusedSince))) {
    const bytes = sum(familyKeys.map((key) => (stated.has(key) ? numberOf(values, key) : 0)));
    return { bytes, from: 'families', text: message(messages.families, { cache: printSize(bytes) }) };
  }
  if (stated.has(cacheKey)) {
    const bytes = numberOf(values, cacheKey);
    return { bytes, from: 'capacity', text: message(messages.cache, { cache: printSize(bytes) }) };
  }
  const share = isPartitioned.holds(values) ? defaultShares.partitionedCache : defaultShares.cache;
  const bytes = Math.floor(share * memoryBytes);
  const args = { cache: printSize(bytes), share: Math.round(share * 100), memory: printSize(memoryBytes) };
  return { bytes, from: 'default', text: message(messages.defaultCache, args) };
}

/** The size of the block cache, as an operand for other configuration checks. */
export const blockCache: ConfigTerm = {
  keys: cacheKeys,
  of: (values) => {
    const { bytes, text, from } = blockCacheOf(values, values.machine.memoryBytes);
    const keys = { families: familyKeys, capacity: [cacheKey], default: [] }[from];
    return { value: bytes, keys, text, machine: from === 'default' ? 'memory' : undefined };
  },
};

/** Returns the size of the write buffers. An unknown default counts as 0, so the total is never overestimated. */
function writeBufferBytes(values: EffectiveConfig, memoryBytes: number): number {
  if (values.stated.has(buffersKey)) return numberOf(values, buffersKey);
  return isPartitioned.holds(values)
    ? Math.min(Math.floor(defaultShares.buffers * memoryBytes), 8 * gib) || 0
    : 0;
}

function describeCacheAndBuffers(cache: BlockCache, buffers: number): Message {
  return buffers === 0
    ? cache.text
    : message(messages.withBuffers, { cache: cache.text, buffers: printSize(buffers) });
}

/** Reports a limit that is above the machine's memory. */
function checkLimitAboveMemory(values: EffectiveConfig): ConfigRefusal | undefined {
  const [limit, memory] = [numberOf(values, limitKey), values.machine.memoryBytes];
  // An unknown size is NaN. Unlike `<=`, the negated `>` is true for NaN, so nothing is reported then.
  if (!(limit > memory)) return undefined;
  return {
    template: messages.aboveMemory,
    args: { limit: printSize(limit), memory: printSize(memory) },
    machine: 'memory',
  };
}

/** Reports a limit that is below the block cache plus the write buffers. */
function checkLimitBelowCache(values: EffectiveConfig): ConfigRefusal | undefined {
  const limit = numberOf(values, limitKey);
  // Use the lower bound of the memory. For a Pod without a memory limit, that is its request.
  const memory = values.machine.leastMemoryBytes;
  const [cache, buffers] = [blockCacheOf(values, memory), writeBufferBytes(values, memory)];
  if (!(cache.bytes + buffers > limit)) return undefined;
  const isRefused = atLeast(values.config.version, refusedSince);
  if (!isRefused && limit === 0) return undefined;
  // Suggest a cache of 60 % of what the limit leaves after the buffers. That is the ratio of the defaults, 0.45 /
  // 0.75.
  const suggestedCacheMib = Math.floor(
    ((defaultShares.cache / defaultShares.limit) * (limit - buffers)) / mib,
  );
  const suggestedCache =
    suggestedCacheMib > 0 && cache.from !== 'families' ? `${suggestedCacheMib}MiB` : undefined;
  const advice =
    suggestedCache === undefined
      ? message(messages.lower)
      : message(messages.setCache, { wanted: suggestedCache });
  return {
    template: isRefused ? messages.refused : messages.exceeded,
    args: { limit: printSize(limit), parts: describeCacheAndBuffers(cache, buffers), advice },
    keys: [limitKey, buffersKey, ...blockCache.of(values).keys],
    machine: 'memory',
    changes: suggestedCache === undefined ? [] : [{ key: cacheKey, value: suggestedCache }],
    ...(isRefused ? {} : { severity: 'information' }),
  };
}

/**
 * Reports if the block cache plus the write buffers exceed the default limit. If no limit is set, TiKV scales one up
 * from the cache or the buffers, using the ratios in `defaultShares`, and caps it at the machine's memory.
 */
function checkDefaultLimit(values: EffectiveConfig): ConfigRefusal | undefined {
  const memory = values.machine.memoryBytes;
  const [cache, buffers] = [blockCacheOf(values, memory), writeBufferBytes(values, memory)];
  // Skip the check if the cache's stated capacity alone exceeds the memory. The block cache rules report that.
  if (values.stated.has(limitKey) || (cache.from === 'capacity' && cache.bytes > memory)) return undefined;
  const limitFromBuffers = isPartitioned.holds(values)
    ? (buffers / defaultShares.buffers) * defaultShares.limit
    : 0;
  const uncappedLimit = Math.floor(
    Math.max((cache.bytes / defaultShares.cache) * defaultShares.limit, limitFromBuffers),
  );
  const limit = Math.min(uncappedLimit, memory || uncappedLimit);
  if (!(cache.bytes + buffers > limit)) return undefined;
  return {
    template: messages.refused,
    args: {
      limit: message(messages.defaultLimit, { limit: printSize(limit) }),
      parts: describeCacheAndBuffers(cache, buffers),
      advice: message(cache.bytes + buffers > memory ? messages.lowerOnly : messages.lower),
    },
    keys: [buffersKey, ...blockCache.of(values).keys],
    machine: 'memory',
  };
}

const allKeys = [limitKey, buffersKey, ...cacheKeys];

export const memoryChecks: readonly ConfigCheck[] = [
  { keys: [limitKey], code: ruleCode, judge: checkLimitAboveMemory },
  ...since(
    refusedSince,
    ...when(
      // Compare `storage.block-cache.capacity` with the limit only if that key decides the cache's size. `from` does
      // not depend on the memory, so pass 0.
      { keys: familyKeys, holds: (values) => blockCacheOf(values, 0).from === 'capacity' },
      must(cacheKey, '<=', limitKey),
    ),
  ),
  { keys: allKeys, code: ruleCode, judge: checkLimitBelowCache },
  { keys: allKeys, code: ruleCode, since: [refusedSince], judge: checkDefaultLimit },
];
