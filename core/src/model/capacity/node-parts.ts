/** The part of a work that each node gets with all nodes up, as the judge counts it. */

import type { Demand } from '../sizing/demand';
import type { Work } from '../sizing/work';
import { coarsened } from './coarsen';
import type { Fleet } from './fleet';
import { allUp } from './judge';
import { loadsOf, partsOf } from './usage';

/** Shares of the work's amount in that month, by the id of the node. Each PD member has all of it. */
export function nodeParts(
  fleet: Fleet,
  demand: Demand,
  work: Work,
  month: number,
): ReadonlyMap<string, number> {
  const situation = allUp(fleet);
  const disks = demand.works.filter(({ resource }) => resource === 'disk-space');
  const partOf = partsOf(situation, loadsOf(disks, coarsened(fleet).groups, { month, end: 'mid' }), work);
  const parts = new Map<string, number>();
  for (const { group, shares } of situation)
    for (const share of shares.filter(({ component }) => component === work.component))
      for (const nodes of group.machines) parts.set(nodes[share.index]?.id ?? '', partOf(share));
  return forAllNodes(fleet, parts);
}

/** Completes what was found for a coarsened fleet, whose groups list only the first machines of those that they merge. */
export function forAllNodes<Value>({ groups }: Fleet, byId: Map<string, Value>): ReadonlyMap<string, Value> {
  for (const { machines } of groups)
    for (const nodes of machines)
      nodes.forEach(({ id }, index) => {
        const value = byId.get(machines[0]?.[index]?.id ?? '');
        if (value !== undefined) byId.set(id, value);
      });
  return byId;
}
