/**
 * Computes the disk space that co-tenants use. A co-tenant is a TiDB, PD, TiCDC or monitoring process on the disk of
 * a store.
 */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import type { Instance } from '../../input/cluster/cluster';
import { ownPartsReader } from '../sizing/disk/own-parts';
import { bytesIn } from '../sizing/disk/part';
import { usedDisks, type Writers } from './disks';
import { type DescribedStore, holdsRegions } from './stores';

/** The bytes that co-tenants use today. */
export interface Neighbours {
  readonly bytes: number;
  /** The part of `bytes` that grows with the queries: TiCDC's backlog. */
  readonly growingBytes: number;
}

/**
 * Returns the co-tenants' space by store id, divided equally among the stores of a disk. Stores without co-tenants
 * are omitted.
 */
export function neighboursOf(cluster: Writers): ReadonlyMap<string, Neighbours> {
  const found = new Map<string, Neighbours>();
  const knowsDisks = cluster.stores.some(({ store }) => store.capacityBytes > 0);
  if (!knowsDisks || !sharesMachines(cluster.demand.subject.cluster.instances)) return found;
  const partsOf = ownPartsReader(cluster.demand, 0);
  for (const { instances, totalBytes } of usedDisks(cluster)) {
    const stores = instances.filter(holdsRegions);
    const others = instances.filter(isNeighbour);
    if (totalBytes === undefined || others.length === 0) continue;
    const each = (own: readonly Instance[]) =>
      sum(own.map((one) => bytesIn(partsOf(one), 'mid'))) / stores.length;
    const growing = others.filter(({ role }) => role === 'ticdc');
    for (const { id } of stores) found.set(id, { bytes: each(others), growingBytes: each(growing) });
  }
  return found;
}

/** Returns true for a role that can be a co-tenant. A Compute Node is not one, because it has its own part of the disk. */
function isNeighbour({ role }: Instance): boolean {
  return role !== 'tikv' && role !== 'tiflash';
}

/**
 * Returns true if any store shares a machine with a co-tenant. This quick check matters, because it runs on every
 * keystroke.
 */
function sharesMachines(instances: readonly Instance[]): boolean {
  const hosts = new Set(instances.flatMap((one) => (isNeighbour(one) && one.host?.value) || []));
  return instances.some((one) => holdsRegions(one) && hosts.has(one.host?.value ?? ''));
}

/**
 * Returns the stores with their co-tenants' space subtracted from the free space. Only for disks that no dump has
 * measured.
 */
export function besideNeighbours(
  stores: readonly DescribedStore[],
  neighbours: ReadonlyMap<string, Neighbours>,
): readonly DescribedStore[] {
  if (neighbours.size === 0) return stores;
  const onDisk = groupBy(stores, ({ disk }) => disk);
  return stores.map((one) => {
    const taken = sum(onDisk.get(one.disk)?.map(({ node }) => neighbours.get(node.id)?.bytes ?? 0) ?? []);
    const availableBytes = Math.max(0, one.store.availableBytes - taken);
    return { ...one, store: { ...one.store, availableBytes, averageAvailableBytes: availableBytes } };
  });
}
