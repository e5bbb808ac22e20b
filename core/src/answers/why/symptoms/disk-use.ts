import { message, tr } from '../../../base/messages/message';
import { gib, mib } from '../../../base/units/factors';
import { printBytes } from '../../../base/units/print';
import type { Store } from '../../../engines/placement/model/store';
import type { Symptom } from './cause';
import { otherFiles, placeholderFile, unexplainedBytes, unseenFiles } from './causes/disks';

/** Every disk uses 10 GiB more than twice the size of its Regions. */
export const highDiskUse: Symptom = {
  what: 'disk-use',
  has: 'more',
  isAboutSpace: true,
  isOfCluster: true,
  find: (evidence) => {
    const isHigh = (store: Store) =>
      evidence.statusOf(store)?.regionSizeMib !== undefined && unexplainedBytes(store) > 10 * gib;
    const shareOf = (store: Store) => unexplainedBytes(store) / store.capacityBytes;
    return evidence.up.every(isHigh)
      ? evidence.up.toSorted((a, b) => shareOf(b) - shareOf(a)).slice(0, 1)
      : [];
  },
  describe: (_, store) =>
    message(tr('The disks use up to {used} for {size} of Regions'), {
      used: printBytes(store.capacityBytes - store.availableBytes, 'binary'),
      size: printBytes(store.regionSizeMib * mib, 'binary'),
    }),
  causes: [placeholderFile, otherFiles, ...unseenFiles],
};
