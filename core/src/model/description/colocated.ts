/** Computes the disk space of colocated processes: TiDB, PD, TiCDC or monitoring on the disk of a store. */

import { sum } from '../../base/collections/sum';
import type { Instance } from '../../input/cluster/cluster';
import { nonRegionPartsReader } from '../sizing/disk/own-parts';
import { bytesIn } from '../sizing/disk/part';
import { type DiskUsageInputs, usedDisks } from './disks';
import { type DescribedStore, holdsRegions, storesOnSameDisk } from './stores';

/** The bytes that colocated processes use today. */
export interface ColocatedBytes {
  readonly bytes: number;
  /** The part of `bytes` that grows with the queries: TiCDC's backlog. */
  readonly growingBytes: number;
}

/**
 * Returns the space of colocated processes, keyed by the node id of each store. The space is divided equally among the
 * stores of a disk. Stores without such processes are omitted.
 */
export function colocatedBytesOf(cluster: DiskUsageInputs): ReadonlyMap<string, ColocatedBytes> {
  const bytesByStore = new Map<string, ColocatedBytes>();
  const knowsDisks = cluster.stores.some(({ store }) => store.capacityBytes > 0);
  const { plan, cluster: files } = cluster.demand.subject;
  if (!knowsDisks || plan?.atLowEnds?.includes('other-files') || !sharesMachines(files.instances))
    return bytesByStore;
  const partsOf = nonRegionPartsReader(cluster.demand, 0);
  for (const { instances, totalBytes } of usedDisks(cluster)) {
    const stores = instances.filter(holdsRegions);
    const colocated = instances.filter(canBeColocated);
    if (totalBytes === undefined || colocated.length === 0) continue;
    const bytesPerStore = (processes: readonly Instance[]) =>
      sum(processes.map((process) => bytesIn(partsOf(process), 'mid'))) / stores.length;
    const growing = colocated.filter(({ role }) => role === 'ticdc');
    for (const { id } of stores)
      bytesByStore.set(id, { bytes: bytesPerStore(colocated), growingBytes: bytesPerStore(growing) });
  }
  return bytesByStore;
}

/**
 * Returns true for a role that counts as colocated. That excludes the stores, and also TiFlash's Compute Nodes, which
 * have their own part of the disk.
 */
function canBeColocated({ role }: Instance): boolean {
  return role !== 'tikv' && role !== 'tiflash';
}

/**
 * Returns true if any store shares a machine with a colocated process. This quick check saves time, because the
 * editor describes the cluster again on every keystroke.
 */
function sharesMachines(instances: readonly Instance[]): boolean {
  const hosts = new Set(
    instances.flatMap((instance) => (canBeColocated(instance) && instance.host?.value) || []),
  );
  return instances.some((instance) => holdsRegions(instance) && hosts.has(instance.host?.value ?? ''));
}

/**
 * Returns the stores with the space of colocated processes subtracted from the free space. Do not call it for disks
 * that a dump has measured, whose free space already reflects them.
 */
export function withColocatedBytes(
  stores: readonly DescribedStore[],
  colocated: ReadonlyMap<string, ColocatedBytes>,
): readonly DescribedStore[] {
  if (colocated.size === 0) return stores;
  return stores.map((describedStore) => {
    const colocatedBytes = sum(
      storesOnSameDisk(stores, describedStore).map(({ node }) => colocated.get(node.id)?.bytes ?? 0),
    );
    const availableBytes = Math.max(0, describedStore.store.availableBytes - colocatedBytes);
    return {
      ...describedStore,
      store: { ...describedStore.store, availableBytes, averageAvailableBytes: availableBytes },
    };
  });
}
