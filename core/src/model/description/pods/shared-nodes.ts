/**
 * Puts Pods on the listed Nodes if there are too few for each Pod to have its own. No allowed placement is more even than
 * the chosen one. So if the loss of a Node stops the service here, the loss of some Node does so in every placement.
 */

import { groupBy } from '../../../base/collections/maps';
import { remembered } from '../../../base/collections/remembered';
import { sum } from '../../../base/collections/sum';
import { spareMembers } from '../../../base/facts/majority';
import type { Role } from '../../../base/facts/roles';
import { maxCopiesPerChild } from '../../../engines/placement/copies-per-child';
import { refusalOfEmpty } from '../../../engines/scheduler/filters';
import type { KubernetesNode } from '../../../engines/scheduler/model';
import { withInstances } from '../../../input/cluster/as-running';
import {
  type Cluster,
  type Instance,
  isStore,
  type KubernetesIdentity,
  type Label,
} from '../../../input/cluster/cluster';
import { isMachineLevel, isWithinZone, rankOf } from '../../../input/cluster/level-names';
import type { PodSet } from '../../../input/cluster/pod-set';
import { observedLocation } from '../../../input/formats/operator/places/node-places';
import { isOnNoNode } from '../../../input/formats/operator/places/store-labels';
import { evenNodesOf, podOutcomeOf, zoneOfNode } from '../../../input/formats/operator/pod-outcomes';

/** The components whose loss can break the service. */
export const servingRoles: readonly Role[] = ['tikv', 'pd', 'tidb', 'tiflash', 'tiproxy'];

/** A component of which one Node runs too many Pods, wherever the scheduler puts them. */
export interface Crowding {
  readonly role: 'pd' | 'tikv' | 'tidb';
  /** The first set of the component. */
  readonly set: PodSet;
  readonly pods: number;
  /** Some Node runs at least so many of the Pods. */
  readonly onOneNode: number;
}

export interface SharedNodes {
  /** The cluster with its Pods on Nodes. Which Pod runs where is a guess, so their labels have `where: 'scheduling'`. */
  readonly cluster: Cluster;
  readonly crowdings: readonly Crowding[];
}

const setsOf = ({ podSets }: KubernetesIdentity, role: Role) =>
  podSets.filter((set) => set.role === role && set.instances.length > 0);

/** Returns how many Pods of a role some listed Node runs in every placement. Above 1, they must share a Node. */
export function leastOnFullestNode(kubernetes: KubernetesIdentity | undefined, role: Role): number {
  if (kubernetes?.nodes === undefined) return 0;
  const sets = setsOf(kubernetes, role);
  const outcomes = sets.map((set) => podOutcomeOf(kubernetes, set));
  const ofOneSet = Math.max(0, ...outcomes.map((outcome) => outcome?.leastOnFullestNode ?? 0));
  if (sets.length < 2) return ofOneSet;
  // Several sets may have enough Nodes each, but not together.
  const pods = sum(
    sets.map(({ instances }, at) => {
      const unplaced = instances.filter((id) => !kubernetes.nodeOfPod?.has(id)).length;
      return unplaced - (outcomes[at]?.pending.most ?? unplaced);
    }),
  );
  let usable = 0;
  for (const node of kubernetes.nodes) {
    if (usable >= pods) break;
    if (sets.some(({ constraints }) => !refusalOfEmpty(constraints, node))) usable++;
  }
  return Math.max(ofOneSet, Math.ceil(pods / (usable || Infinity)));
}

/** Returns the cluster on its Nodes. It is undefined if no Pods must share one, or if no placement stands for all. */
export const sharedNodesOf = remembered((cluster: Cluster): SharedNodes | undefined => {
  const { kubernetes } = cluster;
  if (!kubernetes || servingRoles.every((role) => leastOnFullestNode(kubernetes, role) <= 1))
    return undefined;
  const nodeById = bestNodesOf(cluster, kubernetes);
  if (nodeById.size === 0) return undefined;
  const placed = onNodes(cluster, kubernetes, nodeById);
  const crowdings = (['pd', 'tikv', 'tidb'] as const).flatMap((role) => {
    const pods = placed.instances.filter((pod) => pod.role === role && nodeById.has(pod.id));
    const [set] = setsOf(kubernetes, role);
    const together = [...groupBy(pods, ({ id }) => nodeById.get(id)).values()].filter(
      ({ length }) => length > 1,
    );
    const onOneNode = leastOnFullestNode(kubernetes, role);
    return set && together.some((lost) => stopsService(placed, lost, pods))
      ? { role, set, pods: pods.length, onOneNode }
      : [];
  });
  if (crowdings.length > 0) return { cluster: placed, crowdings };
  const representative = withoutGuessedZones(cluster, kubernetes, nodeById);
  return representative && { cluster: representative, crowdings };
});

