import { sum } from '../../base/collections/sum';
import { atLeast } from '../../base/facts/versions';
import { message, type Template } from '../../base/messages/message';
import { asMap, asScalar } from '../../base/text/tree/walk';
import { printBytes } from '../../base/units/print';
import { sharedConfig } from '../../input/config/component-maps';
import { type InstanceSettings, instanceSettings } from '../../input/config/instance-settings';
import { isPartitionedEngine } from '../../input/config/storage-engine';
import { findPath } from '../../input/formats/keys';
import { defaultCacheShare } from '../../model/sizing/memory/cache-bytes';
import { exampleTopology } from '../example';
import { memoryLimit } from '../k8s/block-cache';
import { podSetsOf } from '../k8s/pod-sets';
import { related } from '../messages';
import type { Rule, Violation } from '../rule';
import { findSetting } from '../settings';

const limitKey = 'memory-usage-limit';
const cacheKey = 'storage.block-cache.capacity';
const buffersKey = 'rocksdb.write-buffer-limit';

const topology = (...more: string[]) =>
  exampleTopology({ version: 'v8.5.0', tikvConfig: [`${limitKey}: 24GiB`, ...more] });

export const usageLimit: Rule = {
  code: 'resources/usage-limit',
  severity: 'error',
  title: {
    en: 'memory-usage-limit does not fit the cache or the memory',
    'zh-cn': 'memory-usage-limit 与 block cache 或内存不匹配',
  },
  why: {
    en: '`memory-usage-limit` does not make the block cache smaller. Without `storage.block-cache.capacity` the cache is 45 % of the memory \
that TiKV sees. With `partitioned-raft-kv` it is 30 %, and `rocksdb.write-buffer-limit` is 20 %, at most 8 GiB. Since v7.3, TiKV refuses to \
start if the cache and the write buffers together are above the limit. Earlier versions start and exceed the limit; there it is information.\n\n\
TiKV also refuses a limit above its memory. The memory comes from the Pod’s limit, `resource_control` or the plan.',
    'zh-cn':
      '`memory-usage-limit` 不会缩小 block cache。未设置 `storage.block-cache.capacity` 时，block cache 为 TiKV 可见内存的 45%；使用 \
`partitioned-raft-kv` 时为 30%，另有 `rocksdb.write-buffer-limit` 占 20%（最多 8 GiB）。自 v7.3 起，两者之和超过该限制时 TiKV 拒绝启动；更早的版本可以\
启动，但内存会超出限制，此时仅作为信息提示。\n\n该限制大于可用内存时，TiKV 同样拒绝启动。内存大小取自 Pod 的 limits、`resource_control` 或规划文件。',
  },
  sources: ['tikv/tikv: src/config/mod.rs, TikvConfig::validate and DbConfig::optimize_for'],
  liveCheck: `mysql -e "SHOW CONFIG WHERE type = 'tikv' AND name IN ('${limitKey}', '${cacheKey}')"`,
  example: {
    bad: topology(),
    good: topology(`${cacheKey}: 14GiB`),
    beside: { 'topology.plan.yaml': 'hardware:\n  tikv: { memory: 64 GiB }\n' },
  },
  onFragments: true,
  check: function* (cluster, context) {
    if (findSetting(cluster, context, 'tikv', limitKey).length === 0) return;
    const settingsOf = instanceSettings(cluster, 'tikv');
    const shared = findPath(sharedConfig(cluster, 'tikv'), limitKey);
    // Such a Pod sees its Node's memory, of which its requests are only a part.
    const unlimited = new Set(
      podSetsOf(cluster, 'tikv').flatMap((set) => (memoryLimit(set) === undefined ? set.instances : [])),
    );
    const reported = new Set<unknown>();
    for (const store of context.tikv) {
      const at = asScalar((findPath(asMap(store.config), limitKey) ?? shared)?.value);
      if (at === undefined || reported.has(at)) continue;
      const memory = store.resources.memoryBytes;
      const problem = problemOf(settingsOf(store), memory?.value, !unlimited.has(store.id));
      if (problem === undefined) continue;
      reported.add(at);
      yield {
        at,
        ...problem,
        related: memory?.at === undefined ? [] : [related(memory.at, messages.memory)],
      };
    }
  },
};

