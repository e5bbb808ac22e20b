import { leavesNoQuorum, majorityGroup } from '../../answers/judge/by-counts';
import { groupBy } from '../../base/collections/maps';
import { tr } from '../../base/messages/message';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { listed } from '../messages';
import type { Rule, Violation } from '../rule';

const nodeKey = 'kubernetes.io/hostname';

export const oneNode: Rule = {
  code: 'k8s/one-node',
  severity: 'warning',
  title: tr('One Node runs a majority of PD or of the copies'),
  check: function* (cluster, context) {
    if (cluster.kubernetes === undefined) return;
    yield* membersTogether(context.ofRole('pd'));
    yield* storesTogether(cluster, context.tikv);
  },
};

function nodeOf({ plannedDomains, labels }: Instance): string | undefined {
  const isNode = ({ key }: Instance['labels'][number]) => key === nodeKey;
  return (plannedDomains?.find(isNode) ?? labels.find(isNode))?.value;
}

function* membersTogether(members: readonly Instance[]): Iterable<Violation> {
  const group = majorityGroup(members, nodeOf);
  if (group === undefined) return;
  yield {
    at: group[0].head,
    template: tr(
      '{count} of {all} PD run on the Node {node}: {pods}. If it fails, PD has no majority and the whole cluster stops. Spread them with topologySpreadConstraints or anti-affinity.',
    ),
    args: argumentsOf(group, members),
  };
}

/** Reports each Node whose loss leaves too few stores for a majority of a Region's copies. */
function* storesTogether({ replication }: Cluster, stores: readonly Instance[]): Iterable<Violation> {
  for (const [node, group] of groupBy(stores, nodeOf)) {
    if (node === undefined || group.length < 2) continue;
    if (!leavesNoQuorum(group.length, stores.length, replication.maxReplicas.value)) continue;
    yield {
      at: group[0].head,
      template: tr(
        '{count} of {all} TiKV run on the Node {node}: {pods}. If it fails, no Region has a quorum. Spread them with topologySpreadConstraints or anti-affinity.',
      ),
      args: argumentsOf(group, stores),
    };
  }
}

function argumentsOf(group: readonly [Instance, ...Instance[]], all: readonly Instance[]) {
  const pods = listed(group.map(({ id }) => id));
  return { count: group.length, all: all.length, node: nodeOf(group[0]) ?? '', pods };
}
