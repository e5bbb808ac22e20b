import { tr } from '../../base/messages/message';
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
  title: tr('A process sizes itself by its whole Node'),
  why: tr(
    'TiKV uses 45 % of the memory that it sees for its block cache (30 % with `partitioned-raft-kv`). In a Pod without a limit that is the Node’s memory, whatever else runs there. With a second TiKV, or anything that grows, the Node runs out of memory, and the kernel kills whatever uses the most. A LimitRange of the namespace can set a limit too, which no manifest shows.\n\nTiDB and TiFlash allow their queries 80 % of that memory, and older releases all of it. They are reported where a Pod requests memory and has no Nodes of its own, since Kubernetes then fills its Node by that request.',
  ),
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
        template: tr(
          '{name} has no memory limit: each TiKV uses {usual} % of its Node’s memory for its block cache, whatever else runs there. Set a limit, or storage.block-cache.capacity.',
        ),
        args: { name: set.name, usual: Math.round(usualCacheShare(cluster, set) * 100) },
      };
    }
    for (const set of podSetsOf(cluster, 'tidb', 'tiflash')) {
      const request = set.container.requests.memory;
      if (request === undefined || set.instances.length === 0 || isBounded(set)) continue;
      yield {
        at: request,
        template: tr(
          '{name} requests {request} and has no memory limit: its queries may take most of the Node’s memory, which other Pods count on. Set limits.memory.',
        ),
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
