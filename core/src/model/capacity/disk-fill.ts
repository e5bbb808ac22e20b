/** When TiKV's disks are filled beyond a share, by the judge's loads. Disks of unknown size never are. */

import { fewest } from '../../base/collections/fewest';
import type { Description } from '../description/describe';
import type { Demand } from '../sizing/demand';
import type { End } from '../sizing/growing';
import type { Outlook } from '../sizing/work';
import { placedFleetOf } from './assumed-domains';
import { allUp } from './judge';
import type { Situation } from './shares';
import { onStatedDisks } from './stated-disks';
import { excessOf, loadsOf } from './usage';

/** A century. */
const monthsMost = 1200;
/** The share of a disk at which PD counts it as low on space. TiKV's placeholder file takes a part of it. */
export function lowSpaceShare({ subject, sheet }: Demand): number {
  return subject.cluster.replication.lowSpaceRatio.value - (sheet.value('placeholder_share')?.mid ?? 0);
}

/** Whether a disk is fuller than `share`, with all nodes up. */
export function isFilled(cluster: Description, share: number, outlook: Outlook): boolean {
  return copiesBeyond(cluster.demand, allUp(placedFleetOf(cluster)), share, outlook) > 0;
}

/** The first month in which that is so; 0 is today. Undefined where it never is. */
export function monthFilled(cluster: Description, share: number, end: End): number | undefined {
  return fewest((month) => isFilled(cluster, share, { month, end }), 0, monthsMost);
}

/** What lies beyond `share` on all disks together, in copies of all data. */
function copiesBeyond(demand: Demand, situation: Situation, share: number, outlook: Outlook): number {
  const work = onStatedDisks(demand).works.find(
    ({ component, resource }) => component === 'tikv' && resource === 'disk-space',
  );
  const [load] = loadsOf(work === undefined ? [] : [{ ...work, limit: share }], [], outlook);
  return load === undefined ? 0 : excessOf(situation, load) / (load.amount / load.work.copies);
}
