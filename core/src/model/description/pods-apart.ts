/** Checks whether a manifest keeps the Pods of each component on different Kubernetes Nodes. */

import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import { spareMembers } from '../../base/facts/majority';
import type { Role } from '../../base/facts/roles';
import { type Message, message, tr } from '../../base/messages/message';
import type { Instance, KubernetesIdentity } from '../../input/cluster/cluster';
import { isMachineLevel, isZoneLevel, rankOf } from '../../input/cluster/level-names';
import { differsOnEachNode } from '../../input/formats/operator/places/store-labels';
import { podOutcomeOf, unnamedZones } from '../../input/formats/operator/pod-outcomes';
import type { Description } from './describe';
import { leastOnFullestNode, servingRoles } from './pods/shared-nodes';

const provisos = {
  ownNodes: tr('each Pod has a Node of its own'),
  evenly: tr('the Pods are spread evenly over the Nodes'),
  elsewhere: tr('the Pods that share a Node run elsewhere'),
};

/** What must be true for a loss to be survived, as a clause that follows "if". */
export interface Proviso extends Message {
  /** Set if only this component depends on it, and the Regions' quorums do not. */
  readonly role?: 'pd' | 'tidb' | 'tiproxy';
}

/** Returns true if no allowed placement puts two Pods of one component on a Node. Assumed Nodes are always enough. */
export function arePodsApart(described: Description): boolean {
  return servingRoles.every((role) => mostOnNode(described, role) <= 1);
}

/** Returns true if each Pod of the role has its own Node, without any assumption about the number of Nodes. */
export function mustPodsBeApart(described: Description, role: Role): boolean {
  const { nodes, podSets = [] } = described.source.cluster.kubernetes ?? {};
  return (
    mostOnNode(described, role) <= 1 &&
    (nodes !== undefined ||
      podSets.every((set) => set.role !== role || set.instances.length < 2 || set.scheduling.mustBeApart))
  );
}

/**
 * Returns what must hold of the Pods' Nodes for the loss of a domain of this level to be survived. It is undefined if
 * that does not matter.
 */
export function nodeProviso(described: Description, level: string): Proviso | undefined {
  const { kubernetes } = described.source.cluster;
  if (kubernetes === undefined) return undefined;
  // Some Node certainly has too many Pods, but only a guess says which.
  if (described.crowdings?.length && rankOf(level) !== undefined) return message(provisos.elsewhere);
  // Without a list of Nodes, the level `machine` stands for single Pods, and the answer calls them so.
  const isOfNodes = level === 'machine' ? kubernetes.nodes !== undefined : isMachineLevel(level);
  const fatal = isOfNodes ? roleSharingNode(described) : undefined;
  if (fatal === undefined) return undefined;
  const mustShare = servingRoles.some((role) => leastOnFullestNode(kubernetes, role) > 1);
  return {
    ...message(mustShare ? provisos.evenly : provisos.ownNodes),
    ...(fatal !== 'tikv' && { role: fatal }),
  };
}

/** Returns a component whose Pods may share a Node that is unknown, so that its loss stops the service. */
const roleSharingNode = remembered((described: Description) => {
  const { instances, replication } = described.demand.subject.cluster;
  const { kubernetes } = described.source.cluster;
  const isLocated = ({ id, labels, plannedDomains = [] }: Instance) =>
    kubernetes?.nodeOfPod?.has(id) ||
    [...labels, ...plannedDomains].some(({ key, where }) => isMachineLevel(key) && where !== 'scheduling');
  const isFatal = (role: Role, leaves: (most: number, count: number) => boolean) => {
    const pods = instances.filter((pod) => pod.role === role);
    const most = pods.every(isLocated) ? 1 : mostOnNode(described, role);
    return most > 1 && !leaves(most, pods.length);
  };
  // PD keeps a majority off one Node if it sees three zones, or three Nodes.
  const zones = new Set(
    described.stores.flatMap(({ store }) =>
      store.labels.flatMap(({ key, value }) => (isZoneLevel(key) ? value : [])),
    ),
  );
  const seesNodes = described.levels.some(
    (level) => isMachineLevel(level) && differsOnEachNode(described.source.cluster, level),
  );
  const replicas = replication.maxReplicas.value;
  const isSpreadOverNodes = (most: number, count: number) =>
    seesNodes && Math.ceil(replicas / Math.ceil(count / most)) <= spareMembers(replicas);
  const leavesEnough = {
    tikv: (most: number, count: number) => zones.size >= 3 || isSpreadOverNodes(most, count),
    pd: (most: number, count: number) => 2 * most < count,
    tidb: (most: number, count: number) => most < count,
    tiproxy: (most: number, count: number) => most < count || described.source.plan?.proxy === undefined,
  };
  return (['tikv', 'pd', 'tidb', 'tiproxy'] as const).find((role) => isFatal(role, leavesEnough[role]));
});

/** Unless a file names the zones, a spread over them proves nothing about Nodes: all Nodes may be in one. */
const inOneZone = (kubernetes: KubernetesIdentity) => ({ ...kubernetes, sites: unnamedZones.slice(0, 1) });

/** Returns the most Pods of a role that one Node can run. Sets that may use the same zone may also use the same Node. */
function mostOnNode({ source }: Description, role: Role): number {
  const written = source.cluster.kubernetes;
  if (written === undefined) return 0;
  const kubernetes = written.nodes || written.sites?.length ? written : inOneZone(written);
  const sets = kubernetes.podSets
    .filter((set) => set.role === role)
    .map((set) => ({ set, outcome: podOutcomeOf(kubernetes, set) }));
  const zones = sets.flatMap(({ outcome }) => [...(outcome?.zones.keys() ?? [''])]);
  const mostIn = (zone: string) =>
    sum(
      sets.map(({ set, outcome }) =>
        outcome ? Number(outcome.zones.has(zone)) * outcome.mostOnNode : set.instances.length,
      ),
    );
  return Math.max(0, ...zones.map(mostIn));
}
