/** Sizes the disks of TiDB and TiCDC. They hold no Regions, so their disks only need room for logs and temporary data. */

import { leastDiskOf } from '../../../model/budgets/disk/space';
import type { Description } from '../../../model/description/describe';
import { instancesOf } from '../../../model/sizing/components';
import { type DesignRole, mayRun } from '../catalogue';
import type { Wish } from '../wish';

/**
 * Returns how many nodes a role needs for disk space if each has a disk of `diskBytes`, or 0 if the disks set no
 * minimum.
 * - TiCDC's nodes share their backlog of changes, so more nodes make up for small disks.
 * - Each TiDB needs the whole space, so more nodes do not help. A disk that is too small gives Infinity, which rules it
 *   out, but only if another machine on offer has a large enough disk.
 */
export function countForDisks(
  wish: Wish,
  described: Description,
  role: DesignRole,
  diskBytes: number,
): number {
  if ((role !== 'tidb' && role !== 'ticdc') || diskBytes === 0) return 0;
  const neededBytesPerNode = leastDiskOf(described, role, wish.options.horizon);
  if (role === 'ticdc')
    return Math.ceil(
      (neededBytesPerNode * instancesOf(described.demand.subject.cluster, role).length) / diskBytes,
    );
  const shouldUseLargerDisk =
    diskBytes < neededBytesPerNode &&
    wish.machines.some((machine) => mayRun(machine, role) && machine.diskBytes >= neededBytesPerNode);
  return shouldUseLargerDisk ? Number.POSITIVE_INFINITY : 0;
}
