/** Guesses the location of an unlabelled machine from the TiKV stores in its subnet. */

import { groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { type Cluster, type Instance, isTiKV } from './cluster';
import { isMachineLevel } from './level-names';
import { type InstanceLocation, instanceLocations } from './location';

/** Values of location labels by their keys, coarse to fine. */
export type Location = ReadonlyMap<string, string>;

/** Returns `10.0.1` for the host `10.0.1.5`, and undefined for a name or an IPv6 address. */
export function subnetOf({ host }: Instance): string | undefined {
  return /^(\d+\.\d+\.\d+)\.\d+$/.exec(host?.value ?? '')?.[1];
}

/** Returns the value of a location label: the instance's own, or else that of a store on its machine, or else the plan's. */
export function statedValue(
  instance: Instance,
  located: InstanceLocation | undefined,
  level: string,
): string | undefined {
  const isLevel = ({ key }: { key: string }) => key.toLowerCase() === level.toLowerCase();
  return located?.value(level) ?? instance.plannedDomains?.find(isLevel)?.value;
}

/**
 * Returns the labels that all `stores` of one subnet have in common, from the coarsest level down to the first
 * disagreement. A subnet that contains all `storeCount` stores of the cluster says nothing about location, so it gives
 * no labels.
 */
export function sharedLocation(
  stores: readonly Instance[],
  storeCount: number,
  levels: readonly string[],
  locationOf: (store: Instance) => InstanceLocation | undefined,
): Location {
  const shared = new Map<string, string>();
  const [first] = stores;
  if (first === undefined || stores.length === storeCount) return shared;
  for (const level of levels.filter((name) => !isMachineLevel(name))) {
    const value = locationOf(first)?.value(level);
    if (
      value === undefined ||
      !stores.every((store) => equalsIgnoringCase(locationOf(store)?.value(level), value))
    )
      break;
    shared.set(level, value);
  }
  return shared;
}

function equalsIgnoringCase(one: string | undefined, other: string): boolean {
  return one === other || one?.toLowerCase() === other.toLowerCase();
}

/**
 * Returns the guessed labels of each machine, by its address. A machine takes its missing labels from the stores of its
 * subnet, unless one of its stated labels contradicts them.
 */
export const locationsBySubnet = remembered((cluster: Cluster): ReadonlyMap<string, Location> => {
  const locations = instanceLocations(cluster);
  const levels = cluster.replication.locationLabels.value;
  const storeCount = cluster.instances.filter(isTiKV).length;
  const guesses = new Map<string, Location>();
  for (const [subnet, subnetInstances] of groupBy(cluster.instances, subnetOf)) {
    if (subnet === undefined) continue;
    const sharedLabels = [
      ...sharedLocation(subnetInstances.filter(isTiKV), storeCount, levels, (one) => locations.get(one)),
    ];
    const nonTikvInstances = subnetInstances.filter((one) => !isTiKV(one));
    for (const [host, hostInstances] of groupBy(nonTikvInstances, (one) => one.host?.value ?? '')) {
      const statedValues = (level: string) =>
        hostInstances.map((one) => statedValue(one, locations.get(one), level));
      const missingLabels = sharedLabels.filter(([level]) => statedValues(level).includes(undefined));
      const agrees = sharedLabels.every(([level, value]) =>
        statedValues(level).every((one) => equalsIgnoringCase(one ?? value, value)),
      );
      if (agrees && missingLabels.length > 0) guesses.set(host, new Map(missingLabels));
    }
  }
  return guesses;
});
