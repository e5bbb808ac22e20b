/**
 * Models TiKV's checks of the block cache, the write buffers and `memory-usage-limit`. Source: tikv/tikv,
 * src/config/mod.rs, TikvConfig::validate.
 */
import { sum } from '../../../../base/collections/sum';
import { atLeast } from '../../../../base/facts/versions';
import { type Message, message, tr } from '../../../../base/messages/message';
import { type ConfigCheck, type ConfigRefusal, must, when } from '../check';
import { type EffectiveConfig, numberOf } from '../in-force';
import { printAmount, type Term } from '../terms';
import { gib, isPartitioned, mib, since } from './conditions';

const limitKey = 'memory-usage-limit';
const cacheKey = 'storage.block-cache.capacity';
const buffersKey = 'rocksdb.write-buffer-limit';
const familyKeys = ['rocksdb.defaultcf', 'rocksdb.writecf', 'rocksdb.lockcf', 'raftdb.defaultcf'].map(
  (family) => `${family}.block-cache-size`,
);
const cacheKeys = [cacheKey, ...familyKeys, ...isPartitioned.keys];
const code = 'resources/usage-limit';
const refusedSince = 'v7.3.0';

/** The defaults as fractions of the memory. Only `partitioned-raft-kv` has a default for the buffers. */
const shares = { cache: 0.45, partitionedCache: 0.3, buffers: 0.2, limit: 0.75 };

const messages = {
  aboveMemory: tr(
    'memory-usage-limit ({limit}) is above the {memory} that TiKV sees: TiKV refuses to start. Lower the limit, or remove it.',
  ),
  refused: tr('memory-usage-limit ({limit}) is below {parts}: TiKV refuses to start. {advice}'),
  exceeded: tr(
    'memory-usage-limit ({limit}) is below {parts}, so TiKV will exceed it. From v7.3 on, TiKV refuses to start. {advice}',
  ),
  usualLimit: tr('{limit} by default'),
  defaultCache: tr('the default block cache of {cache} ({share} % of {memory})'),
  cache: tr('the block cache of {cache}'),
  families: tr('the block cache of {cache} (the sum of all block-cache-size)'),
  withBuffers: tr('{cache} plus {buffers} of write buffers'),
  setCache: tr('Set storage.block-cache.capacity to {wanted}, or raise the limit.'),
  lower: tr('Lower those sizes, or raise the limit.'),
  lowerOnly: tr('Lower those sizes.'),
};

const print = (bytes: number) => printAmount(bytes, 'size');

interface Cache {
  readonly bytes: number;
  readonly from: 'families' | 'capacity' | 'default';
  readonly text: Message;
}

/**
 * Returns the size of the block cache. If three column families set their own sizes, the cache is their sum. Since
 * v7.3, that sum even overrides the capacity.
 */
function cacheOf(values: EffectiveConfig, memoryBytes: number): Cache {
  const { set, config } = values;
  const hasFamilies = familyKeys.slice(0, 3).every((key) => set.has(key));
  if (hasFamilies && (!set.has(cacheKey) || atLeast(config.version, refusedSince))) {
    const bytes = sum(familyKeys.map((key) => (set.has(key) ? numberOf(values, key) : 0)));
    return { bytes, from: 'families', text: message(messages.families, { cache: print(bytes) }) };
  }
  if (set.has(cacheKey)) {
    const bytes = numberOf(values, cacheKey);
    return { bytes, from: 'capacity', text: message(messages.cache, { cache: print(bytes) }) };
  }
  const share = isPartitioned.holds(values) ? shares.partitionedCache : shares.cache;
  const bytes = Math.floor(share * memoryBytes);
  const args = { cache: print(bytes), share: Math.round(share * 100), memory: print(memoryBytes) };
  return { bytes, from: 'default', text: message(messages.defaultCache, args) };
}

export const blockCache: Term = {
  keys: cacheKeys,
  of: (values) => {
    const { bytes, text, from } = cacheOf(values, values.machine.memoryBytes);
    const keys = { families: familyKeys, capacity: [cacheKey], default: [] }[from];
    return { value: bytes, keys, text, machine: from === 'default' ? 'memory' : undefined };
  },
};

