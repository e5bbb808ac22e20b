/**
 * Adds the *other bytes* to the disks of a fleet. The other bytes are everything on a store's disk that is not the
 * data of a store, such as the files of colocated processes.
 */

import { groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import type { Description } from '../description/describe';
import type { Node } from '../description/nodes';
import { measuredFillStep, type StoreDisk, storeDisks } from '../disks/account/store-disks';
import type { Fleet, FleetGroup } from './fleet';
import { fleetOf } from './fleet';

/**
 * Stores get copies in proportion to the weights of their disks, and other bytes lower a weight. A disk keeps at least
 * this fraction of its weight, because a weight of 0 could leave the copies nowhere to go.
 */
const minWeightShare = 1e-3;

/** `growingBytes` is the part of `otherBytes` that grows with the queries. */
type OtherBytes = Pick<StoreDisk, 'otherBytes' | 'growingBytes'>;

/**
 * Returns the fleet of the cluster with the other bytes on its disks. A group is split if its machines differ in
 * these bytes.
 */
export const fleetWithOtherBytes = remembered((described: Description): Fleet => {
  const fleet = fleetOf(described);
  const disks = storeDisks(described);
  if (![...disks.values()].some(({ otherBytes }) => otherBytes > 0)) return fleet;
  // The fraction of a disk that may be filled.
  const usableShare = described.demand.sheet.value('usable_share')?.mid || 1;
  const groupingKeyOf = ({ id }: Node) => {
    const disk = disks.get(id);
    return disk?.isMeasured
      ? Math.round(disk.otherBytes / disk.sizeBytes / measuredFillStep)
      : disk?.otherBytes;
  };
  const groups = fleet.groups.flatMap((group) =>
    [...groupBy(group.machines, (nodes) => nodes.map(groupingKeyOf).join())].map(([key, machines]) => {
      const mean = (index: number, field: keyof OtherBytes) =>
        sum(machines.map((nodes) => disks.get(nodes[index]?.id ?? '')?.[field] ?? 0)) / machines.length;
      const otherBytesByProcess = machines[0].map((_, index) => ({
        otherBytes: mean(index, 'otherBytes'),
        growingBytes: mean(index, 'growingBytes'),
      }));
      // `roomsOf` tells groups apart by their `location` objects, and these machines hold another share of the copies.
      const subgroup = { ...group, machines, count: machines.length, location: new Map(group.location) };
      return otherBytesByProcess.some(({ otherBytes }) => otherBytes > 0)
        ? groupWithOtherBytes({ ...subgroup, kind: `${group.kind} ${key}` }, otherBytesByProcess, usableShare)
        : subgroup;
    }),
  );
  return { ...fleet, groups };
});

/** Returns the group with other bytes on its disks. PD balances by free space, so these bytes lower a store's weight. */
function groupWithOtherBytes(
  group: FleetGroup,
  otherBytesByProcess: readonly OtherBytes[],
  usableShare: number,
): FleetGroup {
  const processes = group.processes.map((machineProcess) => {
    const remainingWeight =
      machineProcess.diskWeight - (otherBytesByProcess[machineProcess.index]?.otherBytes ?? 0) / usableShare;
    return {
      ...machineProcess,
      diskWeight: Math.max(remainingWeight, machineProcess.diskWeight * minWeightShare),
    };
  });
  // A pool is one resource of a machine. Its `users` are process indexes, and `foreign` is the amount that these
  // processes cannot use.
  const pools = group.pools.map((pool) => {
    const onDisk = pool.resource === 'disk-space' ? otherBytesByProcess[pool.users[0] ?? 0] : undefined;
    return onDisk === undefined
      ? pool
      : { ...pool, foreign: onDisk.otherBytes, growing: onDisk.growingBytes };
  });
  return { ...group, processes, pools };
}
