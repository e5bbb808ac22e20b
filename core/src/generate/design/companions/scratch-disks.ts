/** Sizes the disks of TiDB and TiCDC. They hold no Regions, so their disks only need room for logs and temporary data. */

import { leastDiskOf } from '../../../model/budgets/disk/space';
import type { Description } from '../../../model/description/describe';
import { instancesOf } from '../../../model/sizing/components';
import { mayRun, type Role } from '../catalogue';
import type { Wish } from '../wish';

/**
 * Returns the fewest nodes of a role whose disks of `diskBytes` have enough room, or 0 if the disks set no minimum.
 * TiCDC's nodes divide their backlog of changes, so more nodes make up for small disks. Each TiDB needs the whole
 * space, so more nodes do not help. If TiDB's disk is too small and the catalogue has a machine with a large enough
 * disk, the result is infinite, which rules out the small disk.
 */
export function countForDisks(wish: Wish, cluster: Description, role: Role, diskBytes: number): number {
  if ((role !== 'tidb' && role !== 'ticdc') || diskBytes === 0) return 0;
  const neededBytesPerNode = leastDiskOf(cluster, role, wish.options.horizon);
  if (role === 'ticdc')
    return Math.ceil(
      (neededBytesPerNode * instancesOf(cluster.demand.subject.cluster, role).length) / diskBytes,
    );
  const shouldUseLargerDisk =
    diskBytes < neededBytesPerNode &&
    wish.machines.some((machine) => mayRun(machine, role) && machine.diskBytes >= neededBytesPerNode);
  return shouldUseLargerDisk ? Number.POSITIVE_INFINITY : 0;
}
