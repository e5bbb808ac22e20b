import { refusalsOf } from '../config/refusals';
import { exampleTopology } from '../example';
import type { Rule } from '../rule';

const limitKey = 'memory-usage-limit';
const cacheKey = 'storage.block-cache.capacity';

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
Without a limit, TiKV takes 5/3 of the cache, and at most its memory. It refuses a limit above its memory. The memory comes from the Pod’s limit, `resource_control` or the plan.',
    'zh-cn':
      '`memory-usage-limit` 不会缩小 block cache。未设置 `storage.block-cache.capacity` 时，block cache 为 TiKV 可见内存的 45%；使用 \
`partitioned-raft-kv` 时为 30%，另有 `rocksdb.write-buffer-limit` 占 20%（最多 8 GiB）。自 v7.3 起，两者之和超过该限制时 TiKV 拒绝启动；更早的版本可以\
启动，但内存会超出限制，此时仅作为信息提示。\n\n未设置该限制时，TiKV 取 block cache 的 5/3，且不超过可用内存。该限制大于可用内存时，TiKV 同样拒绝启动。内存大小取自 Pod 的 limits、`resource_control` 或规划文件。',
  },
  sources: ['tikv/tikv: src/config/mod.rs, TikvConfig::validate and DbConfig::optimize_for'],
  liveCheck: `mysql -e "SHOW CONFIG WHERE type = 'tikv' AND name IN ('${limitKey}', '${cacheKey}')"`,
  example: {
    bad: topology(),
    good: topology(`${cacheKey}: 14GiB`),
    beside: { 'topology.plan.yaml': 'hardware:\n  tikv: { memory: 64 GiB }\n' },
  },
  onFragments: true,
  check: (cluster, context) => refusalsOf('resources/usage-limit', cluster, context),
};
