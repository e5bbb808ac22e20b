import { message, tr } from '../../../base/messages/message';
import { gib, mib } from '../../../base/units/factors';
import { printBytes } from '../../../base/units/print';
import { symptomOf } from './cause';
import { otherFiles, placeholderFile, unexplainedBytes, unseenFiles } from './causes/disks';

/** Every disk uses 10 GiB more than twice the size of its Regions. */
export const highDiskUse = symptomOf({
  what: 'disk-use',
  has: 'more',
  isAboutSpace: true,
  isOfCluster: true,
  fields: ['capacityBytes', 'availableBytes', 'regionSizeMib'],
  find: ({ up }) =>
    up.every((store) => unexplainedBytes(store) > 10 * gib)
      ? up
          .toSorted((a, b) => unexplainedBytes(b) / b.capacityBytes - unexplainedBytes(a) / a.capacityBytes)
          .slice(0, 1)
      : [],
  describe: (_, store) =>
    message(tr('The disks use up to {used} for {size} of Regions'), {
      used: printBytes(store.capacityBytes - store.availableBytes, 'binary'),
      size: printBytes(store.regionSizeMib * mib, 'binary'),
    }),
  causes: [placeholderFile, otherFiles, ...unseenFiles],
});
