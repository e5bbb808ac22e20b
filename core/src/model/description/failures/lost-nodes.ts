/** Translates a failure into the zones and Nodes that Kubernetes has lost. */

import { groupBy } from '../../../base/collections/maps';
import type { Cluster } from '../../../input/cluster/cluster';
import { isZoneLevel, rankOf } from '../../../input/cluster/level-names';
import { podsWithAssumedZone } from '../../../input/formats/operator/domains';
import { zoneOfNode } from '../../../input/formats/operator/pod-outcomes';
import type { Description } from '../describe';
import type { Node } from '../node';
import type { FailedDomain } from './failed-domain';
import { podsInOutage } from './pods-in-outage';

type Domains = readonly Pick<FailedDomain, 'path' | 'nodes'>[];

/**
 * Returns the lost zones, and a function that says what a set's Pods can do meanwhile. It is undefined on TiUP. With
 * `suspects`, a zone that only may be lost counts too, and is listed in `suspected`.
 */
export function outageOf({ demand, nodes }: Description, domains: Domains, suspects = false) {
  const { cluster } = demand.subject;
  if (cluster.kubernetes === undefined) return undefined;
  const zoneByPod = new Map(
    nodes.flatMap(({ id, domains: known, standardZone }) =>
      [...known].filter(([key]) => isZoneLevel(key)).map(([, zone]) => [id, standardZone ?? zone] as const),
    ),
  );
  const idsIn = (isWide: boolean) =>
    domains.flatMap((domain) => (coversZones(domain) === isWide ? domain.nodes.map(({ id }) => id) : []));
  const zonesNotReady = [...groupBy(cluster.kubernetes.nodes ?? [], zoneOfNode)].flatMap(([zone, own]) =>
    zone && own.every(({ closed }) => closed === 'not-ready') ? zone : [],
  );
  const zones = [...new Set([...idsIn(true).flatMap((id) => zoneByPod.get(id) ?? []), ...zonesNotReady])];
  const suspected = suspects && !cluster.kubernetes.nodes ? silentZones(cluster, nodes, zoneByPod) : [];
  const loss = { zones: [...zones, ...suspected], pods: new Set(idsIn(false)) };
  return { zones, suspected, of: podsInOutage(cluster.kubernetes, loss, zoneByPod) };
}

/** Returns true if a domain is a zone, or wider. */
export function coversZones({ path }: Pick<FailedDomain, 'path'>): boolean {
  return (rankOf(/([^/=]+)=[^=]*$/.exec(path)?.[1] ?? '') ?? 2) < 2;
}

/** Returns the zones whose known Pods are all down. Only a list of Nodes shows whether the zone itself is. */
function silentZones(
  cluster: Cluster,
  pods: readonly Node[],
  zoneByPod: ReadonlyMap<string, string>,
): string[] {
  const guessed = new Set(podsWithAssumedZone(cluster).map(({ id }) => id));
  return [...groupBy(pods, ({ id }) => (guessed.has(id) ? undefined : zoneByPod.get(id)))].flatMap(
    ([zone, own]) => (zone && own.every(({ isDown }) => isDown) ? zone : []),
  );
}

/**
 * Says whether the Pods that TiDB Operator adds for so many lost TiKV stores can start. It is undefined if the Operator
 * does not replace them all.
 */
export function storeFailoverOf(
  described: Description,
  domains: Domains,
  lostStores: number,
): 'may-start' | 'pending' | undefined {
  if (lostStores === 0 || lostStores > described.failoverPods) return undefined;
  const outage = outageOf(described, domains);
  const sets =
    described.demand.subject.cluster.kubernetes?.podSets.filter(({ role }) => role === 'tikv') ?? [];
  const hit = sets.flatMap((set) => outage?.of(set) ?? []).filter(({ lost }) => lost > 0);
  return hit.length > 0 && hit.every(({ room }) => room(1) === 0) ? 'pending' : 'may-start';
}
