/** Computes how much data fits on the existing disks, allowing for unequal disks, failure domains, rules and tiers. */

import type { Interval } from '../../base/units/quantity';
import type { Sheet } from '../../engines/formula/sheet';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import { diskPoolOf } from '../../model/capacity/fleet';
import { allUp } from '../../model/capacity/judge';
import type { Description } from '../../model/description/describe';
import type { End } from '../../model/sizing/growing';

/**
 * Returns the most logical data (one copy, before compression) that fills no store beyond `share` of its disk.
 * Returns undefined if the disks or the profile's factors are unknown.
 */
export function usableBytes(cluster: Description, sheet: Sheet, share: number): Interval | undefined {
  // The ends are swapped: the more space a byte takes on disk, the fewer bytes fit.
  const [low, mid, high] = (['high', 'mid', 'low'] as const).map((end) =>
    usableAt(cluster, sheet, share, end),
  );
  return low === undefined || mid === undefined || high === undefined ? undefined : { low, mid, high };
}

/** Returns the usable bytes for one end of the range of disk space per byte. The middle needs no samples. */
function usableAt(cluster: Description, sheet: Sheet, share: number, end: End): number | undefined {
  const { diskBytes } = cluster.demand.subject.shapes.tikv;
  if (diskBytes === undefined) return undefined;
  const perByte = sheet.value('disk_per_byte')?.[end];
  // Data that takes no space would fit without limit. That can only come from an impossible override or measurement.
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
