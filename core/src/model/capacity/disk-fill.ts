/** Computes when TiKV's disks exceed a given fill, by the loads of the capacity judge. Disks of unknown size never do. */

import { fewest } from '../../base/collections/fewest';
import type { Description } from '../description/describe';
import type { Demand } from '../sizing/demand';
import { diskWorkOf } from '../sizing/demand';
import type { End } from '../sizing/growing';
import type { Outlook } from '../sizing/work';
import { placedFleetOf } from './assumed-domains';
import { allUp } from './judge';
import { onStatedDisks } from './stated-disks';
import { loadsOf, usagesBeyond } from './usage';

/** The limit of the search: a century. */
const monthsMost = 1200;
/** Returns the fill at which PD counts a disk as low on space, less the share of TiKV's placeholder file. */
export function lowSpaceShare({ subject, sheet }: Demand): number {
  return subject.cluster.replication.lowSpaceRatio.value - (sheet.value('placeholder_share')?.mid ?? 0);
}

/** Returns true if any TiKV disk is fuller than `share`, with all nodes up. */
export function isFilled(cluster: Description, share: number, outlook: Outlook): boolean {
  const work = diskWorkOf(onStatedDisks(cluster.demand), 'tikv');
  if (work === undefined) return false;
  const loads = loadsOf([{ ...work, limit: share }], [], outlook);
  return usagesBeyond(allUp(placedFleetOf(cluster)), loads).length > 0;
}

/** Returns the first month in which a disk is fuller than `share` (0 is today), or undefined if that never happens. */
export function monthFilled(cluster: Description, share: number, end: End): number | undefined {
  return fewest((month) => isFilled(cluster, share, { month, end }), 0, monthsMost);
}
