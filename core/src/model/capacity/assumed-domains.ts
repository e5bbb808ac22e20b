/** Assigns assumed locations to the machines whose failure domain is unknown. */

import { groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { isMachineLevel } from '../../input/cluster/level-names';
import type { Description } from '../description/describe';
import type { Node } from '../description/nodes';
import { type Fleet, type FleetGroup, type Labels, nodeCount, processesOf, subgroupOf } from './fleet';
import { fleetWithOtherBytes } from './other-bytes';
import { domainPath } from './tolerance';

/**
 * The names of the assumed domains, if no domain is known. There are three, because three copies need three domains,
 * and a cloud region has at least three zones.
 */
const placeholderDomains = ['?1', '?2', '?3'];

/** Returns true if a label value is one of the assumed domains. */
export function isAssumedDomain(value: string): boolean {
  return placeholderDomains.includes(value);
}

/** A fleet in which the machines of unknown location have an assumed one. */
export interface PlacedFleet extends Fleet {
  /** The nodes whose domain is assumed. */
  readonly nodesWithAssumedDomain: readonly Node[];
}

/**
 * Returns the fleet for the capacity judge. Machines without a known domain are spread evenly over the stores' domains,
 * or over the placeholder domains if none is known.
 */
export const placedFleetOf: (described: Description) => PlacedFleet = remembered(
  (described: Description): PlacedFleet => {
    if (described.placedLike) return placedFleetOf(described.placedLike);
    const fleet = fleetWithOtherBytes(described);
    // The label keys of the domains whose loss the cluster must survive.
    const { keys } = fleet.tolerance;
    if (keys.length === 0 || keys.some(isMachineLevel)) return { ...fleet, nodesWithAssumedDomain: [] };
    const hasKnownDomain = ({ location }: FleetGroup) => domainPath(location, keys) !== undefined;
    const groups = fleet.groups.filter(hasKnownDomain);
    const storeGroupsByDomain = groupBy(
      groups.filter((group) => processesOf(group, 'tikv').length > 0),
      ({ location }) => domainPath(location, keys),
    );
    const locations: Labels[] =
      storeGroupsByDomain.size > 0
        ? [...storeGroupsByDomain.values()].map(
            ([{ location }]) => new Map([...location].filter(([key]) => keys.includes(key))),
          )
        : placeholderDomains.map((value) => new Map(keys.map((key) => [key, value])));
    const nodesWithAssumedDomain: Node[] = [];
    for (const group of fleet.groups.filter((candidate) => !hasKnownDomain(candidate))) {
      // Keep the locations that agree with the labels that the group does have. If exactly one is left, the group's
      // domain follows from its labels and is not an assumption.
      const matchingLocations = locations.filter((location) =>
        keys.every((key) => (group.location.get(key) ?? location.get(key)) === location.get(key)),
      );
      if (matchingLocations.length !== 1) nodesWithAssumedDomain.push(...group.machines.flat());
      groups.push(
        ...(matchingLocations.length === 0
          ? [group]
          : spreadOver(group, matchingLocations, groups, described.isKubernetes)),
      );
    }
    return { ...fleet, groups, nodesWithAssumedDomain };
  },
);

/**
 * Spreads the machines of a group over `locations`. Each machine goes to the location that has the fewest nodes of
 * the group's component. `setsLabels` is true under TiDB Operator, which gives a store the labels of its Kubernetes
 * Node. Otherwise the assumed location is not added to the store's labels, so PD does not see it.
 */
function spreadOver(
  group: FleetGroup,
  locations: readonly Labels[],
  placedGroups: readonly FleetGroup[],
  setsLabels: boolean,
): FleetGroup[] {
  const component = group.processes[0]?.component ?? 'tikv';
  const targets = locations.map((location) => {
    const groupsThere = placedGroups.filter((other) =>
      [...location].every(([key, value]) => other.location.get(key) === value),
    );
    return { place: location, existingNodes: nodeCount(groupsThere, component), added: 0 };
  });
  for (let machinesLeft = group.count; machinesLeft > 0; machinesLeft--)
    targets.reduce((a, b) => (b.existingNodes + b.added < a.existingNodes + a.added ? b : a)).added++;
  let start = 0;
  return targets.flatMap(({ place: location, added }) => {
    const processes = group.processes.map((node) =>
      setsLabels ? { ...node, labels: new Map([...location, ...node.labels]) } : node,
    );
    start += added;
    return subgroupOf(
      { ...group, location: new Map([...location, ...group.location]) },
      start - added,
      added,
      processes,
    );
  });
}
