/**
 * Derives the labels that Pods get from their Nodes. TiDB Operator copies the values of PD's location labels from
 * each Pod's Node (pkg/manager/member/node.go; v2: pkg/controllers/tikv/tasks/store_labels.go). The plan's `hosts`
 * can state them. Otherwise, evenly spread Pods are assumed to be placed round-robin over the zones, one on each
 * Node.
 */
import { sum } from '../../../base/collections/sum';
import type { Cluster, Instance, Label } from '../../cluster/cluster';
import type { PodSet, Spread, Zone, Zones } from '../../cluster/pod-set';
import type { Site } from '../plan/plan';
import { isZoneKey, isZoneSpread } from './scheduling';

/** Returns the cluster with the labels that its manifests alone give to the Pods. */
export function withDomains(cluster: Cluster): Cluster {
  return withSites(cluster, []);
}

/**
 * Returns the cluster with the labels of its Pods. Labels in `plannedDomains` override every assumption. `sites`
 * supplies the zones for Pods that a manifest spreads evenly without naming any zone.
 */
export function withSites(cluster: Cluster, sites: readonly Site[]): Cluster {
  const { kubernetes } = cluster;
  if (kubernetes === undefined) return cluster;
  const levels = cluster.replication.locationLabels.value;
  const stated = new Map(cluster.instances.map((pod) => [pod.id, statedLabels(pod.plannedDomains, levels)]));
  const known = [...sites, ...sitesOfPods(stated, sites.length > 0)];
  const values = [...new Map(known.map(({ zone, at }) => [zone, { name: zone, at, weight: 1 }])).values()];
  const podSets = kubernetes.podSets.map((set) => {
    const spread = unnamedZoneSpread(set);
    if (spread === undefined || values.length === 0) return set;
    const zones = { at: spread.at, values, even: true };
    return { ...set, scheduling: { ...set.scheduling, zones } };
  });
  const regions = new Map(
    known.flatMap(({ zone, region }) => (region === undefined ? [] : [[zone, region] as const])),
  );
  const assumed = assumedLabels(podSets, levels, regions, stated);
  const instances = cluster.instances.map((pod) =>
    withLabels(pod, stated.get(pod.id) ?? [], assumed.get(pod.id) ?? []),
  );
  return instances.every((pod, index) => pod === cluster.instances[index]) && values.length === 0
    ? cluster
    : { ...cluster, instances, kubernetes: { ...kubernetes, podSets } };
}

/**
 * Returns the `later` cluster with each Pod in today's location, from the plan or a dump, unless the later plan moves
 * it.
 */
export function withPodsKept(later: Cluster, today: Cluster, sites: readonly Site[]): Cluster {
  if (later.kubernetes === undefined || later.running !== undefined) return later;
  const levels = later.replication.locationLabels.value;
  const dumped = dumpedPods(today);
  const known = new Map(
    today.instances.map((pod) => [
      pod.id,
      statedLabels(dumped.has(pod.id) ? pod.labels : pod.plannedDomains, levels),
    ]),
  );
  const instances = later.instances.map((pod) => {
    const own = statedLabels(pod.plannedDomains, levels);
    const kept = (known.get(pod.id) ?? []).filter(({ key }) => !own.some((label) => label.key === key));
    return kept.length === 0 ? pod : { ...pod, plannedDomains: [...(pod.plannedDomains ?? []), ...kept] };
  });
  return instances.every((pod, index) => pod === later.instances[index])
    ? later
    : withSites({ ...later, instances }, sites);
}

/**
 * Returns whether `sites` in a plan would locate any store. Zone names are not enough if PD has levels besides zone
 * and host.
 */
export function takesSites(cluster: Cluster): boolean {
  const isUnnamed = cluster.kubernetes?.podSets.some((set) => set.role === 'tikv' && unnamedZoneSpread(set));
  const placed = ({ instances }: Cluster) => instances.filter(({ labels }) => zoneLabel(labels)).length;
  return (
    isUnnamed === true && placed(withSites(cluster, [{ zone: 'any', at: cluster.place }])) > placed(cluster)
  );
}

/** Returns the Pods that may run in several zones, and whose zone neither the plan nor a dump gives. */
export function podsInTurn(cluster: Cluster): Instance[] {
  const { kubernetes, instances } = cluster;
  const sets =
    kubernetes?.podSets.filter(({ scheduling }) => (scheduling.zones?.values.length ?? 0) > 1) ?? [];
  const dumped = dumpedPods(cluster);
  const open = new Set(sets.flatMap((set) => set.instances).filter((id) => !dumped.has(id)));
  return instances.filter(({ id, labels }) => open.has(id) && zoneLabel(labels)?.where === 'scheduling');
}

function dumpedPods({ running }: Cluster): ReadonlySet<string> {
  return new Set([...(running?.storeOf.keys() ?? [])].map(({ id }) => id));
}

