import { leavesNoQuorum, majorityGroup } from '../../answers/judge/by-counts';
import { groupBy } from '../../base/collections/maps';
import { tr } from '../../base/messages/message';
import { hostnameKey } from '../../engines/scheduler/model';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { isMachineLevel } from '../../input/cluster/level-names';
import { describeCluster } from '../../model/description/describe';
import { leastOnFullestNode, servingRoles } from '../../model/description/pods/shared-nodes';
import { listed } from '../messages';
import type { Rule, Violation } from '../rule';

const crowded = {
  pd: tr(
    'The listed Nodes are too few: wherever the Pods run, one Node has at least {count} of the {all} PD. If it fails, PD has no majority and the whole cluster stops. Add Nodes that these Pods may use.',
  ),
  tikv: tr(
    'The listed Nodes are too few: wherever the Pods run, one Node has at least {count} of the {all} TiKV. If it fails, Regions lose their quorum. PD keeps replicas apart only with three or more Nodes, and with `host` in location-labels.',
  ),
  tidb: tr(
    'The listed Nodes are too few: wherever the Pods run, one Node has all {all} TiDB. If it fails, no TiDB is left. Add Nodes that these Pods may use.',
  ),
};

export const oneNode: Rule = {
  code: 'k8s/one-node',
  severity: 'warning',
  title: tr('One Node runs a majority of PD or of a Region’s replicas'),
  check: function* (cluster, context) {
    if (cluster.kubernetes === undefined) return;
    yield* checkPdMembers(context.ofRole('pd'));
    yield* checkStores(cluster, context.tikv);
    // Few clusters have Pods that must share a Node, and only those need a description.
    if (!servingRoles.some((role) => leastOnFullestNode(cluster.kubernetes, role) > 1)) return;
    for (const { role, set, pods, onOneNode } of describeCluster(cluster, context.plan).crowdings ?? [])
      yield { at: set.countAt, template: crowded[role], args: { count: onOneNode, all: pods } };
  },
};

/** Returns the Kubernetes Node that a Pod runs on, from kubectl, the plan or the Pod's labels. */
function nodeOf({ plannedDomains, labels }: Instance): string | undefined {
  const isHostname = ({ key, where }: Instance['labels'][number]) =>
    key === hostnameKey || (where === 'kubectl' && isMachineLevel(key));
  return (plannedDomains?.find(isHostname) ?? labels.find(isHostname))?.value;
}

function* checkPdMembers(members: readonly Instance[]): Iterable<Violation> {
  const group = majorityGroup(members, nodeOf);
  if (group === undefined) return;
  yield {
    at: group[0].head,
    template: tr(
      '{count} of {all} PD run on the Node {node}: {pods}. If it fails, PD has no majority and the whole cluster stops. Spread them with topologySpreadConstraints or anti-affinity.',
    ),
    args: messageArguments(group, members),
  };
}

/** Reports each Node whose loss leaves too few stores for a majority of a Region's copies. */
function* checkStores({ replication }: Cluster, stores: readonly Instance[]): Iterable<Violation> {
  for (const [node, group] of groupBy(stores, nodeOf)) {
    if (node === undefined || group.length < 2) continue;
    if (!leavesNoQuorum(group.length, stores.length, replication.maxReplicas.value)) continue;
    yield {
      at: group[0].head,
      template: tr(
        '{count} of {all} TiKV run on the Node {node}: {pods}. If it fails, no Region has a quorum. Spread them with topologySpreadConstraints or anti-affinity.',
      ),
      args: messageArguments(group, stores),
    };
  }
}

function messageArguments(group: readonly [Instance, ...Instance[]], allInstances: readonly Instance[]) {
  const pods = listed(group.map(({ id }) => id));
  return { count: group.length, all: allInstances.length, node: nodeOf(group[0]) ?? '', pods };
}
