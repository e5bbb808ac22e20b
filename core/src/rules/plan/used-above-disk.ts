/** Reports a measured use that no disk of the stated size can have. */

import { tr } from '../../base/messages/message';
import { printBytes } from '../../base/units/print';
import { isBeyond } from '../../model/capacity/usage';
import { clusterSizingOf } from '../resources/sized';
import type { Rule } from '../rule';

const messages = {
  used: tr(
    'A store cannot use {used} of a disk of {size}. observed.storeUsed is the mean of one store: write the total of all stores as workload.sizeOnDisk, or correct the size of the disks.',
  ),
  withOthers: tr(
    'A store and its other files cannot use {used} of a disk of {size}. observed.otherFiles is the mean of one disk, without the store’s own data.',
  ),
};

export const usedAboveDisk: Rule = {
  code: 'plan/used-above-disk',
  severity: 'error',
  title: tr('A store uses more space than its disk has'),
  check: function* (cluster, context) {
    const { storeUsed, otherFiles } = context.plan?.observed ?? {};
    const subject = (storeUsed ?? otherFiles) && clusterSizingOf(cluster, context)?.subject;
    // The data of a proposal may well outgrow the disks. That is a shortage, and no mistake in the file.
    if (!subject || subject.measured.usedBytes?.isCounted || cluster.proposed?.dataChange) return;
    const { tikv, diskBytes } = subject.measuredOn;
    // A measurement on another number of stores may well come from larger disks.
    if (diskBytes === undefined || tikv.count !== subject.shapes.tikv.count) return;
    const size = diskBytes / tikv.count;
    const used = (storeUsed?.value.low ?? 0) * (storeUsed?.value.dimension === 'share' ? size : 1);
    const total = used + (otherFiles?.value.low ?? 0);
    const isAlone = isBeyond(used / size, 1);
    const at = (isAlone ? storeUsed : otherFiles)?.at;
    if (at === undefined || !isBeyond(total / size, 1)) return;
    yield {
      at,
      template: isAlone ? messages.used : messages.withOthers,
      args: { used: printBytes(isAlone ? used : total), size: printBytes(size) },
    };
  },
};
