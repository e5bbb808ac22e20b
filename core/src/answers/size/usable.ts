/** How much data the disks at hand take: unequal disks, failure domains, rules and tiers counted. */

import type { Interval } from '../../base/units/quantity';
import type { Sheet } from '../../engines/formula/sheet';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import { diskPoolOf } from '../../model/capacity/fleet';
import { allUp } from '../../model/capacity/judge';
import type { Description } from '../../model/description/describe';
import type { End } from '../../model/sizing/growing';

/**
 * Logical data (one copy, before compression) with which no store is filled beyond `share` of its disk.
 * Nothing where the disks or the profile's factors are not known.
 */
export function usableBytes(cluster: Description, sheet: Sheet, share: number): Interval | undefined {
  // The more a byte takes on disk, the fewer fit.
  const [low, mid, high] = (['high', 'mid', 'low'] as const).map((end) =>
    usableAt(cluster, sheet, share, end),
  );
  return low === undefined || mid === undefined || high === undefined ? undefined : { low, mid, high };
}

/** The same with one end of what a byte takes on disk. The middle needs no samples. */
function usableAt(cluster: Description, sheet: Sheet, share: number, end: End): number | undefined {
  const { diskBytes } = cluster.demand.subject.shapes.tikv;
  if (diskBytes === undefined) return undefined;
  const perByte = sheet.value('disk_per_byte')?.[end];
  // Data that takes no room fits without end: an override or a measurement that cannot be.
  if (perByte === undefined || perByte <= 0) return undefined;
  const stores = allUp(placedFleetOf(cluster)).flatMap(({ group, shares }) =>
    shares.flatMap(({ component, index, room }) => {
      const pool = diskPoolOf(group, { index });
      const disk = pool?.capacity ?? diskBytes;
      return component === 'tikv' && room > 0 ? [{ room, free: disk * share - (pool?.foreign ?? 0) }] : [];
    }),
  );
  if (stores.length === 0) return undefined;
  const log = sheet.value('raft_log')?.[end] ?? 0;
  const onDisk = Math.min(...stores.map(({ free, room }) => (free - log) / room));
  return Math.max(0, onDisk / perByte - (sheet.value('mvcc_garbage')?.[end] ?? 0));
}
