import { tr } from '../../base/messages/message';
import { asScalar, find } from '../../base/text/tree/walk';
import type { PodSet } from '../../input/cluster/pod-set';
import { findPath } from '../../input/formats/keys';
import { usualCacheShare } from '../resources/memory/settings';
import type { Rule } from '../rule';
import { podSetsOf } from './pod-sets';

export const noMemoryLimit: Rule = {
  code: 'k8s/no-memory-limit',
  severity: 'information',
  title: tr('A process sizes itself by its whole Node'),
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

/** Returns true if a memory limit or a cache size is set. `memory-usage-limit` does not make the cache smaller. */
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

/** Returns true if the Pods have a memory limit, a limit in bytes in their configuration, or selected Nodes. */
function isBounded(set: PodSet): boolean {
  // A fraction or percentage would refer to the Node's memory again, and 0 means no limit.
  const isBytes = (key: string) =>
    /^[1-9][^%]+$/.test(asScalar(findPath(set.config, key)?.value)?.text ?? '');
  return (
    set.container.limits.memory !== undefined ||
    ownLimits.some(isBytes) ||
    ['nodeSelector', 'tolerations'].some((key) => find(set.pods, key) !== undefined)
  );
}
