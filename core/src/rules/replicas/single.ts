import type { Place } from '../../base/text/tree/node';
import type { Cluster } from '../../input/cluster/cluster';
import { exampleTopology } from '../example';
import { hasReplicationMode } from '../labels/levels';
import { related } from '../messages';
import type { Rule } from '../rule';
import { sectionKey } from '../settings';

const topology = (replicas: number) =>
  exampleTopology({ pdConfig: [`replication.max-replicas: ${replicas}`] });

/** Where one copy is asked for: in `max-replicas`, or in `pd/default` if no other rule adds voters to all its keys. */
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
  title: { en: 'One replica only', 'zh-cn': '只有一个副本' },
  why: {
    en: 'With `max-replicas: 1` every store that fails takes its Regions with it, and its disk their only \
copy. With several stores this is worse than one store: any of them can fail.',
    'zh-cn':
      '`max-replicas: 1` 时，任何一个 TiKV 失效都会使其上的 Region 不可用，磁盘损坏则数据丢失。TiKV 越多，\
遇到故障的可能性越大。',
  },
  sources: ['https://docs.pingcap.com/tidb/stable/pd-configuration-file#max-replicas'],
  liveCheck: 'pd-ctl config show replication',
  example: { bad: topology(1), good: topology(3) },
  check: function* (cluster, context) {
    const at = singleCopyAt(cluster);
    if (at === undefined || context.tikv.length < 2) return;
    if (hasReplicationMode(cluster, context)) return;
    yield {
      at,
      template: {
        en: 'One replica on {count} TiKV: the failure of any of them makes its Regions unavailable, and a \
lost disk loses data. Use 3 or more.',
        'zh-cn':
          '{count} 个 TiKV 上只有一个副本：任何一个失效都会使其上的 Region 不可用，磁盘损坏会丢失数据。请使\
用 3 个或更多副本。',
      },
      args: { count: context.tikv.length },
      related: [related(sectionKey(cluster, 'tikv'), { en: 'The stores.', 'zh-cn': 'TiKV 节点。' })],
    };
  },
};
