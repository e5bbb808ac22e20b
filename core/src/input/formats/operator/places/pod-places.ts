/**
 * Gives Pods the zones in which they fail, whatever PD is told. A zone becomes a domain of the Pod, as if the plan stated
 * it, and no label of its store.
 */

import { groupBy } from '../../../../base/collections/maps';
import { sum } from '../../../../base/collections/sum';
import { spareMembers } from '../../../../base/facts/majority';
import type { Role } from '../../../../base/facts/roles';
import type { KubernetesNode } from '../../../../engines/scheduler/model';
import { withInstances } from '../../../cluster/as-running';
import type { Cluster, Instance, KubernetesIdentity, Label } from '../../../cluster/cluster';
import { isMachineLevel, isZoneLevel } from '../../../cluster/level-names';
import { labelValue } from '../../../cluster/location';
import { labelsOfNode, sentValue } from '../../../cluster/node-locations';
import type { PodSet } from '../../../cluster/pod-set';
import { assignZonesByNode, idsWithDumpedLabels, namedZonesOf } from '../domains';
import { zoneKey } from '../pod-outcomes';
import { isZoneKey } from '../scheduling';
import { asDomainOf, placesOnNode } from './node-places';
import { isPlainLevel, mostPodsByZone, namesNoMachine, nodesByZone, storeNodesOf } from './store-labels';

/** The zone of each Pod that has one, by its id. */
type ZoneByPod = Map<string, string>;

/** Returns the cluster with the zones of the listed Nodes, or else with those that the manifests name. */
export function withPodZones(cluster: Cluster): Cluster {
  const { kubernetes } = cluster;
  const sets = kubernetes?.podSets.filter((set) => set.instances.length > 0) ?? [];
  // Without PD, the files do not show its levels.
  if (!kubernetes || !sets.some(({ role }) => role === 'pd')) return cluster;
  return kubernetes.nodes ? onListedNodes(cluster, kubernetes, sets) : inNamedZones(cluster, sets);
}

function plannedZoneOf({ plannedDomains }: Instance): Label | undefined {
  return (
    plannedDomains?.find(({ key }) => isZoneKey(key)) ?? plannedDomains?.find(({ key }) => isZoneLevel(key))
  );
}

/** Returns the zones of the other Pods in the sets for which one placement stands for all. */
function evenZones({ kubernetes }: Cluster, sets: readonly PodSet[], known: ZoneByPod): ZoneByPod {
  return new Map(
    sets.flatMap((set) => {
      const { zones } = set.scheduling;
      const stated = set.instances.map((id) => known.get(id));
      const assigned = zones?.even ? assignZonesByNode(set, stated, zones, kubernetes?.nodeOfPod) : [];
      return set.instances.flatMap((id, index) =>
        assigned[index] ? [[id, assigned[index].name] as const] : [],
      );
    }),
  );
}

function withDomainsOf(cluster: Cluster, domainsOf: (pod: Instance) => readonly Label[]): Cluster {
  const instances = cluster.instances.map((pod) => {
    const added = domainsOf(pod);
    return added.length === 0 ? pod : { ...pod, plannedDomains: [...(pod.plannedDomains ?? []), ...added] };
  });
  return instances.every((pod, index) => pod === cluster.instances[index])
    ? cluster
    : withInstances(cluster, instances);
}

/** Locates evenly spread Pods, if PD has no label for a zone. A level above the machines may stand for the zones. */
function inNamedZones(cluster: Cluster, sets: readonly PodSet[]): Cluster {
  const { instances, replication } = cluster;
  const storeSets = sets.filter(({ role }) => role === 'tikv');
  const applies =
    namedZonesOf(storeSets).length > 1 &&
    storeSets.every(({ scheduling }) => scheduling.zones?.even) &&
    replication.locationLabels.value.every(isMachineLevel) &&
    !instances.some(({ labels }) => labels.some(({ key }) => isZoneLevel(key)));
  if (!applies) return cluster;
  const stated = instances.flatMap((pod) => {
    const label = plannedZoneOf(pod);
    return label ? { id: pod.id, ...label } : [];
  });
  const key = stated[0]?.key ?? storeSets[0]?.scheduling.zones?.key ?? 'zone';
  const assumed = evenZones(cluster, sets, new Map(stated.map(({ id, value }) => [id, value])));
  return withDomainsOf(cluster, (pod) => {
    const value = assumed.get(pod.id);
    return value ? [asDomainOf(pod, { key, value }, 'scheduling')] : [];
  });
}

