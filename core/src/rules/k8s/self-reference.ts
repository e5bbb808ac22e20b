import { tr } from '../../base/messages/message';
import type { Rule } from '../rule';
import { tidbCluster } from './example';

export const selfReference: Rule = {
  code: 'k8s/self-reference',
  severity: 'warning',
  title: tr('A TidbCluster that joins itself'),
  why: tr(
    '`spec.cluster` names the cluster whose PD this one joins. Where it names itself nothing refuses it, but PD then waits to join a PD that never starts: a new cluster does not come up.',
  ),
  sources: ['https://docs.pingcap.com/tidb-in-kubernetes/stable/deploy-heterogeneous-tidb-cluster'],
  example: {
    bad: tidbCluster({ spec: 'cluster:\n  name: orders' }),
    good: tidbCluster({}),
  },
  onFragments: true,
  check: function* (cluster) {
    const { joins, namespace } = cluster.kubernetes ?? {};
    if (joins === undefined || joins.name.value !== cluster.name || joins.namespace !== namespace) return;
    yield {
      at: joins.name.at ?? cluster.place,
      template: tr(
        'This TidbCluster joins “{name}”, which is itself: its PD waits for a PD that never starts. Remove “cluster”, or name the other one.',
      ),
      args: { name: joins.name.value },
      topic: 'k8s/self-reference',
    };
  },
};
