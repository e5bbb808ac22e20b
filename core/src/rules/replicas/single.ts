import { tr } from '../../base/messages/message';
import type { Place } from '../../base/text/tree/node';
import type { Cluster } from '../../input/cluster/cluster';
import { hasReplicationMode } from '../labels/levels';
import { related } from '../messages';
import type { Rule } from '../rule';
import { sectionKey } from '../settings';

/** Returns the place that asks for one copy: `max-replicas`, or `pd/default` if no other rule for all keys adds voters. */
function singleCopyAt({ replication, placement }: Cluster): Place | undefined {
  const { maxReplicas, enablePlacementRules } = replication;
  if (maxReplicas.value === 1) return maxReplicas.at;
  if (!enablePlacementRules.value || placement === undefined) return undefined;
  const dumps = placement.ruleFiles.filter(({ isDump }) => isDump);
  const [only, ...others] = (dumps.length > 0 ? dumps : placement.ruleFiles)
    .flatMap(({ rules }) => rules)
    .filter(({ rule }) => rule.role !== 'learner' && rule.startKey === '' && rule.endKey === '');
  const isDefault = only?.rule.groupId === 'pd' && only.rule.id === 'default';
  return isDefault && others.length === 0 && only.rule.count === 1 ? only.countAt : undefined;
}

export const singleReplica: Rule = {
  code: 'replicas/single',
  severity: 'warning',
  title: tr('One replica only'),
  check: function* (cluster, context) {
    const at = singleCopyAt(cluster);
    if (at === undefined || context.tikv.length < 2) return;
    if (hasReplicationMode(cluster, context)) return;
    yield {
      at,
      template: tr(
        'One replica on {count} TiKV: the failure of any of them makes its Regions unavailable, and a lost disk loses data. Use 3 or more.',
      ),
      args: { count: context.tikv.length },
      related: [related(sectionKey(cluster, 'tikv'), tr('The stores.'))],
    };
  },
};
