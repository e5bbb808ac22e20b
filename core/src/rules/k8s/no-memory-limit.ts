import { asScalar, find } from '../../base/text/tree/walk';
import type { PodSet } from '../../input/cluster/pod-set';
import { findPath } from '../../input/formats/keys';
import type { Rule } from '../rule';
import { usualCacheShare } from '../usual-cache';
import { tidbCluster } from './example';
import { podSetsOf } from './pod-sets';

export const noMemoryLimit: Rule = {
  code: 'k8s/no-memory-limit',
  severity: 'information',
  title: { en: 'A process sizes itself by its whole Node', 'zh-cn': '进程按整个 Node 的内存设定大小' },
  why: {
    en: 'TiKV uses 45 % of the memory that it sees for its block cache (30 % with `partitioned-raft-kv`). In a Pod without a limit that is \
the Node’s memory, whatever else runs there. With a second TiKV, or anything that grows, the Node runs out \
of memory, and the kernel kills whatever uses the most. A LimitRange of the namespace can set a limit too, \
which no manifest shows.\n\nTiDB and TiFlash allow their queries 80 % of that memory, and older releases all of it. They are \
reported where a Pod requests memory and has no Nodes of its own, since Kubernetes then fills its Node by that request.',
    'zh-cn':
      'TiKV 将可见内存的 45% 用作 block cache（`partitioned-raft-kv` 为 30%）。没有 limits 的 Pod 看到的是整个 Node 的内存，而不管其上还运行着什么：如果还有另一个 TiKV 或其他\
占用内存的负载，Node 内存会耗尽，内核会终止占用最多的进程。如果命名空间的 LimitRange 设置了上限则没有问题，但此处无法得知。\n\nTiDB 和 TiFlash 允许查询使用该内存的 80%，较早的版本不设上限。仅当 Pod 设置了内存 request 且没有专用 Node 时才报告，\
因为此时 Kubernetes 会按 request 向该 Node 调度其他 Pod。',
  },
  sources: [
    'https://docs.pingcap.com/tidb-in-kubernetes/stable/configure-a-tidb-cluster',
    'https://docs.pingcap.com/tidb/stable/configure-memory-usage',
    'tikv/tikv: components/tikv_util, sys/mod.rs, memory_limit_in_bytes',
  ],
  liveCheck:
    'kubectl get pod -o custom-columns=NAME:.metadata.name,LIMIT:.spec.containers[*].resources.limits.memory',
  example: {
    bad: tidbCluster({ tikv: 'limits:\n  cpu: 8' }),
    good: tidbCluster({ tikv: 'limits:\n  cpu: 8\n  memory: 32Gi' }),
  },
  needs: ['tikv'],
  facts: ['podSpec'],
  check: function* (cluster) {
    for (const set of podSetsOf(cluster, 'tikv')) {
      if (set.instances.length === 0 || isSized(set)) continue;
      yield {
        at: set.head,
        template: {
          en: '{name} has no memory limit: each TiKV uses {usual} % of its Node’s memory for its block cache, \
whatever else runs there. Set a limit, or storage.block-cache.capacity.',
          'zh-cn':
            '{name} 没有内存上限：每个 TiKV 都会将所在 Node 内存的 {usual}% 用作 block cache，而不管其上还运行着什么。请设置上限，或设置 \
storage.block-cache.capacity。',
        },
        args: { name: set.name, usual: Math.round(usualCacheShare(cluster, set) * 100) },
      };
    }
    for (const set of podSetsOf(cluster, 'tidb', 'tiflash')) {
      const request = set.container.requests.memory;
      if (request === undefined || set.instances.length === 0 || isBounded(set)) continue;
      yield {
        at: request,
        template: {
          en: '{name} requests {request} and has no memory limit: its queries may take most of the Node’s memory, \
which other Pods count on. Set limits.memory.',
          'zh-cn':
            '{name} 请求了 {request} 内存但没有上限：其查询可能占用所在 Node 的大部分内存，影响其他 Pod。请设置 limits.memory。',
        },
        args: { name: set.name, request: request.text },
      };
    }
  },
};

/** By a limit or by the size of the cache. `memory-usage-limit` does not make the cache smaller. */
function isSized(set: PodSet): boolean {
  return (
    set.container.limits.memory !== undefined ||
    findPath(set.config, 'storage.block-cache.capacity') !== undefined
  );
}

const ownLimits = [
  'instance.tidb_server_memory_limit',
  'performance.server-memory-quota',
  'profiles.default.max_memory_usage_for_all_queries',
];

/** By a limit, by a setting in bytes, or by Nodes that are picked for these Pods. */
function isBounded(set: PodSet): boolean {
  // A share is one of the Node's memory again, and 0 is no limit.
  const isBytes = (key: string) =>
    /^[1-9][^%]+$/.test(asScalar(findPath(set.config, key)?.value)?.text ?? '');
  return (
    set.container.limits.memory !== undefined ||
    ownLimits.some(isBytes) ||
    ['nodeSelector', 'tolerations'].some((key) => find(set.pods, key) !== undefined)
  );
}
