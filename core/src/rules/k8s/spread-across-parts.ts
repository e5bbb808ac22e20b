import { tr } from '../../base/messages/message';
import type { Role } from '../../input/cluster/cluster';
import type { PodSet } from '../../input/cluster/pod-set';
import { relatedAll } from '../messages';
import type { Rule } from '../rule';
import { tidbCluster } from './example';
import { podSetsOf } from './pod-sets';

const part = `---
apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata:
  name: orders-more
  namespace: shop
spec:
  version: v8.5.0
  cluster:
    name: orders
  SPREADtikv:
    baseImage: pingcap/tikv
    replicas: 3
    maxFailoverCount: 0
    requests:
      storage: 1Ti
    limits:
      memory: 32Gi
    config: {}
`;

const spread = 'topologySpreadConstraints:\n    - topologyKey: topology.kubernetes.io/zone\n  ';
const selector = 'nodeSelector:\n    topology.kubernetes.io/zone: eu-1a\n  ';

export const spreadAcrossParts: Rule = {
  code: 'k8s/spread-across-parts',
  severity: 'information',
  title: tr('Pods of two TidbClusters that are spread separately'),
  why: tr(
    'TiDB Operator writes the name of the TidbCluster into every spread constraint. Stores of one PD that two TidbClusters describe are each spread by themselves: the rest of both may land in one zone, or two stores on one Node. Even numbers for each part, or a part for each zone, avoid it.',
  ),
  sources: [
    'pingcap/tidb-operator release-1.6: pkg/apis/pingcap/v1alpha1/component_spec.go, TopologySpreadConstraints',
    'https://docs.pingcap.com/tidb-in-kubernetes/stable/deploy-heterogeneous-tidb-cluster',
  ],
  example: {
    bad: tidbCluster({}) + part.replace('SPREAD', spread),
    good: tidbCluster({}) + part.replace('SPREAD', selector),
  },
  check: function* (cluster) {
    if (cluster.kind !== 'tidbcluster') return;
    for (const role of ['pd', 'tikv', 'tiflash'] satisfies Role[]) {
      const [first, ...others] = podSetsOf(cluster, role).filter(isSpreadWidely);
      const [second] = others;
      if (first === undefined || second === undefined) continue;
      yield {
        at: second.countAt,
        template: tr(
          'These {count} Pods and those of the other TidbClusters with the same PD are spread separately: together they may be uneven, or share Nodes. Make each number a multiple of the zones.',
        ),
        args: { count: second.instances.length },
        related: relatedAll([first, ...others.slice(1)], ({ countAt }) => countAt, tr('The others.')),
      };
    }
  },
};

function isSpreadWidely({ instances, scheduling }: PodSet): boolean {
  const { spread: constraints, apart, zones } = scheduling;
  return instances.length > 0 && (constraints.length > 0 || apart) && zones?.values.length !== 1;
}
