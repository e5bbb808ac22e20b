/** Determines which instances write to which disk, and how large each disk is. */

import { groupBy } from '../../base/collections/maps';
import { remembered } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import type { Role } from '../../base/facts/roles';
import type { Instance } from '../../input/cluster/cluster';
import type { Demand } from '../sizing/demand';
import type { DescribedStore } from './stores';

/** The parts of a description that determine which instance writes to which disk. */
export interface Writers {
  readonly stores: readonly DescribedStore[];
  readonly demand: Demand;
}

export interface Disk {
  /** The instances on the disk, in file order. */
  readonly instances: readonly [Instance, ...Instance[]];
  /** The size of the disk. Undefined if no file gives it. */
  readonly totalBytes: number | undefined;
}

const writers: readonly Role[] = ['tikv', 'tiflash', 'tidb', 'pd', 'ticdc', 'monitoring'];

/**
 * Returns the disks. Two instances of a machine share a disk if the plan names the same disk for both, or if a dump
 * shows it.
 */
export const usedDisks = remembered(({ stores, demand }: Writers): Disk[] => {
  const instances = demand.subject.cluster.instances.filter(({ role }) => writers.includes(role));
  const storeOf = new Map(stores.map((store) => [store.node.id, store]));
  const onMachine = groupBy(instances, ({ host, id }) => host?.value ?? id);
  const diskOf = (instance: Instance) => {
    const same = (onMachine.get(instance.host?.value ?? instance.id) ?? []).filter((other) =>
      isOnePlannedDisk(instance, other),
    );
    const [store] = [instance, ...same].flatMap(({ id }) => storeOf.get(id) ?? []);
    return store?.disk ?? same[0] ?? instance;
  };
  return [...groupBy(instances, diskOf).values()].map((own) => {
    const [store] = own.flatMap(({ id }) => storeOf.get(id) ?? []);
    // The plan divides a disk's size among TiKV and TiFlash, and gives all other roles the whole size.
    const ofCaches = sum(own.map((one) => (one.tiflashMode === 'compute' ? statedBytes(one) : 0)));
    const divided = (store?.store.capacityBytes ?? 0) + ofCaches;
    return { instances: own, totalBytes: divided || statedBytes(own[0]) || undefined };
  });
});

function statedBytes({ resources }: Instance): number {
  return resources.diskBytes?.value ?? 0;
}

function isOnePlannedDisk({ resources: { diskBytes } }: Instance, other: Instance): boolean {
  return diskBytes?.origin === 'plan' && diskBytes.at === other.resources.diskBytes?.at;
}