/** Returns the size of the write buffers. An unknown default counts as 0, so the total is never overestimated. */
function buffersOf(values: EffectiveConfig, memoryBytes: number): number {
  if (values.set.has(buffersKey)) return numberOf(values, buffersKey);
  return isPartitioned.holds(values) ? Math.min(Math.floor(shares.buffers * memoryBytes), 8 * gib) || 0 : 0;
}

function partsOf(cache: Cache, buffers: number): Message {
  return buffers === 0
    ? cache.text
    : message(messages.withBuffers, { cache: cache.text, buffers: print(buffers) });
}

function aboveMemory(values: EffectiveConfig): ConfigRefusal | undefined {
  const [limit, memory] = [numberOf(values, limitKey), values.machine.memoryBytes];
  if (!(limit > memory)) return undefined;
  return {
    template: messages.aboveMemory,
    args: { limit: print(limit), memory: print(memory) },
    machine: 'memory',
  };
}

function belowCache(values: EffectiveConfig): ConfigRefusal | undefined {
  const limit = numberOf(values, limitKey);
  const memory = values.machine.leastMemoryBytes;
  const [cache, buffers] = [cacheOf(values, memory), buffersOf(values, memory)];
  if (!(cache.bytes + buffers > limit)) return undefined;
  const isRefused = atLeast(values.config.version, refusedSince);
  if (!isRefused && limit === 0) return undefined;
  const wantedMib = Math.floor(((shares.cache / shares.limit) * (limit - buffers)) / mib);
  const wanted = wantedMib > 0 && cache.from !== 'families' ? `${wantedMib}MiB` : undefined;
  const advice = wanted === undefined ? message(messages.lower) : message(messages.setCache, { wanted });
  return {
    template: isRefused ? messages.refused : messages.exceeded,
    args: { limit: print(limit), parts: partsOf(cache, buffers), advice },
    keys: [limitKey, buffersKey, ...blockCache.of(values).keys],
    machine: 'memory',
    changes: wanted === undefined ? [] : [{ key: cacheKey, value: wanted }],
    ...(isRefused ? {} : { severity: 'information' }),
  };
}

/** Checks the default limit. If no limit is set, TiKV derives it from the cache and caps it at the memory. */
function aboveUsualLimit(values: EffectiveConfig): ConfigRefusal | undefined {
  const memory = values.machine.memoryBytes;
  const [cache, buffers] = [cacheOf(values, memory), buffersOf(values, memory)];
  // The rules on block caches report a capacity that is too large by itself.
  if (values.set.has(limitKey) || (cache.from === 'capacity' && cache.bytes > memory)) return undefined;
  const ofBuffers = isPartitioned.holds(values) ? (buffers / shares.buffers) * shares.limit : 0;
  const wanted = Math.floor(Math.max((cache.bytes / shares.cache) * shares.limit, ofBuffers));
  const limit = Math.min(wanted, memory || wanted);
  if (!(cache.bytes + buffers > limit)) return undefined;
  return {
    template: messages.refused,
    args: {
      limit: message(messages.usualLimit, { limit: print(limit) }),
      parts: partsOf(cache, buffers),
      advice: message(cache.bytes + buffers > memory ? messages.lowerOnly : messages.lower),
    },
    keys: [buffersKey, ...blockCache.of(values).keys],
    machine: 'memory',
  };
}

const allKeys = [limitKey, buffersKey, ...cacheKeys];

export const memoryChecks: readonly ConfigCheck[] = [
  { keys: [limitKey], code, judge: aboveMemory },
  ...since(
    refusedSince,
    ...when(
      { keys: familyKeys, holds: (values) => cacheOf(values, 0).from === 'capacity' },
      must(cacheKey, '<=', limitKey),
    ),
  ),
  { keys: allKeys, code, judge: belowCache },
  { keys: allKeys, code, since: [refusedSince], judge: aboveUsualLimit },
];
