/** When TiKV's disks are filled beyond a share, by the judge's loads. Disks of unknown size never are. */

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

/** A century. */
const monthsMost = 1200;
/** The share of a disk at which PD counts it as low on space. TiKV's placeholder file takes a part of it. */
export function lowSpaceShare({ subject, sheet }: Demand): number {
  return subject.cluster.replication.lowSpaceRatio.value - (sheet.value('placeholder_share')?.mid ?? 0);
}

/** Returns whether a disk is fuller than `share`, with all nodes up. */
export function isFilled(cluster: Description, share: number, outlook: Outlook): boolean {
  const work = diskWorkOf(onStatedDisks(cluster.demand), 'tikv');
  if (work === undefined) return false;
  const loads = loadsOf([{ ...work, limit: share }], [], outlook);
  return usagesBeyond(allUp(placedFleetOf(cluster)), loads).length > 0;
}

/** The first month in which that is so; 0 is today. Undefined where it never is. */
export function monthFilled(cluster: Description, share: number, end: End): number | undefined {
  return fewest((month) => isFilled(cluster, share, { month, end }), 0, monthsMost);
}
