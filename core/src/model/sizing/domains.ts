/** Groups TiKV's stores into the failure domains over which their copies are spread. */
import { groupBy } from '../../base/collections/maps';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { isMachineLevel } from '../../input/cluster/level-names';
import { instanceLocations } from '../../input/cluster/location';
import type { Plan } from '../../input/formats/plan/plan';

export interface SizingDomain {
  /** A path such as `zone=z1`, or `machine=10.0.1.5` if no level is wider than the machine. */
  readonly path: string;
  /** The stores, grouped by machine. */
  readonly machines: readonly (readonly Instance[])[];
}

export interface Domains {
  /** The level of the domains. Undefined for machines. */
  readonly level: string | undefined;
  readonly domains: readonly SizingDomain[];
}

/**
 * Groups the stores by `level`, which defaults to the widest location label above the machine. If a store lacks that
 * label, PD cannot reliably keep copies apart by it, so the stores are grouped by machine instead.
 */
export function domainsOf(cluster: Cluster, level?: string): Domains {
  const levels = cluster.replication.locationLabels.value;
  const levelName = level ?? levels.find((name) => !isMachineLevel(name));
  const levelIndex = levels.findIndex((name) => name.toLowerCase() === levelName?.toLowerCase());
  const locations = instanceLocations(cluster);

  const stores = cluster.instances.filter(({ role }) => role === 'tikv');
  const domainValue = (store: Instance) => locations.get(store)?.location[levelIndex];
  const areAllLabelled = levelIndex >= 0 && stores.every((store) => domainValue(store) !== undefined);
  const machineOf = (store: Instance) => locations.get(store)?.machine ?? store.id;
  const byDomain = groupBy(stores, (store) =>
    areAllLabelled ? `${levels[levelIndex]}=${domainValue(store)}` : `machine=${machineOf(store)}`,
  );
  return {
    level: areAllLabelled ? levels[levelIndex] : undefined,
    domains: [...byDomain].map(([path, domainStores]) => ({
      path,
      machines: [...groupBy(domainStores, machineOf).values()],
    })),
  };
}

/** The failure domains that sizing uses when it plans for a failure. */
export interface WantedDomains {
  readonly domains: Domains;
  /** True if the cluster must survive the loss of a whole domain, and not only of a machine. */
  readonly mustSurviveDomain: boolean;
}

/**
 * Returns the domains of the level that `objectives.survive` names, if that level is above the machine and has at
 * least two domains. Otherwise it returns the `widest` domains, with `mustSurviveDomain` set to false.
 */
export function wantedDomains(cluster: Cluster, plan: Plan | undefined, widest: Domains): WantedDomains {
  const objective = plan?.objectives.survive;
  if (objective?.unit !== 'domain') return { domains: widest, mustSurviveDomain: false };
  const level = objective.value;
  const domains = domainsOf(cluster, level);
  const isUsableLevel = domains.level?.toLowerCase() === level.toLowerCase() && domains.domains.length >= 2;
  return isUsableLevel ? { domains, mustSurviveDomain: true } : { domains: widest, mustSurviveDomain: false };
}
