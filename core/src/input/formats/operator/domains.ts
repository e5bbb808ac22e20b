/**
 * Derives the location labels of Pods. TiDB Operator copies them from each Pod's Kubernetes Node
 * (pkg/manager/member/node.go; v2: pkg/controllers/tikv/tasks/store_labels.go), so no manifest has them.
 *
 * The output of kubectl, or else the plan's `hosts`, gives the labels, which are then in the Pod's `plannedDomains`.
 * Otherwise, evenly spread Pods are assumed to be placed round-robin over the zones, each on its own Node. An assumed
 * label has `where: 'scheduling'`. If the Nodes are listed, a store gets only what its allowed Nodes give it.
 *
 * In this file, a *site* (`PlannedZone`) is a zone from the plan's `sites`, and a *region* is a cloud region.
 */

import { sum } from '../../../base/collections/sum';
import type { KubernetesNode } from '../../../engines/scheduler/model';
import { withInstances } from '../../cluster/as-running';
import {
  type Cluster,
  type Instance,
  isStore,
  type KubernetesIdentity,
  type Label,
} from '../../cluster/cluster';
import { isMachineLevel, isWithinMachine, isZoneLevel, levelNamed } from '../../cluster/level-names';
import { regionsOfZones } from '../../cluster/node-locations';
import type { PodSet, TopologyKey, Zone, Zones } from '../../cluster/pod-set';
import type { PlannedZone } from '../plan/plan';
import { observedLocation } from './places/node-places';
import {
  allowedNodesOf,
  differsOnEachNode,
  isOnNoNode,
  isPlainLevel,
  mostPodsByZone,
  nodesBySentValue,
  nodesByZone,
} from './places/store-labels';
import { unnamedZones } from './pod-outcomes';
import { dealByWeight, isZoneKey, isZoneSpread } from './scheduling';
import { zonesOf } from './zones';

/** Returns the cluster with its Pods labelled from the manifests alone, without a plan. */
export function withDomains(cluster: Cluster): Cluster {
  return withSites(cluster, []);
}

/**
 * Returns the cluster with the labels of its Pods. Labels from the plan override every assumption. `sites` supplies
 * the zones for Pods that a manifest spreads evenly without naming any zone.
 */
export function withSites(cluster: Cluster, sites: readonly PlannedZone[]): Cluster {
  const { kubernetes } = cluster;
  if (kubernetes === undefined) return cluster;
  const levels = cluster.replication.locationLabels.value;
  const pods = cluster.instances.map((pod) => withKnownLocation(pod, cluster));
  const statedLabelsByPod = new Map(pods.map(({ pod, stated }) => [pod.id, stated]));
  const knownSites = sites.length > 0 ? sites : sitesOfPods([...statedLabelsByPod.values()]);
  const located = { ...kubernetes, sites: [...new Set(knownSites.map(({ zone }) => zone))] };
  const podSets = kubernetes.podSets.map((set) => {
    const zones = zonesOf(located, set, knownSites, cluster.replication.maxReplicas.value);
    return { ...set, scheduling: { ...set.scheduling, zones } };
  });
  const regionByZone = new Map([
    ...knownSites.flatMap(({ zone, region }) => (region === undefined ? [] : [[zone, region] as const])),
    ...(kubernetes.nodes && levels.some(isRegionKey) ? regionsOfZones(kubernetes.nodes) : []),
  ]);
  const sentLevels = levels.filter((level) => !isOnNoNode(cluster, level));
  const assumedLabelsByPod = assumedLabels(
    cluster,
    podSets,
    sentLevels,
    regionByZone,
    statedLabelsByPod,
    new Map(pods.map(({ pod, known }) => [pod.id, known])),
  );
  const instances = pods.map(({ pod, known, isComplete }) =>
    withLabels(pod, known, (isComplete ? undefined : assumedLabelsByPod.get(pod.id)) ?? []),
  );
  return { ...withInstances(cluster, instances), kubernetes: { ...located, podSets } };
}

/**
 * Returns the cluster with the zones of its saved stores in the place of `sites`, unless another file names the zones.
 * The Pods that are spread by zone, such as those of PD, are then known to use them too.
 */
export function withZonesOfStores(cluster: Cluster, storeLabels: readonly (readonly Label[])[]): Cluster {
  const { kubernetes } = cluster;
  if (kubernetes === undefined || kubernetes.nodes || kubernetes.sites?.length) return cluster;
  const sites = sitesOfPods(storeLabels);
  return sites.length === 0 ? cluster : withSites(cluster, sites);
}

/**
 * Returns a Pod with its observed domains in the place of the plan's. `stated` is its location on PD's levels, and
 * `known` are the labels that its store is known to get.
 */
