/** Finds TiUP clusters that share machines. */

import { append } from '../base/collections/maps';
import { remembered } from '../base/collections/remembered';
import type { Cluster } from '../input/cluster/cluster';
import { type EffectiveTopology, hostOf, idOf, machineOf } from '../input/formats/tiup/effective';
import { topologyOf } from '../input/formats/tiup/of-cluster';

/** A cluster with the sets of its machines and instances. */
export interface Known {
  readonly cluster: Cluster;
  readonly topology: EffectiveTopology;
  readonly machines: ReadonlySet<string>;
  readonly ids: ReadonlySet<string>;
}

export const knownOf = remembered((cluster: Cluster): Known => {
  const topology = topologyOf(cluster);
  return {
    cluster,
    topology,
    machines: new Set(topology.instances.filter((instance) => hostOf(instance) !== '').map(machineOf)),
    ids: new Set(topology.instances.map((instance) => `${instance.section.name} ${idOf(instance)}`)),
  };
});

/** Returns the clusters in `onMachine` that share a machine with `one` and are not another version of it. */
export function clustersSharingMachines(
  one: Known,
  onMachine: ReadonlyMap<string, readonly Known[]>,
): Set<Known> {
  const found = new Set([...one.machines].flatMap((machine) => onMachine.get(machine) ?? []));
  for (const other of found) if (isVariant(one, other)) found.delete(other);
  return found;
}

/** Returns true for two versions of one cluster: they have the same name, or share at least half of the instances. */
function isVariant(one: Known, other: Known): boolean {
  if (one.cluster.name === other.cluster.name) return true;
  const shared = [...one.ids].filter((id) => other.ids.has(id)).length;
  return shared * 2 >= Math.min(one.ids.size, other.ids.size);
}

/** Returns, for each cluster, the other clusters that share a machine with it and do not need the same ports. */
export function coexisting(clusters: readonly Cluster[]): ReadonlyMap<Cluster, readonly Cluster[]> {
  const whole = clusters.filter(
    ({ kind, fragment }) => (kind === 'tiup' || kind === 'tiup-meta') && !fragment,
  );
  if (whole.length < 2) return new Map();
  const known = whole.map((cluster) => knownOf(cluster));
  const onMachine = new Map<string, Known[]>();
  for (const one of known) for (const machine of one.machines) append(onMachine, machine, one);
  const clash = (one: Known, other: Known) => [...one.ids].some((id) => other.ids.has(id));
  return new Map(
    known.flatMap((one) => {
      const others: Known[] = [];
      // Of several versions of a neighbouring cluster, only one can run.
      for (const other of clustersSharingMachines(one, onMachine))
        if (![one, ...others].some((kept) => clash(kept, other))) others.push(other);
      return others.length === 0 ? [] : [[one.cluster, others.map(({ cluster }) => cluster)]];
    }),
  );
}
