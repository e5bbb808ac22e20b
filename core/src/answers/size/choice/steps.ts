/** Decides which site gains or loses the next machine. A site is the machines of one component and one tier in one zone. */

import { groupBy } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';
import { isMachineLevel, isWithinZone } from '../../../input/cluster/level-names';
import { type Fleet, pathOf, processesOf } from '../../../model/capacity/fleet';
import { type Counts, type NodeSet, zoneReader } from '../sites';

export interface MachineStep {
  /** The number of nodes relative to today. Negative for fewer. */
  readonly nodeDelta: number;
  /** The number of machines at each site after the step. */
  readonly counts: Counts;
  /** False if another site had the same claim to this step, and still waits for its turn. */
  readonly isEven: boolean;
}

/**
 * Yields up to `limit` steps that each add a machine, or remove one if `sign` is -1. New machines first make up the
 * `ordered` counts. Then each goes to the site that is smallest for its share. No site loses its last machine while
 * another has two.
 */
export function* machineSteps(
  fleet: Fleet,
  sites: readonly NodeSet[],
  sign: 1 | -1,
  limit: number,
  ordered?: Counts,
): Generator<MachineStep> {
  // Among equal sites, the first gains a machine and the last loses one.
  const candidates = sign > 0 ? usefulSites(sites) : sites.toReversed();
  const sizes = sites.map(({ present }) => present);
  const counts = new Map(sites.map((site) => [site, site.present]));
  const shares =
    sign < 0 && Math.max(...sizes) - Math.min(...sizes) > 1
      ? new Map(counts)
      : intendedShares(fleet, candidates);
  const countOf = (site: NodeSet) => counts.get(site) ?? 0;
  const rankOf = (site: NodeSet) => (sign * countOf(site) + 1) / (shares?.get(site) ?? 1);
  const isOrdered = (site: NodeSet) => countOf(site) < (ordered?.get(site) ?? 0);
  const nextSite = () =>
    (sites.some(isOrdered) ? sites.filter(isOrdered) : candidates)
      .filter((site) => countOf(site) + sign >= 0)
      .sort((a, b) => rankOf(a) - rankOf(b) || countOf(b) - countOf(a))[0];
  let site = nextSite();
  for (let taken = 0, nodeDelta = 0; site !== undefined && taken < limit; taken++) {
    const [count, rank, wasOrdered] = [countOf(site), rankOf(site), isOrdered(site)];
    counts.set(site, count + sign);
    nodeDelta += nodeDeltaAt(site, count + sign) - nodeDeltaAt(site, count);
    site = nextSite();
    const isEven = site === undefined || rankOf(site) !== rank || isOrdered(site) !== wasOrdered;
    yield { nodeDelta, counts: new Map(counts), isEven };
  }
}

/** Leaves out the stores that no placement rule uses, because more of them would stay empty. */
function usefulSites(sites: readonly NodeSet[]): readonly NodeSet[] {
  const withData = sites.filter(({ model, component }) =>
    processesOf(model, component).some(({ rules }) => rules.length > 0),
  );
  return withData.length > 0 ? withData : sites;
}

/**
 * Returns the relative sizes that the sites should keep, or undefined if they should be equal. Sites differ on purpose
 * if they are cities, or tiers with different data or different numbers of copies.
 */
export function intendedShares(fleet: Fleet, sites: readonly NodeSet[]): Counts | undefined {
  if (sites.every(({ present }) => present === 0)) return undefined;
  if (hasUnequalCities(fleet)) return new Map(sites.map((site) => [site, site.present]));
  const tiers = [...groupBy(sites, ({ tier }) => tier).values()];
  const rules = fleet.rules.filter(({ component }) => component === sites[0]?.component);
  const holdsOneCopyEach =
    new Set(rules.map(({ dataClass }) => dataClass)).size === 1 &&
    sum(rules.map(({ count }) => count)) <= sites.length;
  if (tiers.length === 1 || holdsOneCopyEach) return undefined;
  return new Map(
    tiers.flatMap((tier) =>
      tier.map((site) => [site, sum(tier.map(({ present }) => present)) / tier.length]),
    ),
  );
}

/** Returns true if the stores are in cities with different numbers of zones, such as two near zones and a far one. */
function hasUnequalCities({ groups }: Fleet): boolean {
  const stores = groups.filter((group) => processesOf(group, 'tikv').length > 0);
  const cities = groupBy(
    stores.map(({ location }) => location),
    zoneReader(stores),
  );
  const zoneCounts = [...cities.values()].map(
    (locations) =>
      new Set(
        locations.map((labels) =>
          pathOf([...labels].filter(([key]) => !isWithinZone(key) && !isMachineLevel(key))),
        ),
      ).size,
  );
  return new Set(zoneCounts).size > 1;
}

/** Returns how many nodes a site gains if it has `count` machines. A machine may run several nodes. */
function nodeDeltaAt({ present, model, component, removed }: NodeSet, count: number): number {
  return count >= present
    ? (count - present) * processesOf(model, component).length
    : -sum(
        [...removed(present - count)].map(
          ([group, machines]) => machines * processesOf(group, component).length,
        ),
      );
}
