import { tr } from '../../base/messages/message';
import { exampleTopology, upTo } from '../example';
import { related } from '../messages';
import type { Rule } from '../rule';
import { sectionKey } from '../settings';

const topology = (nodes: number) => exampleTopology({ tiflash: upTo(nodes).map((n) => `10.0.4.${n}`) });

export const replicasExceedNodes: Rule = {
  code: 'tiflash/replicas-exceed-nodes',
  severity: 'error',
  title: tr('More TiFlash replicas than TiFlash nodes'),
  why: tr(
    'A TiFlash node holds one copy of a Region. `ALTER TABLE … SET TIFLASH REPLICA` with more than there are nodes is refused, or the table stays unavailable in TiFlash for good after nodes are taken away.',
  ),
  sources: [
    'https://docs.pingcap.com/tidb/stable/create-tiflash-replicas',
    'https://docs.pingcap.com/tidb/stable/troubleshoot-tiflash',
  ],
  liveCheck: 'mysql -e "SELECT * FROM information_schema.tiflash_replica"',
  example: {
    bad: topology(1),
    good: topology(2),
    beside: {
      'topology.plan.yaml': 'workload:\n  tables: [{ name: orders, rows: 1e9, row: 200 B, tiflash: 2 }]\n',
    },
  },
  check: function* (cluster, { plan, ofRole }) {
    const nodes = ofRole('tiflash').filter(({ tiflashMode }) => tiflashMode !== 'compute').length;
    for (const { name, tiflash } of plan?.workload.tables ?? []) {
      if (tiflash?.at === undefined || tiflash.value <= nodes) continue;
      yield {
        at: nodes === 0 ? sectionKey(cluster, 'tikv') : sectionKey(cluster, 'tiflash'),
        template: tr(
          'The plan has {wanted} TiFlash replicas of {table}, but there are {nodes} TiFlash nodes.',
        ),
        args: { wanted: tiflash.value, table: name?.value ?? '–', nodes },
        related: [related(tiflash.at, tr('The planned replicas.'))],
      };
    }
  },
};
