/** Checks whether a manifest keeps the Pods of each component on different Kubernetes Nodes. */

import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import type { Role } from '../../base/facts/roles';
import type { Instance, KubernetesIdentity } from '../../input/cluster/cluster';
import { isMachineLevel, isZoneLevel } from '../../input/cluster/level-names';
import { podOutcomeOf, unnamedZones } from '../../input/formats/operator/pod-outcomes';
import type { Description } from './describe';

/** The components whose loss can break the service. */
const roles: readonly Role[] = ['tikv', 'pd', 'tidb', 'tiflash', 'tiproxy'];

/** Returns true if no allowed placement puts two Pods of one component on a Node. Assumed Nodes are always enough. */
export function arePodsApart(cluster: Description): boolean {
  return roles.every((role) => mostOnNode(cluster, role) <= 1);
}

/** Returns true if each Pod of the role has its own Node, without any assumption about the number of Nodes. */
export function mustPodsBeApart(cluster: Description, role: Role): boolean {
  const { nodes, podSets = [] } = cluster.source.cluster.kubernetes ?? {};
  return (
    mostOnNode(cluster, role) <= 1 &&
    (nodes !== undefined ||
      podSets.every((set) => set.role !== role || set.instances.length < 2 || set.scheduling.mustBeApart))
  );
}

/** Returns true if Pods whose Node is unknown may share one so that its loss stops the service. */
export const mayShareNodeFatally = remembered((cluster: Description): boolean => {
  const { kubernetes, instances } = cluster.demand.subject.cluster;
  const isLocated = ({ id, labels, plannedDomains = [] }: Instance) =>
    kubernetes?.nodeOfPod?.has(id) ||
    [...labels, ...plannedDomains].some(({ key, where }) => isMachineLevel(key) && where !== 'scheduling');
  const isFatal = (role: Role, leaves: (most: number, count: number) => boolean) => {
    const pods = instances.filter((pod) => pod.role === role);
    const most = pods.every(isLocated) ? 1 : mostOnNode(cluster, role);
    return most > 1 && !leaves(most, pods.length);
  };
  // PD keeps a majority off one Node if it sees three zones, or three Nodes.
  const zones = new Set(
    cluster.stores.flatMap(({ store }) =>
      store.labels.flatMap(({ key, value }) => (isZoneLevel(key) ? value : [])),
    ),
  );
  return (
    kubernetes !== undefined &&
    (isFatal('pd', (most, count) => 2 * most < count) ||
      isFatal('tidb', (most, count) => most < count) ||
      isFatal(
        'tikv',
        (most, count) => zones.size >= 3 || (cluster.levels.some(isMachineLevel) && 2 * most < count),
      ))
  );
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
