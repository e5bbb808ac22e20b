/** Reports the disks without a store that `size` finds too small. Other rules cover the disks of TiKV, TiFlash and PD. */

import { tr } from '../../base/messages/message';
import { naturalByteFamily, printBytes } from '../../base/units/print';
import type { Instance } from '../../input/cluster/cluster';
import { horizonOf } from '../../input/formats/plan/period';
import { storelessBudgetsOf } from '../../model/budgets/disk/space';
import { describeCluster } from '../../model/description/describe';
import type { Rule } from '../rule';

export const smallOtherDisk: Rule = {
  code: 'resources/small-disk',
  severity: 'warning',
  title: tr('Too small a disk for TiDB, TiCDC or monitoring'),
  varyingArgs: ['id'],
  check: function* (cluster, { plan }) {
    const isJudged = ({ role, resources }: Instance) =>
      (role === 'tidb' || role === 'ticdc' || role === 'monitoring') && resources.diskBytes !== undefined;
    if (plan === undefined || !cluster.instances.some(isJudged)) return;
    for (const { status, instances, totalBytes, leastBytes } of storelessBudgetsOf(
      describeCluster(cluster, plan),
      horizonOf(plan),
    )) {
      const node = instances.find(isJudged);
      if (status !== 'failed' || node === undefined || totalBytes === null) continue;
      const family = naturalByteFamily(totalBytes);
      yield {
        at: node.resources.diskBytes?.at ?? node.head,
        template: tr(
          'The disk of {id} has {total}, but its logs, temporary files and metrics need {size}. Give it a larger disk.',
        ),
        args: { id: node.id, total: printBytes(totalBytes, family), size: printBytes(leastBytes, family) },
      };
    }
  },
};
