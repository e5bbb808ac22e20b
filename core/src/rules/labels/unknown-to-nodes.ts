import { tr } from '../../base/messages/message';
import { smallCluster } from '../k8s/example';
import type { Rule } from '../rule';
import { onKubernetes } from '../settings';

const manifest = (level: string) => smallCluster({ levels: [level], stores: 6 });

/**
 * Labels that Kubernetes or the cloud puts on every Node, and the short names that TiDB Operator translates.
 */
const knownNodeLabels = new Set([
  'region',
  'zone',
  'host',
  'topology.kubernetes.io/region',
  'topology.kubernetes.io/zone',
  'failure-domain.beta.kubernetes.io/region',
  'failure-domain.beta.kubernetes.io/zone',
  'kubernetes.io/hostname',
]);

export const unknownToNodes: Rule = {
  code: 'labels/unknown-to-nodes',
  severity: 'information',
  title: tr('A location label that Nodes do not have by themselves'),
  why: tr(
    'TiDB Operator copies the values of the location labels from the Node of each Pod to its store. `region`, `zone` and `host` it translates to the labels that Kubernetes sets; any other key must be on the Nodes under exactly that name. A key that a Node lacks is skipped with a line in the log, and PD isolates nothing by it.',
  ),
  sources: [
    'https://docs.pingcap.com/tidb-in-kubernetes/stable/configure-a-tidb-cluster',
    'pingcap/tidb-operator: pkg/manager/member/node.go, getNodeLabels',
  ],
  liveCheck: 'kubectl get nodes --show-labels',
  example: { bad: manifest('rack'), good: manifest('kubernetes.io/hostname') },
  needs: ['pd'],
  check: function* (cluster, context) {
    if (!onKubernetes(cluster)) return;
    for (const { name, at } of context.locations.levels) {
      if (knownNodeLabels.has(name)) continue;
      yield {
        at,
        template: tr(
          'Nodes have no label {level} unless you set it: a store on a Node without it gets none, and PD isolates nothing by it. Label every Node that may run TiKV.',
        ),
        args: { level: name },
        topic: 'labels/unknown-to-nodes',
      };
    }
  },
};
