import { tr } from '../../base/messages/message';
import type { Rule } from '../rule';
import { onKubernetes } from '../settings';

/** The labels that Kubernetes or the cloud puts on every Node, and the short names that TiDB Operator translates. */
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
