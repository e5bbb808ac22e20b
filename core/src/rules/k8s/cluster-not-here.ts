import { tr } from '../../base/messages/message';
import { mapAt, scalarAt } from '../../base/text/tree/walk';
import type { Rule } from '../rule';
import { podSetsOf } from './pod-sets';

export const clusterNotHere: Rule = {
  code: 'k8s/cluster-not-here',
  severity: 'information',
  title: tr('A cluster that no file has'),
  onFragments: true,
  check: function* (cluster) {
    const { joins, namespace } = cluster.kubernetes ?? {};
    // `joins` remains only if the joined cluster was not found. `k8s/self-reference` reports a cluster that joins
    // itself.
    const isSelf = joins?.name.value === cluster.name && joins.namespace === namespace;
    if (joins?.name.at !== undefined && !isSelf) {
      yield { at: joins.name.at, template: messages, args: { name: joins.name.value } };
    }
    if (cluster.kind !== 'operator-v2' || cluster.root !== undefined) return;
    const [first] = podSetsOf(cluster);
    const at = scalarAt(mapAt(first?.spec, 'cluster'), 'name');
    if (at !== undefined) yield { at, template: messages, args: { name: cluster.name } };
  },
};

const messages = tr(
  'No file here has the cluster “{name}”, so references to it are not checked. Add its file.',
);
