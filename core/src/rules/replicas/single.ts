import { tr } from '../../base/messages/message';
import type { Place } from '../../base/text/tree/node';
import type { Cluster } from '../../input/cluster/cluster';
import { usesDrAutoSync } from '../labels/levels';
import { related } from '../messages';
import type { Rule } from '../rule';
import { sectionKey } from '../settings';

/**
 * Returns the place that asks for one copy. That is `max-replicas`, or the count of PD's default placement rule if no
 * other rule adds voters for all keys.
 */
function singleCopyAt({ replication, placement }: Cluster): Place | undefined {
  const { maxReplicas, enablePlacementRules } = replication;
  if (maxReplicas.value === 1) return maxReplicas.at;
  if (!enablePlacementRules.value || placement === undefined) return undefined;
  // A dump shows the rules that are in force, so it takes precedence over other rule files.
  const dumps = placement.ruleFiles.filter(({ isDump }) => isDump);
  const [firstRule, ...others] = (dumps.length > 0 ? dumps : placement.ruleFiles)
    .flatMap(({ rules }) => rules)
    .filter(({ rule }) => rule.role !== 'learner' && rule.startKey === '' && rule.endKey === '');
  const isDefaultRule = firstRule?.rule.groupId === 'pd' && firstRule.rule.id === 'default';
  return isDefaultRule && others.length === 0 && firstRule.rule.count === 1 ? firstRule.countAt : undefined;
}

export const singleReplica: Rule = {
  code: 'replicas/single',
  severity: 'warning',
  title: tr('One replica only'),
  check: function* (cluster, context) {
    const at = singleCopyAt(cluster);
    if (at === undefined || context.tikv.length < 2) return;
    if (usesDrAutoSync(cluster, context)) return;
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
