/** Reports a measured use that no disk of the stated size can have. */

import { tr } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import { clusterSizingOf } from '../resources/sized';
import type { Rule } from '../rule';

export const usedAboveDisk: Rule = {
  code: 'plan/used-above-disk',
  severity: 'error',
  title: tr('A store uses more space than its disk has'),
  check: function* (cluster, context) {
    const used = context.plan?.observed.storeUsed;
    const subject = used?.value.dimension === 'bytes' && clusterSizingOf(cluster, context)?.subject;
    if (!subject || used.at === undefined || subject.measured.usedBytes?.isCounted) return;
    const { tikv, diskBytes } = subject.measuredOn;
    // A measurement on another number of stores may well come from larger disks.
    if (diskBytes === undefined || tikv.count !== subject.shapes.tikv.count) return;
    if (used.value.low * tikv.count <= diskBytes) return;
    yield {
      at: used.at,
      template: tr(
        'A store cannot use {used} of a disk of {size}. observed.storeUsed is the mean of one store: write the total of all stores as workload.sizeOnDisk, or correct the size of the disks.',
      ),
      args: { used: printBytes(used.value.mid), size: printBytes(diskBytes / tikv.count) },
    };
  },
};
