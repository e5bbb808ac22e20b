import { compareTexts } from '../../base/collections/natural';
import { tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import { mapAt, scalarAt } from '../../base/text/tree/walk';
import { renamedClusterOf, renamedClusterWords } from '../../workspace/kustomize/renamed-cluster';
import type { Rule } from '../rule';
import { podSetsOf } from './pod-sets';

export const clusterNotHere: Rule = {
  code: 'k8s/cluster-not-here',
  severity: 'information',
  title: tr('A cluster that no file defines'),
  onFragments: true,
  check: function* (cluster, { clusters }) {
    const { joins, namespace } = cluster.kubernetes ?? {};
    // A TidbCluster can join another. `joins` names that other cluster, but only if it is missing from the files. The
    // rule `k8s/self-reference` reports a cluster that joins itself.
    const joinsItself = joins?.name.value === cluster.name && joins.namespace === namespace;
    if (joins?.name.at !== undefined && !joinsItself) {
      yield { at: joins.name.at, template: missingClusterMessage, args: { name: joins.name.value } };
    }
    // With TiDB Operator v2, each group object, such as a TiKVGroup, names its Cluster resource. `root` is undefined
    // if no file has that resource.
    if (cluster.kind !== 'operator-v2' || cluster.root !== undefined) return;
    // The finding stays in one file, whichever of the groups' files was named or opened.
    const [at] = podSetsOf(cluster)
      .flatMap(({ spec }) => scalarAt(mapAt(spec, 'cluster'), 'name') ?? [])
      .sort((a, b) => compareTexts(a.block.path, b.block.path));
    if (at === undefined) return;
    const other = renamedClusterOf(cluster, clusters);
    if (other === undefined) {
      yield { at, template: missingClusterMessage, args: { name: cluster.name } };
      return;
    }
    const { reason, advice } = renamedClusterWords(cluster, other);
    yield { at, severity: 'warning', ...paragraph([reason, advice]) };
  },
};

const missingClusterMessage = tr(
  'No file here has the cluster “{name}”, so references to it are not checked. Add its file.',
);