function withKnownLocation(pod: Instance, cluster: Cluster) {
  const observed = observedLocation(cluster, pod);
  const onLevels = (domains: readonly Label[] | undefined) =>
    statedLabels(domains, cluster.replication.locationLabels.value).filter(
      ({ key }) => !isOnNoNode(cluster, key),
    );
  if (observed === undefined) {
    const stated = onLevels(pod.plannedDomains);
    return { pod, stated, known: asSent(stated, pod, cluster), isComplete: false };
  }
  const { sent, domains, isComplete } = observed;
  const keys = domains.map(({ key }) => key);
  const planned = (pod.plannedDomains ?? []).filter(
    ({ key, where }) => where !== 'kubectl' && levelNamed(keys, key) === undefined,
  );
  const labels = pod.labels.filter(({ where }) => where !== 'plan' && where !== 'kubectl');
  return {
    pod: { ...pod, labels, plannedDomains: [...domains, ...planned] },
    stated: [...(isComplete ? [] : onLevels(planned)), ...onLevels(domains)].map((label) => ({
      ...label,
      value: label.standardName ?? label.value,
    })),
    known: isComplete ? sent : [...onLevels(planned), ...sent],
    isComplete,
  };
}

/** Replaces the zone and the region that the plan gives a store with the labels of the listed Nodes in that zone. */
function asSent(stated: readonly Label[], pod: Instance, { kubernetes, kind }: Cluster): readonly Label[] {
  const zone = zoneLabel(stated)?.value;
  const set = zone && isStore(pod) && kubernetes?.podSets.find(({ instances }) => instances.includes(pod.id));
  const nodes = set && kubernetes?.nodes && nodesByZone(allowedNodesOf(kubernetes.nodes, set)).get(zone);
  if (!nodes) return stated;
  return stated.flatMap((label) => {
    if (!isZoneKey(label.key) && !isRegionKey(label.key)) return label;
    const value = commonValue(nodes, label.key, kind);
    return value === undefined ? [] : { ...label, value };
  });
}

/** Returns the value that all these Nodes give a store for a level, or undefined if they disagree. */
function commonValue(nodes: readonly KubernetesNode[], level: string, kind: Cluster['kind']) {
  const values = nodesBySentValue(nodes, level, kind);
  return values.size === 1 ? [...values.keys()][0] : undefined;
}

/**
 * Returns whether adding `sites` to the plan would give a zone to more stores. It finds out by adding placeholders.
 * Zone names do not always help: they are not enough if PD has levels besides zone and host.
 */
export function wouldSitesLocateStores(cluster: Cluster): boolean {
  if (cluster.hasUnnamedZones) return true;
  const spreadsOverUnnamedZones = cluster.kubernetes?.podSets.some(
    (set) => set.role === 'tikv' && unnamedZoneSpread(set),
  );
  const countPodsWithZone = ({ instances }: Cluster) =>
    instances.filter(({ labels }) => zoneLabel(labels)).length;
  return (
    spreadsOverUnnamedZones === true &&
    countPodsWithZone(
      withSites(
        cluster,
        unnamedZones.map((zone) => ({ zone, at: cluster.place })),
      ),
    ) > countPodsWithZone(cluster)
  );
}

/** Returns the zones that the manifests name for these Pods, each once. */
export function namedZonesOf(sets: readonly PodSet[]): string[] {
  return [
    ...new Set(sets.flatMap(({ scheduling }) => scheduling.zones?.values.map(({ name }) => name) ?? [])),
  ];
}

/** Returns the number of zones over which the manifests spread the TiKV Pods, even if PD has no label for them. */
export function scheduledZoneCount({ kubernetes }: Cluster): number {
  const sets = kubernetes?.podSets.filter(({ role }) => role === 'tikv') ?? [];
  const count = namedZonesOf(sets).length || (sets.some(unnamedZoneSpread) ? unnamedZones.length : 0);
  return Math.min(count, sum(sets.map(({ instances }) => instances.length)));
}

/**
 * Puts the Pods into three zones, if the manifest spreads them by zone and no file names a zone. Placement rules and dumps
 * have real names, which the placeholders would not match.
 */
export function withUnnamedZones(cluster: Cluster): Cluster {
  const { kubernetes, running, placement, instances, place } = cluster;
  if (
    !kubernetes ||
    kubernetes.nodes ||
    kubernetes.sites?.length ||
    running ||
    placement ||
    instances.some(({ labels }) => zoneLabel(labels))
  )
    return cluster;
  if (!wouldSitesLocateStores(cluster)) return cluster;
  const zoned = withSites(
    cluster,
    unnamedZones.map((zone) => ({ zone, at: place })),
  );
  // A Pod's machine keeps its name, so that paths such as `machine=db-tikv-0` do not depend on the guess.
  const isKept = ({ key, where }: Label) => where !== 'scheduling' || !isHostKey(key);
  return {
    ...zoned,
    instances: zoned.instances.map((pod) => ({ ...pod, labels: pod.labels.filter(isKept) })),
    hasUnnamedZones: true,
  };
}

