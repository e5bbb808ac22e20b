/** Adds the disk contents that are not the data of any store to the fleet. */

import { groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import type { Description } from '../description/describe';
import type { Node } from '../description/nodes';
import { type StoreDisk, storeDisks } from '../description/store-disks';
import type { Fleet, Group } from './fleet';
import { fleetOf } from './fleet';

/** The fraction of its weight that a disk keeps if other files fill it, so that the copies always have a place. */
const leastWeight = 1e-3;

/** The step to which the other bytes of measured disks are rounded, as a fraction of the disk. This keeps the groups few. */
export const measuredStep = 0.01;

type OtherBytes = Pick<StoreDisk, 'otherBytes' | 'growingBytes'>;

/** Returns the fleet of the cluster, with the other bytes of `storeDisks` on its disks. */
export const fleetWithOtherBytes = remembered((cluster: Description): Fleet => {
  const fleet = fleetOf(cluster);
  const disks = storeDisks(cluster);
  if (![...disks.values()].some(({ otherBytes }) => otherBytes > 0)) return fleet;
  const usable = cluster.demand.sheet.value('usable_share')?.mid || 1;
  const keyOf = ({ id }: Node) => {
    const disk = disks.get(id);
    return disk?.isMeasured ? Math.round(disk.otherBytes / disk.sizeBytes / measuredStep) : disk?.otherBytes;
  };
  const groups = fleet.groups.flatMap((group) =>
    [...groupBy(group.machines, (nodes) => nodes.map(keyOf).join())].map(([key, machines]) => {
      const mean = (index: number, part: keyof OtherBytes) =>
        sum(machines.map((nodes) => disks.get(nodes[index]?.id ?? '')?.[part] ?? 0)) / machines.length;
      const own = machines[0].map((_, at) => ({
        otherBytes: mean(at, 'otherBytes'),
        growingBytes: mean(at, 'growingBytes'),
      }));
      const part = { ...group, machines, count: machines.length };
      return own.some(({ otherBytes }) => otherBytes > 0)
        ? beside({ ...part, kind: `${group.kind} ${key}` }, own, usable)
        : part;
    }),
  );
  return { ...fleet, groups };
});

/** Returns the group with other bytes on its disks. PD balances by free space, so these bytes lower a store's weight. */
function beside(group: Group, byIndex: readonly OtherBytes[], usable: number): Group {
  const processes = group.processes.map((one) => {
    const left = one.diskWeight - (byIndex[one.index]?.otherBytes ?? 0) / usable;
    return { ...one, diskWeight: Math.max(left, one.diskWeight * leastWeight) };
  });
  const pools = group.pools.map((pool) => {
    const own = pool.resource === 'disk-space' ? byIndex[pool.users[0] ?? 0] : undefined;
    return own === undefined ? pool : { ...pool, foreign: own.otherBytes, growing: own.growingBytes };
  });
  return { ...group, processes, pools };
}
