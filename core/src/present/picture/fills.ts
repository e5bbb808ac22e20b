/** Reads how full the disks of a picture are from their budgets, which `size` prints too. */

import { remembered } from '../../base/collections/remembered';
import type { Instance } from '../../input/cluster/cluster';
import { spaceBudgetsOf } from '../../model/budgets/disk/space';
import type { Description } from '../../model/description/describe';
import { isMainPartKnown, usedBytesOf } from '../summaries/size/budgets';

/** Returns the used share of each store's disk today, by the store's id. It has no entry if the size or the data is unknown. */
export const fillsOf = remembered(
  (described: Description): ReadonlyMap<string, number> =>
    new Map(
      spaceBudgetsOf(described, 0).flatMap((budget) =>
        budget.resource === 'disk' && budget.totalBytes && isMainPartKnown({ ...budget, count: 1 })
          ? budget.instances
              .filter(keepsData)
              .map(({ id }) => [id, usedBytesOf(budget) / (budget.totalBytes ?? 1)] as const)
          : [],
      ),
    ),
);

/** TiFlash's Write and Compute Nodes have their data in S3. */
function keepsData({ role, tiflashMode }: Pick<Instance, 'role' | 'tiflashMode'>): boolean {
  return role === 'tikv' || (role === 'tiflash' && tiflashMode !== 'write' && tiflashMode !== 'compute');
}