/**
 * Returns the Pods whose zone is only assumed: they may run in several zones, and neither the plan nor a dump says
 * which.
 */
export function podsWithAssumedZone(cluster: Cluster): Instance[] {
  const { kubernetes, instances } = cluster;
  const multiZoneSets =
    kubernetes?.podSets.filter((set) => {
      const count = set.scheduling.zones?.values.length;
      return (count ?? (kubernetes.nodes && mostPodsByZone(kubernetes, set).size) ?? 0) > 1;
    }) ?? [];
  const dumpedIds = idsWithDumpedLabels(cluster);
  const ids = new Set(multiZoneSets.flatMap((set) => set.instances));
  const isAssumed = ({ key, where }: Label) => where === 'scheduling' && isZoneLevel(key);
  return instances.filter(
    ({ id, labels, plannedDomains = [] }) =>
      ids.has(id) && ((!dumpedIds.has(id) && labels.some(isAssumed)) || plannedDomains.some(isAssumed)),
  );
}

/** Returns the ids of the stores whose labels a dump shows. */
export function idsWithDumpedLabels({ running }: Cluster): ReadonlySet<string> {
  return new Set([...(running?.storeOf ?? [])].flatMap(([{ id }, { labels }]) => (labels ? id : [])));
}

/**
 * Picks the label of a Pod's location for each level, and renames its key to the level. For example, the level `zone` also
 * matches `topology.kubernetes.io/zone`. The region and the host work likewise.
 */
export function statedLabels(nodeLabels: readonly Label[] | undefined, levels: readonly string[]): Label[] {
  return levels.flatMap((level) => {
    const isAlias = [isRegionKey, isZoneKey, isHostKey].find((matches) => matches(level));
    const label =
      nodeLabels?.find(({ key }) => key === level) ?? nodeLabels?.find(({ key }) => isAlias?.(key));
    return label === undefined ? [] : { ...label, key: level };
  });
}

type LabelsByPod = ReadonlyMap<string, readonly Label[]>;

/**
 * If the plan or a dump puts individual Pods in at least this many zones, the other Pods are assumed to use the same
 * zones. A plan with fewer zones is probably unfinished.
 */
const minZones = 3;

/** Returns the zones in the labels of individual Pods, as a substitute for `sites`. */
function sitesOfPods(labelsOfPods: readonly (readonly Label[])[]): PlannedZone[] {
  const sites = labelsOfPods.flatMap((labels): PlannedZone[] => {
    const [zone, region] = [zoneLabel(labels), labels.find(({ key }) => isRegionKey(key))];
    return zone === undefined
      ? []
      : [{ zone: zone.value, at: zone.valueAt, ...(region && { region: region.value }) }];
  });
  return new Set(sites.map(({ zone }) => zone)).size >= minZones ? sites : [];
}

/**
 * Adds labels to a Pod. For the same key, a manifest or a dump wins over the plan (`stated`), and the plan wins over
 * `assumed`.
 */
function withLabels(pod: Instance, stated: readonly Label[], assumed: readonly Label[]): Instance {
  if (stated.length + assumed.length + pod.labels.length === 0) return pod;
  const labels = [...pod.labels.filter(({ where }) => where !== 'scheduling')];
  for (const label of [...stated, ...assumed])
    if (!labels.some(({ key }) => key === label.key)) labels.push(label);
  return { ...pod, labels };
}

function zoneLabel(labels: readonly Label[] | undefined): Label | undefined {
  return labels?.find(({ key }) => isZoneKey(key));
}

/**
 * Returns the constraint that spreads the Pods evenly over zones, provided that the manifest names no zones. A
 * constraint with a `maxSkew` above 1 is ignored, because it does not determine the number of Pods in each zone.
 */
export function unnamedZoneSpread({
  scheduling: { zones, spread, onePerZone },
}: PodSet): TopologyKey | undefined {
  return zones === undefined
    ? (spread.find((constraint) => isZoneSpread(constraint) && constraint.maxSkew === 1) ?? onePerZone)
    : undefined;
}

/**
 * Returns each Pod's labels, one per level. Returns no labels at all if there is no TiKV Pod, or if any level of a TiKV
 * Pod is unknown.
 */
