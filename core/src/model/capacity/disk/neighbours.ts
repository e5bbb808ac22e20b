/** What TiDB, PD, TiCDC and monitoring take of the disks that they share with stores. */

import { sum } from '../../../base/collections/sum';
import type { Instance } from '../../../input/cluster/cluster';
import type { Description } from '../../description/describe';
import { holdsRegions } from '../../description/stores';
import { usedDisks } from './disks';
import { ownPartsReader } from './own-parts';
import { bytesIn } from './part';

/** Bytes today. */
export interface Neighbours {
  readonly bytes: number;
  /** The part of them that grows with the queries: TiCDC's backlog. */
  readonly growingBytes: number;
}

/** By the id of the store. The stores of a disk bear equal parts. Stores without neighbours are left out. */
export function neighboursOf(cluster: Description): ReadonlyMap<string, Neighbours> {
  const found = new Map<string, Neighbours>();
  if (!sharesMachines(cluster.demand.subject.cluster.instances)) return found;
  const partsOf = ownPartsReader(cluster, 0);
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
