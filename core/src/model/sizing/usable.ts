/** How much data the disks at hand take: unequal disks, failure domains and copies counted. */

import { remembered } from '../../base/text/remembered';
import type { Interval } from '../../base/units/quantity';
import type { Sheet } from '../../engines/formula/sheet';
import type { Instance } from '../../input/cluster/cluster';
import { diskParts } from './disk-parts';
import { type Fleet, presentFleet, roomOf } from './fleet';
import { bytesThatFit } from './room';
import type { Subject } from './subject';

/** The disk of each TiKV store; unknown ones as the known, nothing where none is known. Bytes. */
export interface StoreDisks {
  readonly bytesOf: (store: Instance) => number;
  readonly unknown: number;
  /** The stores by the widest failure domain. */
  readonly fleet: Fleet;
}

export const storeDisks = remembered(({ cluster, shapes, domains }: Subject): StoreDisks | undefined => {
  const other = shapes.tikv.diskBytes;
  if (other === undefined) return undefined;
  const stores = cluster.instances.filter(({ role }) => role === 'tikv');
  const diskOf = diskParts(cluster);
  const bytesOf = (store: Instance) => diskOf(store) ?? other;
  return {
    bytesOf,
    unknown: stores.filter((store) => store.resources.diskBytes === undefined).length,
    fleet: presentFleet(domains, bytesOf),
  };
});

/**
 * Logical data (one copy, before compression) with which no store is filled beyond `share` of its disk.
 * Nothing where the disks or the profile's factors are not known.
 */
export function usableBytes(
  { replicas }: Subject,
  { fleet }: StoreDisks,
  sheet: Sheet,
  share: number,
): Interval | undefined {
  const perByte = sheet.value('disk_per_byte');
  // Data that takes no room fits without end: an override or a measurement that cannot be.
  if (perByte === undefined || perByte.low <= 0) return undefined;
  const raftLog = sheet.value('raft_log');
  const garbage = sheet.value('mvcc_garbage');
  const at = (end: keyof Interval): number => {
    const onDisk = bytesThatFit(roomOf(fleet, share, raftLog?.[end] ?? 0), replicas);
    return Math.max(0, onDisk / perByte[end] - (garbage?.[end] ?? 0));
  };
  // The more a byte takes on disk, the fewer fit.
  return { low: at('high'), mid: at('mid'), high: at('low') };
}
