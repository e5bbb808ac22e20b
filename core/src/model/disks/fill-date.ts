/** Tests whether TiKV's disks are fuller than a given fraction at a later time. A disk of unknown size and fill never counts as full. */

import { placedFleetOf } from '../capacity/assumed-domains';
import { situationAllUp } from '../capacity/judge';
import { loadsOf, usagesBeyond } from '../capacity/usage';
import type { Description } from '../description/describe';
import type { Outlook } from '../sizing/work';
import { judgedDiskWorkOf } from './account/stated-disks';

/** Returns true if any TiKV disk is fuller than the fraction `maxFill`, with all nodes up. */
export function isAnyDiskFullerThan(described: Description, maxFill: number, outlook: Outlook): boolean {
  const work = judgedDiskWorkOf(described.demand, 'tikv');
  if (work === undefined) return false;
  const loads = loadsOf([{ ...work, limit: maxFill }], [], outlook);
  return usagesBeyond(situationAllUp(placedFleetOf(described)), loads).length > 0;
}
