/**
 * Converts the capacity judge's results to values for single nodes. The judge works on groups of equal machines, and
 * its result is called a situation. For each group, a situation has one `share` per process on a machine: that
 * process's part of the data and the load.
 */

import type { Demand } from '../sizing/demand';
import type { Outlook, Work } from '../sizing/work';
import { coarsenedFleet } from './coarsen';
import { kindsInDomain } from './failures';
import type { Fleet } from './fleet';
import { placedAllUp, repairSituations, situationAllUp, situationBehind, usagesAllUp } from './judge';
import { hasUnequalDisks } from './limit/tikv-disks';
import { withoutOwnLogs } from './places/raft-logs';
import type { ServingGroups } from './shares';
import { loadsOf, workFractionReader } from './usage';

/** Returns each node's fraction of the work's amount in `month`, by node id. Each PD member has the whole amount. */
export function workFractionsByNode(
  fleet: Fleet,
  demand: Demand,
  work: Work,
  month: number,
): ReadonlyMap<string, number> {
  const situation = situationAllUp(fleet);
  const diskWorks = demand.works.filter(({ resource }) => resource === 'disk-space');
  const fractionOf = workFractionReader(
    situation,
    loadsOf(diskWorks, coarsenedFleet(fleet).groups, { month, end: 'mid' }),
    work,
  );
  const fractionById = new Map<string, number>();
  for (const { group, shares } of situation)
    for (const share of shares.filter(({ component }) => component === work.component))
      for (const nodes of group.machines) fractionById.set(nodes[share.index]?.id ?? '', fractionOf(share));
  return extendToAllNodes(fleet, fractionById);
}

/**
 * Copies the values of each group's first machine to the group's other machines. Their values may be missing, because
 * `coarsenedFleet` merges similar groups for the judge and keeps only some of their machines.
 */
function extendToAllNodes<Value>({ groups }: Fleet, byId: Map<string, Value>): ReadonlyMap<string, Value> {
  for (const { machines } of groups)
    for (const nodes of machines)
      nodes.forEach(({ id }, index) => {
        const value = byId.get(machines[0]?.[index]?.id ?? '');
        if (value !== undefined) byId.set(id, value);
      });
  return byId;
}

/** The room that a store needs. A value of 1 is one copy of all data. */
export interface StoreNeed {
  /** The amount that the store holds with all nodes up. */
  readonly held: number;
  /** The amount that the worst of the plan's failures adds. */
  readonly repair: number;
}

/** Returns the room that each store needs in `month`, by node id. */
export function roomsOf(fleet: Fleet, demand: Demand, month: number): ReadonlyMap<string, StoreNeed> {
  const { groups } = coarsenedFleet(fleet);
  // Two groups are of the same kind if they have equal machines in equal failure domains. The judge tries only one of
  // several equivalent failures, so each store gets the worst result for its kind.
  const kindOf = kindsInDomain(groups);
  // The key is the `location` object, because a failure may split a group into new groups, which share that object.
  const kindByLocation = new Map(groups.map((group) => [group.location, kindOf(group)]));
  const maxRoomByKind = new Map<string, number>();
  for (const situation of repairSituations(fleet, demand, { month, end: 'mid' }))
    for (const { group, shares } of situation)
      for (const { index, room } of shares) {
        const key = `${kindByLocation.get(group.location)} ${index}`;
        maxRoomByKind.set(key, Math.max(maxRoomByKind.get(key) ?? 0, room));
      }
  const rooms = new Map<string, StoreNeed>();
  for (const { group, shares } of balancedSituation(fleet, demand, { month, end: 'mid' }))
    for (const { index, room: held } of shares) {
      const repair = (maxRoomByKind.get(`${kindByLocation.get(group.location)} ${index}`) ?? 0) - held;
      const room = { held, repair: repair > 1e-9 ? repair : 0 };
      for (const nodes of group.machines) rooms.set(nodes[index]?.id ?? '', room);
    }
  return extendToAllNodes(fleet, rooms);
}

/**
 * Returns the situation with all nodes up in which `room` is what a store holds. PD fills small disks first, but keeps
 * them at their limit until the large ones reach it too.
 */
function balancedSituation(fleet: Fleet, demand: Demand, outlook: Outlook): ServingGroups {
  const even = situationAllUp(fleet);
  if (!hasUnequalDisks(coarsenedFleet(fleet))) return even;
  const [least, most] = [usagesAllUp(fleet, demand, outlook), placedAllUp(fleet, demand, outlook, false)].map(
    (usages) => usages.find(({ component, resource }) => component === 'tikv' && resource === 'disk-space'),
  );
  if (!least || !most || least.use >= Math.min(most.use, most.limit)) return even;
  // The part of the way from the even fill to PD's balance on which no disk exceeds its limit.
  const part = Math.min(1, (most.limit - least.use) / (most.use - least.use));
  const placed = situationBehind(
    fleet,
    demand,
    outlook,
    { failure: undefined, isFirstTarget: true },
    'replace',
  );
  return withoutOwnLogs(
    fleet,
    demand,
    outlook,
  )(placed).map(({ group, shares }, at) => ({
    group,
    shares: shares.map((share, index) => {
      const evenRoom = even[at]?.shares[index]?.room ?? 0;
      return { ...share, room: evenRoom + part * (share.room - evenRoom) };
    }),
  }));
}
