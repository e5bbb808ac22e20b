/** Chooses the machines that a cluster gains or loses. The sliders, the edits and the saving all ask here. */

import { groupBy } from '../../../base/collections/maps';
import { compareNatural } from '../../../base/collections/natural';
import { remembered } from '../../../base/collections/remembered';
import { placedFleetOf } from '../../../model/capacity/assumed-domains';
import { type Fleet, groupsWith, pathOf, processesOf } from '../../../model/capacity/fleet';
import type { Description } from '../../../model/description/describe';
import { atLikelyLocation, type Node } from '../../../model/description/nodes';
import type { Component } from '../../../model/results/resource';
import { countersOf } from '../count-nodes';
import { type Counts, type NodeSet, nodeSetsOf } from '../node-sets';
import { plannedMonths } from '../schedule/period';
import { growthKey } from '../search';
import { orderedCountsOf, ordersOf } from '../verdict/accepted-orders';
import { intendedShares, type MachineStep, machineSteps } from './steps';

/**
 * Returns `limit` steps that each add a machine. If `size` orders machines, the first steps add exactly those. Only the
 * node sets that `isWanted` accepts grow, unless it accepts none.
 */
export function growingSteps(
  described: Description,
  component: Component,
  limit: number,
  isWanted = (_: NodeSet) => true,
): MachineStep[] {
  const fleet = likelyFleetOf(described);
  const present = nodeSetsOf(fleet, component, true);
  // The search for an order fills equal node sets as the steps do, so its time can be saved.
  const areAlike =
    fleet === placedFleetOf(described) &&
    present.every((nodeSet) => nodeSet.present > 0) &&
    new Set(present.map(growthKey)).size === 1 &&
    intendedShares(fleet, present) === undefined;
  const ordered = areAlike ? undefined : searchedOrder(described, component);
  const nodeSets = ordered
    ? [...ordered.keys()].filter((nodeSet) => nodeSet.component === component)
    : present;
  return [
    ...machineSteps(fleet, nodeSets.some(isWanted) ? nodeSets.filter(isWanted) : nodeSets, 1, limit, ordered),
  ];
}

/** Returns the counts that the load needs, or undefined if it needs no more machines of the component. */
function searchedOrder(described: Description, component: Component): Counts | undefined {
  const counter = countersOf(described, described.demand).find((one) => one.component === component);
  const order = counter && ordersOf(described).find((one) => one.component === component);
  return counter && order?.short && order.because
    ? orderedCountsOf(described, counter, plannedMonths(described))
    : undefined;
}

/** Returns the steps that each take a component off one more machine, until none of the nodes `among` is left. */
export function shrinkingSteps(
  described: Description,
  component: Component,
  among?: readonly Node[],
): MachineStep[] {
  const whole = likelyFleetOf(described);
  const fleet = among ? { ...whole, groups: groupsWith(whole.groups, among) } : whole;
  const nodeSets = nodeSetsOf(fleet, component).filter(({ present }) => present > 0);
  return [...machineSteps(fleet, nodeSets, -1, Number.POSITIVE_INFINITY)];
}

/**
 * Returns the nodes that must go to reach some counts. Of equal machines, those whose names sort last go, but one that
 * also runs monitoring stays.
 */
export function nodesToRemove(described: Description, counts: Counts): Node[] {
  const byMachine = groupBy(described.nodes, ({ machine }) => machine);
  const processCount = (node: Node | undefined) => (node && byMachine.get(node.machine)?.length) ?? 0;
  return [...counts].flatMap(([nodeSet, count]) =>
    [...nodeSet.removed(Math.max(0, nodeSet.present - count))].flatMap(([group, removedCount]) =>
      group.machines
        .toSorted(([a], [b]) => processCount(b) - processCount(a) || compareNatural(a?.id ?? '', b?.id ?? ''))
        .slice(-removedCount)
        .flatMap((nodes) => processesOf(group, nodeSet.component).flatMap(({ index }) => nodes[index] ?? [])),
    ),
  );
}

/** Returns the fleet as the drawing shows it: a machine without a zone is with the stores of its subnet. */
const likelyFleetOf = remembered((described: Description): Fleet => {
  const fleet = placedFleetOf(described);
  const guessOf = ([node]: readonly Node[]) =>
    node ? [...atLikelyLocation(node).domains].filter(([key]) => !node.domains.has(key)) : [];
  if (fleet.groups.every(({ machines }) => machines.every((nodes) => guessOf(nodes).length === 0)))
    return fleet;
  const groups = fleet.groups.flatMap((group) =>
    [...groupBy(group.machines, (nodes) => pathOf(guessOf(nodes))).values()].map((machines) => ({
      ...group,
      machines,
      count: machines.length,
      location: new Map([...group.location, ...guessOf(machines[0])]),
    })),
  );
  return { ...fleet, groups };
});
