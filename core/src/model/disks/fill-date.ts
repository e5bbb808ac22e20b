/** Computes when TiKV's disks become fuller than a given fraction. A disk of unknown size never counts as full. */

import { fewest } from '../../base/collections/fewest';
import { placedFleetOf } from '../capacity/assumed-domains';
import { situationAllUp } from '../capacity/judge';
import { loadsOf, usagesBeyond } from '../capacity/usage';
import type { Description } from '../description/describe';
import type { Demand } from '../sizing/demand';
import { diskWorkOf } from '../sizing/demand';
import type { End } from '../sizing/growing';
import { placeholderShareOfReserve, raisedReserveShare } from '../sizing/reserve';
import type { Outlook } from '../sizing/work';
import { withoutGuessedDisks } from './account/stated-disks';

/** The limit of the search: a century. */
const maxMonths = 1200;
/**
 * Returns the fraction of a disk that data can fill before PD counts the disk as low on space. TiKV's placeholder
 * file, which reserves space for emergencies, is subtracted.
 */
export function lowSpaceShare({ subject, sheet }: Demand): number {
  return subject.cluster.replication.lowSpaceRatio.value - (sheet.value('placeholder_share')?.mid ?? 0);
}

/** Returns true if any TiKV disk is fuller than the fraction `maxFill`, with all nodes up. */
export function isAnyDiskFullerThan(cluster: Description, maxFill: number, outlook: Outlook): boolean {
  const work = diskWorkOf(withoutGuessedDisks(cluster.demand), 'tikv');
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

/** Returns the share of a TiKV's disk at which `storage.reserve-space` stops the writes. With the usual reserve, it is 1. */
export function writableShare({ subject, sheet }: Demand): number {
  const reserve = raisedReserveShare(subject.cluster, subject.shapes.tikv.diskBytes);
  // The placeholder file takes free space too.
  return reserve === undefined
    ? 1
    : 1 - reserve - (sheet.value('placeholder_share')?.mid ?? placeholderShareOfReserve * reserve);
}

/** PD tolerates some imbalance, so a store can be fuller than its balanced share by this fraction of its disk. */
export const imbalance = 0.02;