/** Locates the Pods whose Node is unknown in the zones of the listed Nodes. */
function onListedNodes(cluster: Cluster, kubernetes: KubernetesIdentity, sets: readonly PodSet[]): Cluster {
  const { nodes = [], nodeOfPod } = kubernetes;
  if (sets.every(({ instances }) => instances.every((id) => nodeOfPod?.has(id)))) return cluster;
  const levels = cluster.replication.locationLabels.value;
  const known = knownZones(cluster, kubernetes);
  const zoneByPod = new Map([...known, ...evenZones(cluster, sets, known)]);
  const unevenRoles = (['tikv', 'pd', 'tidb'] as const).filter((role) =>
    addBestZones(cluster, kubernetes, role, known, zoneByPod),
  );
  // A zone that PD has no level for keeps Kubernetes' key, unless a list of Pods or the plan calls it `zone`.
  const isShort = (pod: Instance) => plannedZoneOf(pod)?.key === 'zone';
  const keepsKey = !levels.includes('zone') && !cluster.instances.some(isShort);
  // The placement is even over the zones only, so it adds no level of regions.
  const isJudged = ({ key }: { key: string }) => isZoneLevel(key) || levels.includes(key);
  const keyOf = (key: string) => (key === 'zone' && keepsKey ? zoneKey : key);
  // A label that names no machine must not make the Pods fail together.
  const sharedHosts = levels.filter(
    (level) =>
      isMachineLevel(level) &&
      cluster.instances.some((pod) => namesNoMachine(cluster, level, labelValue(pod, level))),
  );
  const byZone = nodesByZone(
    levels.every((level) => isPlainLevel(nodes, level)) ? nodes : storeNodesOf(kubernetes),
  );
  const located = withDomainsOf(cluster, (pod) => {
    const zone = zoneByPod.get(pod.id);
    if (nodeOfPod?.has(pod.id) && known.has(pod.id)) return [];
    const inZone = zone ? (byZone.get(zone) ?? nodesByZone(nodes).get(zone)) : [];
    const where = known.has(pod.id) ? 'kubectl' : 'scheduling';
    const places = inZone?.[0] ? placesOnNode(cluster, labelsOfNode(inZone[0])) : [];
    return [
      ...places.filter(isJudged).map((place) => asDomainOf(pod, { ...place, key: keyOf(place.key) }, where)),
      ...sharedHosts.map((key) =>
        asDomainOf(pod, { key, value: pod.id, standardName: pod.id }, 'scheduling'),
      ),
    ];
  });
  return unevenRoles.length === 0 ? located : { ...located, unevenRoles };
}

/** Returns the zones that kubectl or the plan gives, or that follow from the labels of a store. */
function knownZones(cluster: Cluster, kubernetes: KubernetesIdentity): ZoneByPod {
  const { instances, replication, kind } = cluster;
  const [levels, dumped] = [replication.locationLabels.value, idsWithDumpedLabels(cluster)];
  const labelsOf = (node: KubernetesNode) =>
    levels.map((level) => sentValue(level, labelsOfNode(node), kind) ?? '').join();
  const nodesByLabels = groupBy(dumped.size > 0 ? storeNodesOf(kubernetes) : [], labelsOf);
  return new Map(
    instances.flatMap((pod) => {
      const [planned, isDumped] = [plannedZoneOf(pod), dumped.has(pod.id)];
      const alike = isDumped && nodesByLabels.get(levels.map((level) => labelValue(pod, level)).join());
      const [only, other] = alike ? nodesByZone(alike).keys() : [];
      // A label that no Node explains was set in another way, and is taken at its word.
      const written = alike
        ? undefined
        : pod.labels.find(({ key, where }) => isZoneKey(key) && where !== 'scheduling')?.value;
      const ofStore = (other === undefined && only) || written;
      const ofPlace = planned?.standardName ?? planned?.value;
      const zone = isDumped && planned?.where !== 'kubectl' ? (ofStore ?? ofPlace) : (ofPlace ?? ofStore);
      return zone ? [[pod.id, zone] as const] : [];
    }),
  );
}