const messages = {
  aboveMemory: {
    en: 'memory-usage-limit ({limit}) is above the {memory} that TiKV sees: TiKV refuses to start. Lower the limit, or remove it.',
    'zh-cn':
      'memory-usage-limit（{limit}）大于 TiKV 可见的内存 {memory}：TiKV 拒绝启动。请调低或删除该限制。',
  },
  refused: {
    en: 'memory-usage-limit ({limit}) is below {parts}: TiKV refuses to start. {advice}',
    'zh-cn': 'memory-usage-limit（{limit}）小于{parts}：TiKV 拒绝启动。{advice}',
  },
  exceeded: {
    en: 'memory-usage-limit ({limit}) is below {parts}, so TiKV will exceed it. From v7.3 on, TiKV refuses to start. {advice}',
    'zh-cn':
      'memory-usage-limit（{limit}）小于{parts}，TiKV 的内存会超出该限制；自 v7.3 起 TiKV 将拒绝启动。{advice}',
  },
  defaultCache: {
    en: 'the default block cache of {cache} ({share} % of {memory})',
    'zh-cn': '默认的 block cache {cache}（{memory} 的 {share}%）',
  },
  cache: { en: 'the block cache of {cache}', 'zh-cn': '已配置的 block cache {cache}' },
  withBuffers: {
    en: '{cache} plus {buffers} of write buffers',
    'zh-cn': '{cache} 与 write buffer {buffers} 之和',
  },
  setCache: {
    en: 'Set storage.block-cache.capacity to {wanted}, or raise the limit.',
    'zh-cn': '请将 storage.block-cache.capacity 设为 {wanted}，或调高该限制。',
  },
  lower: { en: 'Lower those sizes, or raise the limit.', 'zh-cn': '请调低这些配置，或调高该限制。' },
  memory: { en: 'The memory that TiKV sees.', 'zh-cn': 'TiKV 可见的内存。' },
} satisfies Record<string, Template>;

const print = (bytes: number) => printBytes(Math.round(bytes), 'binary');

/** By default the cache is this share of the limit: 45 % and 75 % of the memory. */
const cacheOfLimit = 0.6;

function problemOf(
  settings: InstanceSettings,
  memory: number | undefined,
  isAllSeen: boolean,
): Omit<Violation, 'at'> | undefined {
  const { version, stated, amount } = settings;
  const limitBytes = amount(limitKey);
  if (!limitBytes || !atLeast(version, 'v5.1.0')) return undefined;
  const limit = print(limitBytes);
  if (isAllSeen && memory !== undefined && limitBytes > memory)
    return { template: messages.aboveMemory, args: { limit, memory: print(memory) } };
  // `config/contradiction` reports this.
  if ((amount(cacheKey) ?? 0) > limitBytes) return undefined;
  const isPartitioned = isPartitionedEngine(stated('storage.engine'));
  const share = defaultCacheShare(isPartitioned);
  const ofFamilies = cacheOfFamilies(settings);
  const isDefault = ofFamilies === undefined && stated(cacheKey) === undefined;
  const cacheBytes = isDefault ? share * (memory ?? 0) : (ofFamilies ?? amount(cacheKey) ?? 0);
  const usualBuffers = isPartitioned ? Math.min(0.2 * (memory ?? 0), 8 * 2 ** 30) : 0;
  const buffers = stated(buffersKey) === undefined ? usualBuffers : (amount(buffersKey) ?? 0);
  if (cacheBytes + buffers <= limitBytes || cacheBytes === 0) return undefined;
  const cache = message(isDefault ? messages.defaultCache : messages.cache, {
    cache: print(cacheBytes),
    share: Math.round(share * 100),
    memory: print(memory ?? 0),
  });
  const parts = buffers === 0 ? cache : message(messages.withBuffers, { cache, buffers: print(buffers) });
  const wanted = cacheOfLimit * (limitBytes - buffers);
  const advice =
    wanted > 0 && ofFamilies === undefined
      ? message(messages.setCache, { wanted: `${Math.floor(wanted / 2 ** 20)}MiB` })
      : message(messages.lower);
  const args = { limit, parts, advice };
  return atLeast(version, 'v7.3.0')
    ? { template: messages.refused, args }
    : { template: messages.exceeded, args, severity: 'information' };
}

/** Where all three column families have a size of their own, TiKV takes the sum for the shared cache. */
function cacheOfFamilies({ stated, amount }: InstanceSettings): number | undefined {
  const keys = ['rocksdb.defaultcf', 'rocksdb.writecf', 'rocksdb.lockcf', 'raftdb.defaultcf'].map(
    (family) => `${family}.block-cache-size`,
  );
  if (keys.slice(0, 3).some((key) => stated(key) === undefined)) return undefined;
  return sum(keys.map((key) => (stated(key) === undefined ? 0 : (amount(key) ?? 0))));
}
