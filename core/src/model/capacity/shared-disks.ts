/** Puts what other processes write to a store's disk into the fleet. */

import { groupBy } from '../../base/collections/maps';
import type { Description } from '../description/describe';
import type { Neighbours } from '../description/neighbours';
import type { Fleet, Group } from './fleet';

/** A disk that its neighbours fill keeps this share of its weight, so that the copies always have a place. */
const leastWeight = 1e-3;

/** The fleet whose disks hold the neighbours' parts of their space budgets. */
export function withNeighbours(fleet: Fleet, cluster: Description): Fleet {
  const { neighbours } = cluster;
  if (neighbours.size === 0) return fleet;
  const usable = cluster.demand.sheet.value('usable_share')?.mid || 1;
  const groups = fleet.groups.flatMap((group) => {
    const alike = groupBy(group.machines, (nodes) => nodes.map(({ id }) => neighbours.get(id)?.bytes).join());
    return [...alike].map(([key, machines]) => {
      const own = machines[0].map(({ id }) => neighbours.get(id));
      const part = { ...group, machines, count: machines.length };
      return own.some(Boolean) ? beside({ ...part, kind: `${group.kind} ${key}` }, own, usable) : part;
    });
  });
  return { ...fleet, groups };
}

/** PD goes by the free space, so a store with neighbours gets as much less as they take of its usable part. */
function beside(group: Group, byIndex: readonly (Neighbours | undefined)[], usable: number): Group {
  const processes = group.processes.map((one) => {
    const left = one.diskWeight - (byIndex[one.index]?.bytes ?? 0) / usable;
    return { ...one, diskWeight: Math.max(left, one.diskWeight * leastWeight) };
  });
  const pools = group.pools.map((pool) => {
    const own = pool.resource === 'disk-space' ? byIndex[pool.users[0] ?? 0] : undefined;
    return own === undefined ? pool : { ...pool, foreign: own.bytes, growing: own.growingBytes };
  });
  return { ...group, processes, pools };
}
