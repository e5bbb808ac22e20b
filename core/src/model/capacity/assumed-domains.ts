/** Assigns assumed places to the machines whose failure domain no file gives. */

import { groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { isMachineLevel } from '../../input/cluster/level-names';
import type { Description } from '../description/describe';
import type { Node } from '../description/nodes';
import { type Fleet, type Group, type Labels, nodeCount, partOf, processesOf } from './fleet';
import { fleetWithOtherBytes } from './other-bytes';
import { domainPath } from './tolerance';

/** The assumed domains if none is known. Clouds have at least three zones in a region, and three copies need as many. */
const usualDomains = ['?1', '?2', '?3'];

/** Returns true if a label value is one of the assumed domains. */
export function isAssumedValue(value: string): boolean {
  return usualDomains.includes(value);
}

export interface PlacedFleet extends Fleet {
  /** The nodes whose domain is assumed. */
  readonly unplaced: readonly Node[];
}

/**
 * Returns the fleet for the capacity judge. Machines without a known domain are spread evenly over the stores'
 * domains, or over three if none is known.
 */
export const placedFleetOf = remembered((cluster: Description): PlacedFleet => {
  const fleet = fleetWithOtherBytes(cluster);
  const { keys } = fleet.tolerance;
  if (keys.length === 0 || keys.some(isMachineLevel)) return { ...fleet, unplaced: [] };
  const isPlaced = ({ place }: Group) => domainPath(place, keys) !== undefined;
  const groups = fleet.groups.filter(isPlaced);
  const known = groupBy(
    groups.filter((group) => processesOf(group, 'tikv').length > 0),
    ({ place }) => domainPath(place, keys),
  );
  const places: Labels[] =
    known.size > 0
      ? [...known.values()].map(([{ place }]) => new Map([...place].filter(([key]) => keys.includes(key))))
      : usualDomains.map((value) => new Map(keys.map((key) => [key, value])));
  const unplaced: Node[] = [];
  for (const group of fleet.groups.filter((one) => !isPlaced(one))) {
    const fitting = places.filter((place) =>
      keys.every((key) => (group.place.get(key) ?? place.get(key)) === place.get(key)),
    );
    if (fitting.length !== 1) unplaced.push(...group.machines.flat());
    groups.push(
      ...(fitting.length === 0 ? [group] : spreadOver(group, fitting, groups, cluster.isKubernetes)),
    );
  }
  return { ...fleet, groups, unplaced };
});

/**
 * Spreads a group over `places`. `setsLabels` is true under TiDB Operator, which gives a store the labels of its
 * Node; elsewhere PD does not see the assumed place.
 */
function spreadOver(
  group: Group,
  places: readonly Labels[],
  others: readonly Group[],
  setsLabels: boolean,
): Group[] {
  const component = group.processes[0]?.component ?? 'tikv';
  const targets = places.map((place) => {
    const there = others.filter((other) =>
      [...place].every(([key, value]) => other.place.get(key) === value),
    );
    return { place, before: nodeCount(there, component), added: 0 };
  });
  for (let left = group.count; left > 0; left--)
    targets.reduce((a, b) => (b.before + b.added < a.before + a.added ? b : a)).added++;
  let start = 0;
  return targets.flatMap(({ place, added }) => {
    const processes = group.processes.map((one) =>
      setsLabels ? { ...one, labels: new Map([...place, ...one.labels]) } : one,
    );
    start += added;
    return partOf({ ...group, place: new Map([...place, ...group.place]) }, start - added, added, processes);
  });
}
