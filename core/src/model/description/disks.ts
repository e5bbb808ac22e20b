/** Determines which instances write to which disk, and how large each disk is. */

import { groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import type { Role } from '../../base/facts/roles';
import type { Instance } from '../../input/cluster/cluster';
import type { Demand } from '../sizing/demand';
import type { DescribedStore } from './stores';

/** The parts of a description that determine which instance writes to which disk. */
export interface DiskUsageInputs {
  readonly stores: readonly DescribedStore[];
  readonly demand: Demand;
}

export interface Disk {
  /** The instances on the disk, in file order. */
  readonly instances: readonly [Instance, ...Instance[]];
  /** The size of the disk. Undefined if no file gives it. */
  readonly totalBytes: number | undefined;
}

const rolesWithDisk: readonly Role[] = ['tikv', 'tiflash', 'tidb', 'pd', 'ticdc', 'monitoring'];

/**
 * Returns the disks. Two instances of a machine share a disk if the plan names the same disk for both, or if a dump
 * shows it.
 */
export const usedDisks = remembered(({ stores, demand }: DiskUsageInputs): Disk[] => {
  const instances = demand.subject.cluster.instances.filter(({ role }) => rolesWithDisk.includes(role));
  const storeOf = new Map(stores.map((store) => [store.node.id, store]));
  const instancesByHost = groupBy(instances, ({ host, id }) => host?.value ?? id);
  // Returns a value that is the same for all instances on one disk.
  const diskKeyOf = (instance: Instance) => {
    const onSamePlannedDisk = (instancesByHost.get(instance.host?.value ?? instance.id) ?? []).filter(
      (other) => sharesPlannedDisk(instance, other),
    );
    const [store] = [instance, ...onSamePlannedDisk].flatMap(({ id }) => storeOf.get(id) ?? []);
    return store?.disk ?? onSamePlannedDisk[0] ?? instance;
  };
  return [...groupBy(instances, diskKeyOf).values()].map((onDisk) => {
    const [store] = onDisk.flatMap(({ id }) => storeOf.get(id) ?? []);
    // For a TiKV or TiFlash instance, the size from the plan is its part of the disk. For any other role it is the
    // size of the whole disk. A store's `capacityBytes` already covers all stores on the disk, so only the parts of
    // Compute Nodes are added to it.
    const computeNodeBytes = sum(
      onDisk.map((instance) => (instance.tiflashMode === 'compute' ? statedBytes(instance) : 0)),
    );
    const sumOfParts = (store?.store.capacityBytes ?? 0) + computeNodeBytes;
    return { instances: onDisk, totalBytes: sumOfParts || statedBytes(onDisk[0]) || undefined };
  });
});

function statedBytes({ resources }: Instance): number {
  return resources.diskBytes?.value ?? 0;
}

/** Returns true if both instances take their disk size from the same place in the plan. */
export function sharesPlannedDisk({ resources: { diskBytes } }: Instance, other: Instance): boolean {
  return diskBytes?.origin === 'plan' && diskBytes.at === other.resources.diskBytes?.at;
}
