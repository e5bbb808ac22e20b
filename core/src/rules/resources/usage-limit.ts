import { tr } from '../../base/messages/message';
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
  title: tr('memory-usage-limit does not fit the cache or the memory'),
  why: tr(
    '`memory-usage-limit` does not make the block cache smaller. Without `storage.block-cache.capacity` the cache is 45 % of the memory that TiKV sees. With `partitioned-raft-kv` it is 30 %, and `rocksdb.write-buffer-limit` is 20 %, at most 8 GiB. Since v7.3, TiKV refuses to start if the cache and the write buffers together are above the limit. Earlier versions start and exceed the limit; there it is information.\n\nWithout a limit, TiKV takes 5/3 of the cache, and at most its memory. It refuses a limit above its memory. The memory comes from the Pod’s limit, `resource_control` or the plan.',
  ),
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
