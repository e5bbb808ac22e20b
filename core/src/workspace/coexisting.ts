/** Finds TiUP clusters that share machines. */

import { append } from '../base/collections/maps';
import { remembered } from '../base/collections/remembered';
import type { Cluster } from '../input/cluster/cluster';
import { type EffectiveTopology, hostOf, idOf, machineOf } from '../input/formats/tiup/effective';
import { topologyOf } from '../input/formats/tiup/of-cluster';

/** A cluster with the machines that it occupies. */
export interface ClusterFootprint {
  readonly cluster: Cluster;
  readonly topology: EffectiveTopology;
  readonly machines: ReadonlySet<string>;
  /** One id per instance, made of its section (such as `tikv_servers`), its address and its port. */
  readonly ids: ReadonlySet<string>;
}

export const footprintOf = remembered((cluster: Cluster): ClusterFootprint => {
  const topology = topologyOf(cluster);
  return {
    cluster,
    topology,
    machines: new Set(topology.instances.filter((instance) => hostOf(instance) !== '').map(machineOf)),
    ids: new Set(topology.instances.map((instance) => `${instance.section.name} ${idOf(instance)}`)),
  };
});

/** Returns the clusters that share a machine with `footprint`, except for variants of the same cluster. */
export function clustersSharingMachines(
  footprint: ClusterFootprint,
  clustersByMachine: ReadonlyMap<string, readonly ClusterFootprint[]>,
): Set<ClusterFootprint> {
  const sharing = new Set([...footprint.machines].flatMap((machine) => clustersByMachine.get(machine) ?? []));
  for (const other of sharing) if (isVariant(footprint, other)) sharing.delete(other);
  return sharing;
}

/**
 * Returns true for two variants of one cluster: they have the same name, or share at least half of the smaller one's
 * instances.
 */
function isVariant(one: ClusterFootprint, other: ClusterFootprint): boolean {
  if (one.cluster.name === other.cluster.name) return true;
  const sharedCount = [...one.ids].filter((id) => other.ids.has(id)).length;
  return sharedCount * 2 >= Math.min(one.ids.size, other.ids.size);
}

/** Returns, for each cluster, the other clusters that share a machine with it and do not need the same ports. */
export function coexisting(clusters: readonly Cluster[]): ReadonlyMap<Cluster, readonly Cluster[]> {
  const tiupClusters = clusters.filter(
    ({ kind, fragment }) => (kind === 'tiup' || kind === 'tiup-meta') && !fragment,
  );
  if (tiupClusters.length < 2) return new Map();
  const footprints = tiupClusters.map((cluster) => footprintOf(cluster));
  const clustersByMachine = new Map<string, ClusterFootprint[]>();
  for (const footprint of footprints)
    for (const machine of footprint.machines) append(clustersByMachine, machine, footprint);
  const sharePort = (one: ClusterFootprint, other: ClusterFootprint) =>
    [...one.ids].some((id) => other.ids.has(id));
  return new Map(
    footprints.flatMap((footprint) => {
      const others: ClusterFootprint[] = [];
      // Clusters that need the same port cannot run together, so only the first of them is kept.
      for (const other of clustersSharingMachines(footprint, clustersByMachine))
        if (![footprint, ...others].some((accepted) => sharePort(accepted, other))) others.push(other);
      return others.length === 0 ? [] : [[footprint.cluster, others.map(({ cluster }) => cluster)]];
    }),
  );
}
