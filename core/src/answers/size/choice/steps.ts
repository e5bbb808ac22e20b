/** Decides which node set gains or loses the next machine. A node set is the machines of one component and one tier in one zone. */

import { groupBy } from '../../../base/collections/maps';
import { sum } from '../../../base/collections/sum';
import { isMachineLevel, isWithinZone } from '../../../input/cluster/level-names';
import { type Fleet, pathOf, processesOf } from '../../../model/capacity/fleet';
import { type Counts, type NodeSet, zoneReader } from '../node-sets';

export interface MachineStep {
  /** The number of nodes relative to today. Negative for fewer. */
  readonly nodeDelta: number;
  /** The number of machines in each node set after the step. */
  readonly counts: Counts;
  /** False if another node set had the same claim to this step, and still waits for its turn. */
  readonly isEven: boolean;
}

/**
 * Yields up to `limit` steps that each add a machine, or remove one if `sign` is -1. New machines first make up the
 * `ordered` counts. Then each goes to the node set that is smallest for its share. No node set loses its last machine while
 * another has two.
 */
export function* machineSteps(
  fleet: Fleet,
  nodeSets: readonly NodeSet[],
  sign: 1 | -1,
  limit: number,
  ordered?: Counts,
): Generator<MachineStep> {
  // Among equal node sets, the first gains a machine and the last loses one.
  const candidates = sign > 0 ? usefulNodeSets(nodeSets) : nodeSets.toReversed();
  const sizes = nodeSets.map(({ present }) => present);
  const counts = new Map(nodeSets.map((nodeSet) => [nodeSet, nodeSet.present]));
  const shares =
    sign < 0 && Math.max(...sizes) - Math.min(...sizes) > 1
      ? new Map(counts)
      : intendedShares(fleet, candidates);
  const countOf = (nodeSet: NodeSet) => counts.get(nodeSet) ?? 0;
  const rankOf = (nodeSet: NodeSet) => (sign * countOf(nodeSet) + 1) / (shares?.get(nodeSet) ?? 1);
  const isOrdered = (nodeSet: NodeSet) => countOf(nodeSet) < (ordered?.get(nodeSet) ?? 0);
  const nextNodeSet = () =>
    (nodeSets.some(isOrdered) ? nodeSets.filter(isOrdered) : candidates)
      .filter((nodeSet) => countOf(nodeSet) + sign >= 0)
      .sort((a, b) => rankOf(a) - rankOf(b) || countOf(b) - countOf(a))[0];
  let nodeSet = nextNodeSet();
  for (let taken = 0, nodeDelta = 0; nodeSet !== undefined && taken < limit; taken++) {
    const [count, rank, wasOrdered] = [countOf(nodeSet), rankOf(nodeSet), isOrdered(nodeSet)];
    counts.set(nodeSet, count + sign);
    nodeDelta += nodeDeltaAt(nodeSet, count + sign) - nodeDeltaAt(nodeSet, count);
    nodeSet = nextNodeSet();
    const isEven = nodeSet === undefined || rankOf(nodeSet) !== rank || isOrdered(nodeSet) !== wasOrdered;
    yield { nodeDelta, counts: new Map(counts), isEven };
  }
}

/** Leaves out the stores that no placement rule uses, because more of them would stay empty. */
function usefulNodeSets(nodeSets: readonly NodeSet[]): readonly NodeSet[] {
  const withData = nodeSets.filter(({ model, component }) =>
    processesOf(model, component).some(({ rules }) => rules.length > 0),
  );
  return withData.length > 0 ? withData : nodeSets;
}

/**
 * Returns the relative sizes that the node sets should keep, or undefined if they should be equal. Node sets differ on purpose
 * if they are cities, or tiers with different data or different numbers of copies.
 */
export function intendedShares(fleet: Fleet, nodeSets: readonly NodeSet[]): Counts | undefined {
  if (nodeSets.every(({ present }) => present === 0)) return undefined;
  if (hasUnequalCities(fleet)) return new Map(nodeSets.map((nodeSet) => [nodeSet, nodeSet.present]));
  const tiers = [...groupBy(nodeSets, ({ tier }) => tier).values()];
  const rules = fleet.rules.filter(({ component }) => component === nodeSets[0]?.component);
  const holdsOneCopyEach =
    new Set(rules.map(({ dataClass }) => dataClass)).size === 1 &&
    sum(rules.map(({ count }) => count)) <= nodeSets.length;
  if (tiers.length === 1 || holdsOneCopyEach) return undefined;
  return new Map(
    tiers.flatMap((tier) =>
      tier.map((nodeSet) => [nodeSet, sum(tier.map(({ present }) => present)) / tier.length]),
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

/** Returns how many nodes a node set gains if it has `count` machines. A machine may run several nodes. */
function nodeDeltaAt({ present, model, component, removed }: NodeSet, count: number): number {
  return count >= present
    ? (count - present) * processesOf(model, component).length
    : -sum(
        [...removed(present - count)].map(
          ([group, machines]) => machines * processesOf(group, component).length,
        ),
      );
}
