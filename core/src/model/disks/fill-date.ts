/** Computes when TiKV's disks become fuller than a given fraction. A disk of unknown size and fill never counts as full. */

import { fewest } from '../../base/collections/fewest';
import { placedFleetOf } from '../capacity/assumed-domains';
import { situationAllUp } from '../capacity/judge';
import { loadsOf, usagesBeyond } from '../capacity/usage';
import type { Description } from '../description/describe';
import type { End } from '../sizing/growing';
import type { Outlook } from '../sizing/work';
import { judgedDiskWorkOf } from './account/stated-disks';

/** The limit of the search: a century. */
const maxMonths = 1200;

/** Returns true if any TiKV disk is fuller than the fraction `maxFill`, with all nodes up. */
export function isAnyDiskFullerThan(cluster: Description, maxFill: number, outlook: Outlook): boolean {
  const work = judgedDiskWorkOf(cluster.demand, 'tikv');
  if (work === undefined) return false;
  const loads = loadsOf([{ ...work, limit: maxFill }], [], outlook);
  return usagesBeyond(situationAllUp(placedFleetOf(cluster)), loads).length > 0;
}

/**
 * Returns the first month in which a disk is fuller than `maxFill` (0 is today), or undefined if that never happens.
 * `end` selects the low, middle or high estimate.
 */
export function monthFilled(cluster: Description, maxFill: number, end: End): number | undefined {
  return fewest((month) => isAnyDiskFullerThan(cluster, maxFill, { month, end }), 0, maxMonths);
}