/** Returns the Node of each Pod. A component is left out if a file locates one of its Pods, or a better placement may exist. */
function bestNodesOf(
  { instances }: Cluster,
  kubernetes: KubernetesIdentity,
): ReadonlyMap<string, KubernetesNode> {
  const placement = evenNodesOf(kubernetes);
  const isLocated = ({ id, labels, plannedDomains = [] }: Instance) =>
    kubernetes.nodeOfPod?.has(id) ||
    plannedDomains.some(({ where }) => where !== 'scheduling') ||
    labels.some(({ key, where }) => where === 'plan' || (where === 'state' && rankOf(key) !== undefined));
  return new Map(
    [...groupBy(instances, ({ role }) => role)].flatMap(([role, pods]) => {
      const pairs = setsOf(kubernetes, role).flatMap((set) => {
        const free = placement.get(set.constraints) ?? [];
        return pods
          .filter(({ id }) => set.instances.includes(id))
          .flatMap((pod) => {
            // A Pod keeps the zone that is assumed for it elsewhere, such as in the picture.
            const values = [...pod.labels, ...(pod.plannedDomains ?? [])].map(({ value }) => value);
            const at = free.findIndex((node) => values.includes(zoneOfNode(node)));
            return free.splice(Math.max(0, at), 1).map((node) => [pod.id, node] as const);
          });
      });
      const fullest = Math.max(
        ...[...groupBy(pairs, ([, node]) => node).values()].map(({ length }) => length),
      );
      const isBest = pairs.length === pods.length && fullest <= leastOnFullestNode(kubernetes, role);
      return isBest && !pods.some(isLocated) ? pairs : [];
    }),
  );
}

/** Gives the Pods the labels and the domains of their Nodes, on the levels that `takes` accepts. */
function onNodes(
  cluster: Cluster,
  kubernetes: KubernetesIdentity,
  nodeById: ReadonlyMap<string, KubernetesNode>,
  takes = (_level: string) => true,
): Cluster {
  const pairs = [...nodeById];
  const nodeOfPod = new Map([
    ...(kubernetes.nodeOfPod ?? []),
    ...pairs.map(([id, { name }]) => [id, name] as const),
  ]);
  const listedPods = new Map(
    pairs.map(([name, { labels }]) => [name, { name, nodeLabels: Object.fromEntries(labels) }]),
  );
  const asIfListed = { ...cluster, kubernetes: { ...kubernetes, nodeOfPod, listedPods } };
  const guessed = (label: Label): Label => ({ ...label, where: 'scheduling' });
  const located = (pod: Instance): Instance => {
    // A dump shows all labels of a store.
    if (!nodeById.has(pod.id) || (cluster.running && isStore(pod))) return pod;
    const { sent = [], domains = [] } = observedLocation(asIfListed, pod) ?? {};
    const own = pod.labels.filter(({ where }) => where !== 'scheduling');
    const added = sent.filter(({ key }) => !own.some((label) => label.key === key));
    const kept = (pod.plannedDomains ?? []).filter(({ key }) => !takes(key));
    const plannedDomains = [...kept, ...domains.filter(({ key }) => takes(key)).map(guessed)];
    return { ...pod, labels: [...own, ...added.map(guessed)], plannedDomains };
  };
  return {
    ...withInstances(cluster, cluster.instances.map(located)),
    kubernetes: { ...kubernetes, nodeOfPod },
  };
}

/** Returns true if `lost` are a majority of PD or of some Region's replicas, or all TiDB. `pods` are all of their role. */
function stopsService(
  { replication }: Cluster,
  lost: readonly Instance[],
  pods: readonly Instance[],
): boolean {
  const role = pods[0]?.role;
  if (role !== 'tikv') return lost.length > (role === 'pd' ? spareMembers(pods.length) : pods.length - 1);
  const replicas = Math.min(replication.maxReplicas.value, pods.length);
  // PD spreads the replicas level by level, down to the smallest domain around the Node that it knows.
  let [stores, copies] = [pods, replicas];
  for (const level of replication.locationLabels.value) {
    const domains = [
      ...groupBy(stores, ({ labels }) => labels.find(({ key }) => key === level)?.value).values(),
    ];
    const slots = domains.map(({ length }) => ({ count: 1, slots: length }));
    stores = domains.find((domain) => domain.some((store) => lost.includes(store))) ?? [];
    copies = Math.min(stores.length, maxCopiesPerChild(slots, copies));
  }
  return Math.min(copies, lost.length) > spareMembers(replicas);
}

/**
 * Returns the cluster on its Nodes, as far as those say nothing about zones or racks that another placement contradicts.
 * It is undefined if that leaves out the stores.
 */
function withoutGuessedZones(
  cluster: Cluster,
  kubernetes: KubernetesIdentity,
  nodeById: ReadonlyMap<string, KubernetesNode>,
): Cluster | undefined {
  const wide = cluster.replication.locationLabels.value.filter(
    (level) => !isMachineLevel(level) && !isOnNoNode(cluster, level),
  );
  const hasSureZones = (role: Role) =>
    setsOf(kubernetes, role).every(
      (set) => set.scheduling.zones?.even || podOutcomeOf(kubernetes, set)?.zones.size === 1,
    );
  const nodesOf = (roles: readonly Role[]) => {
    const ids = new Set(
      roles.flatMap((role) => setsOf(kubernetes, role)).flatMap(({ instances }) => instances),
    );
    return new Map([...nodeById].filter(([id]) => ids.has(id)));
  };
  const stores = nodesOf(['tikv']);
  if (stores.size === 0 || wide.some((level) => isWithinZone(level) || rankOf(level) === undefined))
    return undefined;
  if (hasSureZones('tikv')) return onNodes(cluster, kubernetes, nodesOf(servingRoles.filter(hasSureZones)));
  return wide.length === 0 ? onNodes(cluster, kubernetes, stores, isMachineLevel) : undefined;
}
