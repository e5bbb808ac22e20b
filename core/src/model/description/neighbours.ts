/** What TiDB, PD, TiCDC and monitoring take of the disks that they share with stores. */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import type { Instance } from '../../input/cluster/cluster';
import { ownPartsReader } from '../sizing/disk/own-parts';
import { bytesIn } from '../sizing/disk/part';
import { usedDisks, type Writers } from './disks';
import { type DescribedStore, holdsRegions } from './stores';

/** Bytes today. */
export interface Neighbours {
  readonly bytes: number;
  /** The part of them that grows with the queries: TiCDC's backlog. */
  readonly growingBytes: number;
}

/** By the id of the store. The stores of a disk bear equal parts. Stores without neighbours are left out. */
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

/** A Compute Node has a part of the disk to itself. */
function isNeighbour({ role }: Instance): boolean {
  return role !== 'tikv' && role !== 'tiflash';
}

/** This is asked at each keystroke, and most stores have a machine of their own. */
function sharesMachines(instances: readonly Instance[]): boolean {
  const hosts = new Set(instances.flatMap((one) => (isNeighbour(one) && one.host?.value) || []));
  return instances.some((one) => holdsRegions(one) && hosts.has(one.host?.value ?? ''));
}

/** The stores with their neighbours' parts taken off the free space. For disks that no dump has measured. */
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
