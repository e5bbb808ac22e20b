/** Guesses where machines without labels are, from the TiKV stores in their subnet. */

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

/** Returns the value of a location label: the instance's own, that of a store on its machine, or the plan's. */
export function statedValue(
  instance: Instance,
  located: InstanceLocation | undefined,
  level: string,
): string | undefined {
  const isLevel = ({ key }: { key: string }) => key.toLowerCase() === level.toLowerCase();
  return located?.value(level) ?? instance.plannedDomains?.find(isLevel)?.value;
}

/**
 * Returns the labels that the `stores` of one subnet share, down to the first level on which they differ. Returns no
 * labels if the subnet has all `storeCount` stores of the cluster.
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
    if (value === undefined || !stores.every((store) => isSame(locationOf(store)?.value(level), value)))
      break;
    shared.set(level, value);
  }
  return shared;
}

function isSame(one: string | undefined, other: string): boolean {
  return one === other || one?.toLowerCase() === other.toLowerCase();
}

/** Returns the missing labels that each machine's subnet suggests, by address. Skips a machine with a conflicting label. */
export const locationsBySubnet = remembered((cluster: Cluster): ReadonlyMap<string, Location> => {
  const where = instanceLocations(cluster);
  const levels = cluster.replication.locationLabels.value;
  const storeCount = cluster.instances.filter(isTiKV).length;
  const guesses = new Map<string, Location>();
  for (const [subnet, inside] of groupBy(cluster.instances, subnetOf)) {
    if (subnet === undefined) continue;
    const shared = [...sharedLocation(inside.filter(isTiKV), storeCount, levels, (one) => where.get(one))];
    const others = inside.filter((one) => !isTiKV(one));
    for (const [host, own] of groupBy(others, (one) => one.host?.value ?? '')) {
      const stated = (level: string) => own.map((one) => statedValue(one, where.get(one), level));
      const lacking = shared.filter(([level]) => stated(level).includes(undefined));
      const agrees = shared.every(([level, value]) =>
        stated(level).every((one) => isSame(one ?? value, value)),
      );
      if (agrees && lacking.length > 0) guesses.set(host, new Map(lacking));
    }
  }
  return guesses;
});
