/** Computes how much data fits on the existing disks, allowing for unequal disks, failure domains and placement rules. */

import type { Interval } from '../../base/units/quantity';
import type { Sheet } from '../../engines/formula/sheet';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import { diskPoolOf } from '../../model/capacity/fleet';
import { situationAllUp } from '../../model/capacity/judge';
import type { Description } from '../../model/description/describe';
import { partlyScaled } from '../../model/sizing/forecast/growing';
import type { IntervalEnd } from '../../model/sizing/intervals';

/**
 * Returns the most logical data (one copy, before compression) that fills no store beyond the fraction `maxFill` of
 * its disk. Returns undefined if the disks or the disk space per byte are unknown.
 */
export function usableBytes(described: Description, sheet: Sheet, maxFill: number): Interval | undefined {
  // The ends are swapped: the more space a byte takes on disk, the fewer bytes fit.
  const [low, mid, high] = (['high', 'mid', 'low'] as const).map((end) =>
    usableAt(described, sheet, maxFill, end),
  );
  return low === undefined || mid === undefined || high === undefined ? undefined : { low, mid, high };
}

/** Returns the usable bytes for one end of the range of disk space per byte. */
function usableAt(
  described: Description,
  sheet: Sheet,
  maxFill: number,
  end: IntervalEnd,
): number | undefined {
  const { diskBytes } = described.demand.subject.shapes.tikv;
  if (diskBytes === undefined) return undefined;
  const diskPerByte = sheet.value('disk_per_byte')?.[end];
  // Data that takes no space would fit without limit. That can only come from an impossible override or measurement.
  if (diskPerByte === undefined || diskPerByte <= 0) return undefined;
  // A store needs space for the fraction `room` of one full copy of the data. `pool` is the store's disk, and `foreign`
  // is the bytes that other clusters and processes use on that disk.
  const stores = situationAllUp(placedFleetOf(described)).flatMap(({ group, shares }) =>
    shares.flatMap(({ component, index, room }) => {
      const pool = diskPoolOf(group, { index });
      const capacityBytes = pool?.capacity ?? diskBytes;
      return component === 'tikv' && room > 0
        ? [{ room, free: capacityBytes * maxFill - (pool?.foreign ?? 0) }]
        : [];
    }),
  );
  if (stores.length === 0) return undefined;
  const raftLogBytes = sheet.value('raft_log')?.[end] ?? 0;
  const maxBytesPerCopy = Math.min(...stores.map(({ free, room }) => (free - raftLogBytes) / room));
  // Of a measured size, only the share `growing` is data. The rest, such as TiKV's reserved file, stays as it is.
  const { measured, replicas } = described.demand.subject;
  const growing = measured.usedBytes === undefined ? 1 : partlyScaled(sheet, 'stored', 2) - 1;
  const fixedBytes = ((1 - growing) * (sheet.value('stored_copies')?.mid ?? 0)) / replicas;
  return Math.max(
    0,
    (maxBytesPerCopy - fixedBytes) / (diskPerByte * growing) - (sheet.value('mvcc_garbage')?.[end] ?? 0),
  );
}
