/**
 * Guesses the location of an unlabelled machine from the TiKV stores in its subnet.
 * It also decides whether an address is from another site.
 */

import { groupBy } from '../../base/collections/maps';
import { once, remembered } from '../../base/collections/remembered';
import { type Cluster, type Instance, isTiKV } from './cluster';
import { isMachineLevel, isWithinZone } from './level-names';
import { type InstanceLocation, instanceLocations, labelValue } from './location';
import { isStandIn } from './stand-ins';

/** Values of location labels by their keys, coarse to fine. */
export type Location = ReadonlyMap<string, string>;

/** Returns `10.0.1` for the host `10.0.1.5`, and undefined for a name or an IPv6 address. */
export function subnetOf({ host }: Instance): string | undefined {
  return /^(\d+\.\d+\.\d+)\.\d+$/.exec(host?.value ?? '')?.[1];
}

/**
 * Returns the value of a location label: that of Kubernetes' own labels, or else the instance's, or else that of a store
 * on its machine, or else the plan's.
 */
export function statedValue(
  instance: Instance,
  located: InstanceLocation | undefined,
  level: string,
): string | undefined {
  const isLevel = ({ key }: { key: string }) => key.toLowerCase() === level.toLowerCase();
  const planned = instance.plannedDomains?.filter(isLevel) ?? [];
  return (
    planned.find(({ standardName }) => standardName)?.value ?? located?.value(level) ?? planned[0]?.value
  );
}

/** Returns the number of TiKV stores whose machines have their real addresses. */
const addressedStoreCount = remembered(
  ({ instances }: Cluster) => instances.filter((one) => isTiKV(one) && !isStandIn(one.host?.value)).length,
);

/**
 * Returns the labels that all `stores` of a subnet have in common, from the coarsest level down to the first
 * disagreement. A subnet that contains all stores of the cluster says nothing about location, so it gives no labels.
 * Stores that a proposal removes still count, and stand-ins do not.
 */
export function sharedLocation(
  cluster: Cluster,
  subnet: string,
  stores: readonly Instance[],
  locationOf: (store: Instance) => InstanceLocation | undefined,
): Location {
  const levels = cluster.replication.locationLabels.value;
  const shared = new Map<string, string>();
  const [first] = stores;
  const former = cluster.formerSubnets?.get(subnet);
  if (first === undefined || former?.size === 0) return former ?? shared;
  if (cluster.formerSubnets === undefined && stores.length === addressedStoreCount(cluster)) return shared;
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
  const guesses = new Map<string, Location>();
  for (const [subnet, subnetInstances] of groupBy(cluster.instances, subnetOf)) {
    if (subnet === undefined) continue;
    const sharedLabels = [
      ...sharedLocation(cluster, subnet, subnetInstances.filter(isTiKV), (one) => locations.get(one)),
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

/** A new machine that the files put into the site `stated`, although the stores of its subnet are in `bySubnet`. */
export interface StrayMachine {
  readonly address: string;
  readonly stated: string;
  readonly bySubnet: string;
}

/**
 * Returns the machines that `today` lacks and whose address is from the subnet of another site. Only today's machines
 * tell where a subnet is, and racks are not compared, because a subnet usually spans several.
 */
export function strayMachines(cluster: Cluster, today: Cluster): StrayMachine[] {
  const addressOf = ({ host }: Instance) => host?.value ?? '';
  const oldAddresses = new Set(today.instances.map(addressOf));
  const isOld = (one: Instance) => oldAddresses.has(addressOf(one));
  const old = { ...cluster, instances: cluster.instances.filter(isOld) };
  const storesBySubnet = groupBy(old.instances.filter(isTiKV), subnetOf);
  const locations = once(() => instanceLocations(cluster));
  const strays = new Map<string, StrayMachine>();
  for (const instance of cluster.instances) {
    const [address, subnet] = [addressOf(instance), subnetOf(instance)];
    if (subnet === undefined || isOld(instance)) continue;
    const site = sharedLocation(old, subnet, storesBySubnet.get(subnet) ?? [], (one) => locations().get(one));
    // The finest level that differs is kept, because users know a site by that name.
    for (const [level, bySubnet] of site) {
      const stated = statedValue(instance, locations().get(instance), level);
      if (stated !== undefined && !isWithinZone(level) && !equalsIgnoringCase(stated, bySubnet))
        strays.set(address, { address, stated, bySubnet });
    }
  }
  return [...strays.values()];
}

/** Returns a proposed cluster that keeps what today's stores say about their subnets, although it removes some of them. */
export function withFormerSubnets(cluster: Cluster, today: Cluster): Cluster {
  const ids = new Set(cluster.instances.map(({ id }) => id));
  const formerSubnets = new Map<string, Location>();
  const locations = once(() => instanceLocations(today));
  for (const [subnet, stores] of groupBy(today.instances.filter(isTiKV), subnetOf)) {
    if (subnet === undefined || stores.every(({ id }) => ids.has(id))) continue;
    // Stores without labels say nothing, for or against a guess.
    if (stores.every(({ labels }) => labels.length === 0)) continue;
    const location = sharedLocation(today, subnet, stores, (one) => locations().get(one));
    if (![...location].some(([level, value]) => mayBeRenamed(level, value, today, cluster)))
      formerSubnets.set(subnet, location);
  }
  return formerSubnets.size === 0 ? cluster : { ...cluster, formerSubnets };
}

const valuesOfStores = remembered(
  ({ instances }: Cluster, level: string) =>
    new Set(instances.filter(isTiKV).map((store) => labelValue(store, level))),
);

/** Returns true if no store has a value any more, while its level has a new one. */
function mayBeRenamed(level: string, value: string, today: Cluster, proposed: Cluster): boolean {
  const [before, after] = [valuesOfStores(today, level), valuesOfStores(proposed, level)];
  return !after.has(value) && [...after].some((other) => !before.has(other));
}

/** Returns the machines of a proposal for which its files alone would give no guess. */
export function guessedOnlyToday(cluster: Cluster): string[] {
  const { formerSubnets, ...alone } = cluster;
  return formerSubnets === undefined
    ? []
    : [...locationsBySubnet(cluster).keys()].filter((address) => !locationsBySubnet(alone).has(address));
}
