/** Computes what the capacity judge assigns to each node: its part of a work, and the copies that it needs room for. */

import { remembered } from '../../base/collections/remembered';
import type { Demand } from '../sizing/demand';
import type { Work } from '../sizing/work';
import { coarsened } from './coarsen';
import { kindsInDomain } from './failures';
import type { Fleet } from './fleet';
import { afterFailures, allUp } from './judge';
import { loadsOf, partsOf } from './usage';

/** Returns each node's fraction of the work's amount in `month`, by node id. Each PD member has the whole amount. */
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

/** Extends the values to all nodes, because the groups of a coarsened fleet list only the first of the merged machines. */
function forAllNodes<Value>({ groups }: Fleet, byId: Map<string, Value>): ReadonlyMap<string, Value> {
  for (const { machines } of groups)
    for (const nodes of machines)
      nodes.forEach(({ id }, index) => {
        const value = byId.get(machines[0]?.[index]?.id ?? '');
        if (value !== undefined) byId.set(id, value);
      });
  return byId;
}

/** The room that a store needs. A value of 1 is one copy of all data. */
export interface Room {
  /** The amount that the store holds with all nodes up. */
  readonly held: number;
  /** The amount that the worst of the plan's failures adds. */
  readonly repair: number;
}

/** Returns the room that each store needs, by node id. */
export const roomsOf = remembered((fleet: Fleet): ReadonlyMap<string, Room> => {
  const { groups } = coarsened(fleet);
  // The judge tries one failure of each kind, so its result applies to all stores of a kind. Survivors keep their
  // group's `place` object.
  const kindOf = kindsInDomain(groups);
  const kinds = new Map(groups.map((group) => [group.place, kindOf(group)]));
  const most = new Map<string, number>();
  for (const { situation } of afterFailures(fleet))
    for (const { group, shares } of situation())
      for (const { index, room } of shares) {
        const key = `${kinds.get(group.place)} ${index}`;
        most.set(key, Math.max(most.get(key) ?? 0, room));
      }
  const rooms = new Map<string, Room>();
  for (const { group, shares } of allUp(fleet))
    for (const { index, room: held } of shares) {
      const repair = (most.get(`${kinds.get(group.place)} ${index}`) ?? 0) - held;
      const room = { held, repair: repair > 1e-9 ? repair : 0 };
      for (const nodes of group.machines) rooms.set(nodes[index]?.id ?? '', room);
    }
  return forAllNodes(fleet, rooms);
});