/** Returns a Node's labels that match the levels, renamed to the levels. `zone` matches `topology.kubernetes.io/zone`. */
export function statedLabels(ofNode: readonly Label[] | undefined, levels: readonly string[]): Label[] {
  return levels.flatMap((level) => {
    const isAlias = [isRegionKey, isZoneKey, isHostKey].find((is) => is(level));
    const found = ofNode?.find(({ key }) => key === level) ?? ofNode?.find(({ key }) => isAlias?.(key));
    return found === undefined ? [] : { ...found, key: level };
  });
}

type LabelsByPod = ReadonlyMap<string, readonly Label[]>;

/** The fewest zones that count as complete. A plan with fewer is more likely unfinished. */
const zonesLeast = 3;

/** Returns the zones in which the plan places Pods. They are the fallback if the plan has no `sites`. */
function sitesOfPods(stated: LabelsByPod, hasSites: boolean): Site[] {
  const sites = [...stated.values()].flatMap((labels): Site[] => {
    const [zone, region] = [zoneLabel(labels), labels.find(({ key }) => isRegionKey(key))];
    return zone === undefined
      ? []
      : [{ zone: zone.value, at: zone.valueAt, ...(region && { region: region.value }) }];
  });
  return !hasSites && new Set(sites.map(({ zone }) => zone)).size >= zonesLeast ? sites : [];
}

/** Adds labels to a Pod. Labels from a manifest or a dump override the plan's, which override assumed labels. */
function withLabels(pod: Instance, stated: readonly Label[], assumed: readonly Label[]): Instance {
  if (stated.length + assumed.length === 0) return pod;
  const labels = [...pod.labels.filter(({ where }) => where !== 'scheduling')];
  for (const label of [...stated, ...assumed])
    if (!labels.some(({ key }) => key === label.key)) labels.push(label);
  return { ...pod, labels };
}

function zoneLabel(labels: readonly Label[] | undefined): Label | undefined {
  return labels?.find(({ key }) => isZoneKey(key));
}

/** Returns the constraint that spreads Pods over unnamed zones. A skew above 1 is ignored, as it leaves the counts open. */
export function unnamedZoneSpread({ scheduling: { zones, spread } }: PodSet): Spread | undefined {
  return zones === undefined ? spread.find((one) => isZoneSpread(one) && one.maxSkew === 1) : undefined;
}

/** Returns a label of each level for each Pod. Returns no labels at all if any level of a TiKV Pod is unknown. */
function assumedLabels(
  podSets: readonly PodSet[],
  levels: readonly string[],
  regions: ReadonlyMap<string, string>,
  stated: LabelsByPod,
): LabelsByPod {
  const labels = new Map<string, readonly Label[]>();
  if (!levels.some(isZoneKey)) return labels;
  for (const set of podSets) {
    const own = set.instances.map((id) => zoneLabel(stated.get(id)));
    const { zones } = set.scheduling;
    const dealt = zones?.even
      ? zonesInTurn(
          own.map((label) => label?.value),
          zones,
        )
      : [];
    for (const [index, id] of set.instances.entries()) {
      const [zone, at] = [own[index]?.value ?? dealt[index]?.name, own[index]?.valueAt ?? dealt[index]?.at];
      const assumedValue = (level: string) => {
        if (isRegionKey(level)) return regions.get(zone ?? '');
        return isZoneKey(level) ? zone : isHostKey(level) ? id : undefined;
      };
      const all = levels.flatMap((level) => {
        const value = stated.get(id)?.find(({ key }) => key === level)?.value ?? assumedValue(level);
        return value === undefined || at === undefined ? [] : placeLabel(level, value, at, set);
      });
      if (all.length === levels.length) labels.set(id, all);
      else if (set.role === 'tikv') return new Map();
    }
  }
  return podSets.some(({ role, instances }) => role === 'tikv' && instances.length > 0) ? labels : new Map();
}

/** Returns whether a level is `region`, with or without a prefix such as `topology.kubernetes.io/`. */
export function isRegionKey(level: string): boolean {
  return /(?:^|\/)region$/.test(level);
}

function isHostKey(level: string): boolean {
  return /^(?:host|hostname|kubernetes\.io\/hostname)$/.test(level);
}

function placeLabel(key: string, value: string, at: Label['valueAt'], { head }: PodSet): Label {
  return { key, value, keyAt: head, valueAt: at, notString: false, where: 'scheduling' };
}

/**
 * Returns the zone of each Pod whose zone is not `stated`. Each Pod in turn is placed in the zone that is furthest
 * below its share, empty zones first (pkg/utils/topology/scheduler.go). With equal weights, this matches a strict
 * spread.
 */
export function zonesInTurn(
  stated: readonly (string | undefined)[],
  { values }: Zones,
): (Zone | undefined)[] {
  const counts = values.map(({ name }) => stated.filter((zone) => zone === name).length);
  const weights = sum(values.map(({ weight }) => weight));
  return stated.map((zone) => {
    if (zone !== undefined) return undefined;
    const total = sum(counts);
    const scores = values.map(({ weight }, index) =>
      counts[index] ? weight * total - counts[index] * weights : Number.MAX_SAFE_INTEGER,
    );
    const best = scores.indexOf(Math.max(...scores));
    counts[best] = (counts[best] ?? 0) + 1;
    return values[best];
  });
}