/**
 * Adds the most even placement of a role's Pods to `zoneByPod`. A loss that fails with it fails with every placement.
 * Returns true if another allowed placement may survive less.
 */
function addBestZones(
  cluster: Cluster,
  kubernetes: KubernetesIdentity,
  role: Role,
  known: ZoneByPod,
  zoneByPod: ZoneByPod,
): boolean {
  const ids = new Set(cluster.instances.flatMap((pod) => (pod.role === role ? pod.id : [])));
  const sets = kubernetes.podSets.flatMap((set) => {
    const pods = set.instances.filter((id) => ids.has(id));
    const zones = [...mostPodsByZone(kubernetes, set)].sort();
    return pods.length > 0 ? { set, pods, zones } : [];
  });
  const best = new Map([...zoneByPod].filter(([id]) => ids.has(id)));
  const placed = best.size;
  const counts = new Map(
    [...groupBy([...best.values()], (zone) => zone)].map(([zone, own]) => [zone, own.length]),
  );
  // The sets with the least choice go first.
  for (const { pods, zones } of sets.toSorted((a, b) => a.zones.length - b.zones.length)) {
    const room = new Map(
      zones.map(([zone, most]) => [zone, most - pods.filter((id) => best.get(id) === zone).length]),
    );
    for (const id of pods.filter((one) => !best.has(one) && !kubernetes.nodeOfPod?.has(one))) {
      const [zone] = [...room.keys()].sort(
        (a, b) => Number(!room.get(a)) - Number(!room.get(b)) || (counts.get(a) ?? 0) - (counts.get(b) ?? 0),
      );
      // Nodes without a zone may be anywhere.
      if (zone === undefined) break;
      if (zone) best.set(id, zone);
      room.set(zone, Math.max(0, (room.get(zone) ?? 0) - 1));
      counts.set(zone, (counts.get(zone) ?? 0) + 1);
    }
  }
  const fullest = Math.max(0, ...[...counts].map(([zone, count]) => (zone ? count : 0)));
  // PD and TiDB keep an unknown place unless their loss is certain. The stores make the zones a level of failure.
  if (role !== 'tikv' && fullest <= (role === 'pd' ? spareMembers(ids.size) : ids.size - 1)) return false;
  for (const [id, zone] of best) zoneByPod.set(id, zone);
  const isGuessed = best.size > placed && sets.some(({ zones }) => zones.length > 1);
  if (role !== 'tikv' || [...best.keys()].every((id) => known.has(id))) return isGuessed;
  const mostIn = (zone: string) => sum(sets.map(({ zones }) => new Map(zones).get(zone) ?? 0));
  const worst = Math.max(...sets.flatMap(({ zones }) => zones.map(([zone]) => mostIn(zone))));
  if (worst <= spareMembers(cluster.replication.maxReplicas.value)) return false;
  // If PD does not see the zones, one store more in a zone can be enough for a majority.
  const stores = cluster.instances.filter(({ id }) => best.has(id));
  const seesZones = cluster.replication.locationLabels.value.some((level) => {
    const values = new Set(stores.map((store) => labelValue(store, level)));
    return !isMachineLevel(level) && !values.has('') && values.size === counts.size;
  });
  return isGuessed || (!seesZones && worst > fullest);
}
