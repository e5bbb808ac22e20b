/** The labels that stores will get from their Nodes, where a manifest says in which zones its Pods run. */
import type { Cluster, Instance, Label } from '../../cluster/cluster';
import type { PodSet, Spread, Zones } from '../../cluster/pod-set';
import type { Site } from '../plan/plan';
import { isZoneKey, isZoneSpread } from './scheduling';

/**
 * Labels for the Pods whose zones are known. TiDB Operator copies the values of PD's location labels from the Node of each
 * Pod (pkg/manager/member/node.go; v2: pkg/controllers/tikv/tasks/store_labels.go); below the zone a Pod is taken to have
 * a Node of its own. Where a level is neither, nothing is known and the cluster stays as it is.
 */
export function withDomains(cluster: Cluster): Cluster {
  return placePods(cluster, new Map());
}

/** Gives the plan's zones to the Pods that a manifest spreads evenly without naming zones. */
export function withSites(cluster: Cluster, sites: readonly Site[]): Cluster {
  const { kubernetes } = cluster;
  if (kubernetes === undefined || sites.length === 0) return cluster;
  const values = [...new Map(sites.map(({ zone, at }) => [zone, { name: zone, at, weight: 1 }])).values()];
  const podSets = kubernetes.podSets.map((set) => {
    const spread = unnamedZoneSpread(set);
    if (spread === undefined) return set;
    const zones = { key: spread.topologyKey, at: spread.at, values, even: true };
    return { ...set, scheduling: { ...set.scheduling, zones } };
  });
  const regions = new Map(
    sites.flatMap(({ zone, region }) => (region === undefined ? [] : [[zone, region] as const])),
  );
  return placePods({ ...cluster, kubernetes: { ...kubernetes, podSets } }, regions);
}

/** Whether `sites` in a plan would place the stores. Names alone do not, if PD has other levels than the zone and the host. */
export function takesSites(cluster: Cluster): boolean {
  const isUnnamed = cluster.kubernetes?.podSets.some((set) => set.role === 'tikv' && unnamedZoneSpread(set));
  return (
    isUnnamed === true &&
    withSites(cluster, [{ zone: 'any', at: cluster.place }]).instances !== cluster.instances
  );
}

/** The constraint that spreads Pods over zones that nothing names. A skew above 1 does not say how many each zone gets. */
export function unnamedZoneSpread({ scheduling: { zones, spread } }: PodSet): Spread | undefined {
  return zones === undefined ? spread.find((one) => isZoneSpread(one) && one.maxSkew === 1) : undefined;
}

function placePods(cluster: Cluster, regions: ReadonlyMap<string, string>): Cluster {
  const levels = cluster.replication.locationLabels.value;
  const podSets = cluster.kubernetes?.podSets ?? [];
  const knowsRegions = podSets.every(
    ({ scheduling }) => scheduling.zones?.values.every(({ name }) => regions.has(name)) ?? true,
  );
  const isKnown = (level: string) =>
    isZoneKey(level) || isHostKey(level) || (knowsRegions && isRegionKey(level));
  if (!levels.some(isZoneKey) || !levels.every(isKnown)) return cluster;
  const stores = podSets.filter(({ role, instances }) => role === 'tikv' && instances.length > 0);
  if (stores.length === 0 || !stores.every(({ scheduling }) => scheduling.zones?.even)) return cluster;
  const labels = new Map<string, readonly Label[]>();
  for (const set of podSets) {
    const { zones } = set.scheduling;
    if (zones === undefined || !zones.even) continue;
    const places = zonesInTurn(set.instances.length, zones).map((index) => zones.values[index]);
    set.instances.forEach((id, index) => {
      const zone = places[index];
      if (zone === undefined) return;
      labels.set(
        id,
        levels.map((level) => {
          const region = isRegionKey(level) ? regions.get(zone.name) : undefined;
          return placeLabel(level, region ?? (isZoneKey(level) ? zone.name : id), zone.at, set);
        }),
      );
    });
  }
  const instances = cluster.instances.map((instance): Instance => {
    const own = labels.get(instance.id) ?? [];
    const missing = own.filter(({ key }) => !instance.labels.some((label) => label.key === key));
    return missing.length === 0 ? instance : { ...instance, labels: [...instance.labels, ...missing] };
  });
  return { ...cluster, instances };
}

/** `topology.kubernetes.io/region`, or a label of that name. */
export function isRegionKey(level: string): boolean {
  return /(?:^|\/)region$/.test(level);
}

function isHostKey(level: string): boolean {
  return /^(?:host|hostname|kubernetes\.io\/hostname)$/.test(level);
}

function placeLabel(key: string, value: string, at: Label['valueAt'], { head }: PodSet): Label {
  return { key, value, keyAt: head, valueAt: at, notString: false, where: 'scheduling' };
}

/** How many Pods each zone gets. */
export function podsByZone(pods: number, zones: Zones): number[] {
  const turns = zonesInTurn(pods, zones);
  return zones.values.map((_, index) => turns.filter((turn) => turn === index).length);
}

/**
 * The zone of each Pod: one after the other to the zone that is furthest below its share, empty ones first
 * (pkg/utils/topology/scheduler.go). With equal weights that is also what a strict spread allows.
 */
function zonesInTurn(pods: number, { values }: Zones): number[] {
  const turns: number[] = [];
  const counts = values.map(() => 0);
  const sum = values.reduce((total, { weight }) => total + weight, 0);
  for (let total = 0; total < pods; total++) {
    let best = 0;
    let bestScore = Number.NEGATIVE_INFINITY;
    values.forEach(({ weight }, index) => {
      const count = counts[index] ?? 0;
      const score = count === 0 ? Number.MAX_SAFE_INTEGER : weight * total - count * sum;
      if (score > bestScore) [best, bestScore] = [index, score];
    });
    counts[best] = (counts[best] ?? 0) + 1;
    turns.push(best);
  }
  return turns;
}
