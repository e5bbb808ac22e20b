/** Sizes the disks of TiDB and TiCDC. These hold no Regions, so their disk budgets decide, not the capacity judge. */

import { leastDiskOf } from '../../../model/budgets/disk/space';
import type { Description } from '../../../model/description/describe';
import { instancesOf } from '../../../model/sizing/components';
import { mayRun, type Role } from '../catalogue';
import type { Wish } from '../wish';

/**
 * Returns the fewest nodes of a role with disks of `diskBytes`, by the budgets of `cluster`. TiCDC's nodes share the
 * backlog. Each TiDB needs the whole space, so the result is infinite if its disk is too small and the catalogue has
 * a large enough one.
 */
export function countForDisks(wish: Wish, cluster: Description, role: Role, diskBytes: number): number {
  if ((role !== 'tidb' && role !== 'ticdc') || diskBytes === 0) return 0;
  const each = leastDiskOf(cluster, role, wish.options.horizon);
  if (role === 'ticdc')
    return Math.ceil((each * instancesOf(cluster.demand.subject.cluster, role).length) / diskBytes);
  const hasBetter =
    diskBytes < each && wish.machines.some((one) => mayRun(one, role) && one.diskBytes >= each);
  return hasBetter ? Number.POSITIVE_INFINITY : 0;
}
