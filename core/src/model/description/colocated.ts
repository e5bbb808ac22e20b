/** Computes the disk space of colocated processes: TiDB, PD, TiCDC or monitoring on the disk of a store. */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import type { Instance } from '../../input/cluster/cluster';
import { ownPartsReader } from '../sizing/disk/own-parts';
import { bytesIn } from '../sizing/disk/part';
import { usedDisks, type Writers } from './disks';
import { type DescribedStore, holdsRegions } from './stores';

/** The bytes that colocated processes use today. */
export interface ColocatedBytes {
  readonly bytes: number;
  /** The part of `bytes` that grows with the queries: TiCDC's backlog. */
  readonly growingBytes: number;
}

/**
 * Returns the space of colocated processes by store id, divided equally among the stores of a disk. Stores without
 * such processes are omitted.
 */
export function colocatedBytesOf(cluster: Writers): ReadonlyMap<string, ColocatedBytes> {
  const found = new Map<string, ColocatedBytes>();
  const knowsDisks = cluster.stores.some(({ store }) => store.capacityBytes > 0);
  if (!knowsDisks || !sharesMachines(cluster.demand.subject.cluster.instances)) return found;
  const partsOf = ownPartsReader(cluster.demand, 0);
  for (const { instances, totalBytes } of usedDisks(cluster)) {
    const stores = instances.filter(holdsRegions);
    const others = instances.filter(canBeColocated);
    if (totalBytes === undefined || others.length === 0) continue;
    const each = (own: readonly Instance[]) =>
      sum(own.map((one) => bytesIn(partsOf(one), 'mid'))) / stores.length;
    const growing = others.filter(({ role }) => role === 'ticdc');
    for (const { id } of stores) found.set(id, { bytes: each(others), growingBytes: each(growing) });
  }
  return found;
}

/** Returns true for a role that counts as colocated. A Compute Node does not, because it has its own part of the disk. */
function canBeColocated({ role }: Instance): boolean {
  return role !== 'tikv' && role !== 'tiflash';
}

/**
 * Returns true if any store shares a machine with a colocated process. This quick check matters, because it runs on every
 * keystroke.
 */
function sharesMachines(instances: readonly Instance[]): boolean {
  const hosts = new Set(instances.flatMap((one) => (canBeColocated(one) && one.host?.value) || []));
  return instances.some((one) => holdsRegions(one) && hosts.has(one.host?.value ?? ''));
}

/**
 * Returns the stores with the space of colocated processes subtracted from the free space. Only for disks that no dump has
 * measured.
 */
export function withColocatedBytes(
  stores: readonly DescribedStore[],
  colocated: ReadonlyMap<string, ColocatedBytes>,
): readonly DescribedStore[] {
  if (colocated.size === 0) return stores;
  const onDisk = groupBy(stores, ({ disk }) => disk);
  return stores.map((one) => {
    const taken = sum(onDisk.get(one.disk)?.map(({ node }) => colocated.get(node.id)?.bytes ?? 0) ?? []);
    const availableBytes = Math.max(0, one.store.availableBytes - taken);
    return { ...one, store: { ...one.store, availableBytes, averageAvailableBytes: availableBytes } };
  });
}
