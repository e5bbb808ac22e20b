/** Groups TiKV's stores into the failure domains over which their copies are spread. */
import { groupBy } from '../../base/collections/maps';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { isMachineLevel } from '../../input/cluster/level-names';
import { instanceLocations } from '../../input/cluster/location';
import type { Plan } from '../../input/formats/plan/plan';

export interface Domain {
  /** A path such as `zone=z1`, or `machine=10.0.1.5` if no level is wider than the machine. */
  readonly path: string;
  /** The stores, grouped by machine. */
  readonly machines: readonly (readonly Instance[])[];
}

export interface Domains {
  /** The level of the domains. Undefined for machines. */
  readonly level: string | undefined;
  readonly domains: readonly Domain[];
}

/**
 * Groups the stores by `level`, or by the widest location label above the machine. Falls back to machines if a store
 * lacks that label, because PD then cannot reliably keep copies apart by it.
 */
export function domainsOf(cluster: Cluster, level?: string): Domains {
  const levels = cluster.replication.locationLabels.value;
  const wanted = level ?? levels.find((name) => !isMachineLevel(name));
  const index = levels.findIndex((name) => name.toLowerCase() === wanted?.toLowerCase());
  const where = instanceLocations(cluster);

  const stores = cluster.instances.filter(({ role }) => role === 'tikv');
  const domainValue = (store: Instance) => where.get(store)?.location[index];
  const labelled = index >= 0 && stores.every((store) => domainValue(store) !== undefined);
  const machineOf = (store: Instance) => where.get(store)?.machine ?? store.id;
  const byDomain = groupBy(stores, (store) =>
    labelled ? `${levels[index]}=${domainValue(store)}` : `machine=${machineOf(store)}`,
  );
  return {
    level: labelled ? levels[index] : undefined,
    domains: [...byDomain].map(([path, own]) => ({ path, machines: [...groupBy(own, machineOf).values()] })),
  };
}

/** The domains that count for failures, and whether a whole one of them may fail. */
export interface WantedDomains {
  readonly domains: Domains;
  readonly survives: boolean;
}

/**
 * Returns the domains of `objectives.survive` if it names a level above the machine with at least two domains, or
 * else `widest`.
 */
export function wantedDomains(cluster: Cluster, plan: Plan | undefined, widest: Domains): WantedDomains {
  const objective = plan?.objectives.survive;
  if (objective?.unit !== 'domain') return { domains: widest, survives: false };
  const level = objective.value;
  const domains = domainsOf(cluster, level);
  const isLevel = domains.level?.toLowerCase() === level.toLowerCase() && domains.domains.length >= 2;
  return isLevel ? { domains, survives: true } : { domains: widest, survives: false };
}
