/** Lets the pools of Nodes grow with a proposal, because whoever adds or enlarges Pods also buys their Nodes. */

import { groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { type Role, roleName } from '../../base/facts/roles';
import { type Message, message, tr } from '../../base/messages/message';
import { paragraph } from '../../base/messages/punctuation';
import { hostnameKey, type KubernetesNode } from '../../engines/scheduler/model';
import type { Cluster } from '../../input/cluster/cluster';
import type { PodSet } from '../../input/cluster/pod-set';
import { pendingPodsOf, undecidedStartOf } from '../../model/description/pods/pending';
import { leastOnFullestNode, servingRoles } from '../../model/description/pods/shared-nodes';

const messages = {
  lack: tr('Add more or larger Kubernetes Nodes first, unless an autoscaler does.'),
  onToday: tr('{pods} on today’s Nodes.'),
  shared: tr('{role} Pods would not each have a Node'),
  undecided: tr('{reason}, so this may need more Kubernetes Nodes.'),
  noSizes: tr('The list of Kubernetes Nodes shows no sizes, so check that they have room for these Pods.'),
};

const resources = ['cpuCores', 'memoryBytes'] as const;

/** Returns `later` on the Nodes that are listed for today. It is undefined without a list, or without more or larger Pods. */
function onTodaysNodes(later: Cluster, { kubernetes: today }: Cluster): Cluster | undefined {
  const { kubernetes } = later;
  if (kubernetes === undefined || today?.nodes === undefined) return undefined;
  const { nodes } = today;
  const oldOf = ({ name }: PodSet) => today.podSets.find((set) => set.name === name);
  const isLarger = (set: PodSet) =>
    resources.some((key) => set.constraints[key] > (oldOf(set)?.constraints[key] ?? 0));
  const hasMore = (set: PodSet) => set.instances.length > (oldOf(set)?.instances.length ?? 0);
  if (!kubernetes.podSets.some((set) => isLarger(set) || hasMore(set))) return undefined;
  const nodeOfPod = new Map(today.nodeOfPod);
  const podsByNode = groupBy(
    kubernetes.podSets.flatMap((set) => set.instances.map((id) => ({ id, set }))),
    ({ id }) => nodeOfPod.get(id),
  );
  // A Pod with larger requests is created again, and must find another Node if its own has no room.
  for (const node of nodes) {
    const pods = podsByNode.get(node.name) ?? [];
    if (resources.some((key) => sum(pods.map(({ set }) => set.constraints[key])) > (node[key] ?? Infinity)))
      for (const { id, set } of pods) if (isLarger(set)) nodeOfPod.delete(id);
  }
  return { ...later, kubernetes: { ...kubernetes, nodes, nodeOfPod } };
}

/** Names the Pods that would stay Pending, or crowd a Node. An order counts a machine for each new Pod. */
function podsWithoutRoom(cluster: Cluster, today: Cluster): Message[] {
  const countOf = ({ instances }: Cluster, role: Role) => instances.filter((pod) => pod.role === role).length;
  const crowded = servingRoles.filter(
    (role) =>
      countOf(cluster, role) > countOf(today, role) && leastOnFullestNode(cluster.kubernetes, role) > 1,
  );
  const pending = pendingPodsOf(cluster).map(({ text }) => text);
  return pending.length > 0
    ? pending
    : crowded.map((role) => message(messages.shared, { role: roleName(role) }));
}

/** Returns true if `later` has more or larger Pods than today's cluster, and the listed Nodes may not take them all. */
export function outgrowsNodes(later: Cluster, today: Cluster): boolean {
  const cluster = onTodaysNodes(later, today);
  return cluster !== undefined && podsWithoutRoom(cluster, today).length > 0;
}

/** Returns sentences on the Pods of `later` that today's listed Nodes may not take, or none if they take all. */
export function lackOfNodes(later: Cluster, today: Cluster): Message[] {
  const cluster = onTodaysNodes(later, today);
  if (cluster === undefined) return [];
  const pending = podsWithoutRoom(cluster, today).map((text) => message(messages.onToday, { pods: text }));
  if (pending.length > 0) return [paragraph([...pending, message(messages.lack)])];
  const reason = undecidedStartOf(cluster);
  if (reason) return [message(messages.undecided, { reason })];
  return today.kubernetes?.nodes?.some(({ cpuCores }) => cpuCores === undefined)
    ? [message(messages.noSizes)]
    : [];
}

/** The most Nodes that are added to a long list. */
const mostAdded = 2000;

/** Returns the Nodes without their sizes, and with copies of each open one, enough for `podCount` Pods. */
export function withGrownPools(
  nodes: readonly KubernetesNode[],
  podCount: number,
): readonly KubernetesNode[] {
  return withCopies(nodes, String(Math.min(podCount, Math.ceil(mostAdded / nodes.length))));
}

const withCopies = remembered((nodes: readonly KubernetesNode[], copies: string) =>
  nodes.flatMap(({ name, labels, taints, closed }): KubernetesNode[] => [
    { name, labels, taints, closed },
    ...Array.from({ length: closed ? 0 : Number(copies) }, (_, index) => {
      const copy = `${name}+${index + 1}`;
      return { name: copy, labels: new Map(labels).set(hostnameKey, copy), taints };
    }),
  ]),
);