function assumedLabels(
  cluster: Cluster,
  podSets: readonly PodSet[],
  levels: readonly string[],
  regionByZone: ReadonlyMap<string, string>,
  statedLabelsByPod: LabelsByPod,
  knownLabelsByPod: LabelsByPod,
): LabelsByPod {
  const { nodes, nodeOfPod } = cluster.kubernetes ?? {};
  const labelsByPod = new Map<string, readonly Label[]>();
  const hasZones = levels.some(isZoneKey);
  if (!hasZones && !nodes) return labelsByPod;
  for (const set of podSets) {
    const statedZoneLabels = set.instances.map((id) => zoneLabel(statedLabelsByPod.get(id)));
    const { zones } = set.scheduling;
    const assignedZones = zones?.even
      ? assignZonesByNode(
          set,
          statedZoneLabels.map((label) => label?.value),
          zones,
          nodeOfPod,
        )
      : [];
    // PD places no replica on the Pods of other roles, so their labels name the real places.
    const isFromNodes = (level: string) =>
      set.role === 'tikv' || set.role === 'tiflash'
        ? !(zones?.even && nodes && isPlainLevel(nodes, level))
        : ![isRegionKey, isZoneKey, isMachineLevel].some((is) => is(level));
    const allowed = nodes && levels.some(isFromNodes) ? allowedNodesOf(nodes, set) : [];
    for (const [index, id] of set.instances.entries()) {
      const zone = statedZoneLabels[index]?.value ?? assignedZones[index]?.name;
      const zonePlace = statedZoneLabels[index]?.valueAt ?? assignedZones[index]?.at;
      const candidates = zone === undefined ? allowed : (nodesByZone(allowed).get(zone) ?? []);
      // The value is undefined if it is unknown, and empty if the Pod can do without the label.
      const assumedValue = (level: string) => {
        if (isWithinMachine(level, levels)) return commonValue(candidates, level, cluster.kind) ?? '';
        if (candidates.length === 0 || !isFromNodes(level)) {
          if (isRegionKey(level)) return regionByZone.get(zone ?? '');
          if (isHostKey(level) && !hasZones) return '';
          return zone && (isZoneKey(level) ? zone : isHostKey(level) ? id : undefined);
        }
        if (isMachineLevel(level) && differsOnEachNode(cluster, level)) return hasZones ? id : '';
        const value = commonValue(candidates, level, cluster.kind);
        return value ?? (isMachineLevel(level) && level === levels.at(-1) ? '' : undefined);
      };
      const values = levels.map(
        (level) => knownLabelsByPod.get(id)?.find(({ key }) => key === level)?.value ?? assumedValue(level),
      );
      if (!values.includes(undefined))
        labelsByPod.set(
          id,
          levels.flatMap((level, at) =>
            values[at] ? assumedLabel(level, values[at], zonePlace ?? set.head, set) : [],
          ),
        );
      else if (set.role === 'tikv') return new Map();
    }
  }
  return podSets.some(({ role, instances }) => role === 'tikv' && instances.length > 0)
    ? labelsByPod
    : new Map();
}

/** Returns whether a level is `region`, with or without a prefix such as `topology.kubernetes.io/`. */
export function isRegionKey(level: string): boolean {
  return /(?:^|\/)region$/.test(level);
}

function isHostKey(level: string): boolean {
  return /^(?:host|hostname|kubernetes\.io\/hostname)$/.test(level);
}

function assumedLabel(key: string, value: string, at: Label['valueAt'], { head }: PodSet): Label {
  return { key, value, keyAt: head, valueAt: at, notString: false, where: 'scheduling' };
}

/** Assigns zones like `assignZonesRoundRobin`, but gives the Pods of one Node the same zone. */
export function assignZonesByNode(
  { instances }: PodSet,
  statedZones: readonly (string | undefined)[],
  zones: Zones,
  nodeOfPod: KubernetesIdentity['nodeOfPod'],
): (Zone | undefined)[] {
  if (nodeOfPod === undefined) return assignZonesRoundRobin(statedZones, zones);
  const places = instances.map((id, index) => (statedZones[index] ? undefined : nodeOfPod.get(id)) ?? id);
  const statedByPlace = new Map(places.map((place, index) => [place, statedZones[index]]));
  const dealt = assignZonesRoundRobin([...statedByPlace.values()], zones);
  const zoneByPlace = new Map([...statedByPlace.keys()].map((place, index) => [place, dealt[index]]));
  return places.map((place) => zoneByPlace.get(place));
}

/** Assigns a zone to each Pod whose entry in `statedZones` is undefined. The other Pods get undefined. */
export function assignZonesRoundRobin(
  statedZones: readonly (string | undefined)[],
  { values: zones }: Zones,
): (Zone | undefined)[] {
  const podCounts = zones.map(({ name }) => statedZones.filter((zone) => zone === name).length);
  const open = statedZones.filter((zone) => zone === undefined).length;
  const dealt = dealByWeight(
    open,
    zones.map(({ weight }) => weight),
    podCounts,
  ).reverse();
  return statedZones.map((zone) => (zone === undefined ? zones[dealt.pop() ?? 0] : undefined));
}
