import { message, tr } from '../../../base/messages/message';
import { gib, mib } from '../../../base/units/factors';
import { printBytes, printShare } from '../../../base/units/print';
import { shownDiskOf } from '../../../model/budgets/disk/shown-disk';
import { takesNoReplicas } from '../../../model/disks/account/limits';
import { lowSpaceObstacles } from '../../diagnosis/advice/obstacle';
import { symptomOf } from './cause';
import { otherFiles, placeholderFile, unexplainedBytes, unseenFiles } from './causes/disks';
import type { EvidenceOf } from './evidence';
import { figures } from './fields';
import { fullerStores } from './fuller';

const spaceFields = ['capacityBytes', 'availableBytes', 'regionCount'] as const;

/** Returns the stores that are low on space, unless all of those are odd and so have a symptom of their own. */
function lowStores(evidence: EvidenceOf<(typeof spaceFields)[number]>) {
  const low = evidence.up.filter((store) => takesNoReplicas(evidence.described, store));
  if (low.length === 0 || low.length <= fullerStores(evidence).length) return [];
  // If only a lowered `low-space-ratio` makes them count as full, the answer names that setting instead.
  const obstacles = lowSpaceObstacles(
    evidence.described,
    low.map((store) => evidence.addressOf(store)),
  );
  return obstacles.some(({ reason }) => reason === 'low-space') ? low : [];
}

/** Disks that are like the others are low on space. */
export const fullDisks = symptomOf({
  what: 'disk-use',
  has: 'more',
  isAboutSpace: true,
  isOfCluster: true,
  fields: spaceFields,
  find: (evidence) => {
    const low = lowStores(evidence).toSorted((a, b) => figures.fill(b) - figures.fill(a));
    const shown = low.length > 0 ? shownDiskOf(evidence.described)?.account.address : undefined;
    const store = evidence.up.find((one) => evidence.addressOf(one) === shown) ?? low[0];
    return store ? [store] : [];
  },
  describe: (evidence, store, name) =>
    shownDiskOf(evidence.described)?.wordings.at(name === evidence.addressOf(store) ? 0 : -1) ??
    message(tr('The disks are up to {share} full'), { share: printShare(figures.fill(store), 'rough') }),
  causes: [otherFiles, ...unseenFiles],
});

/** Every disk has room, but uses 10 GiB more than twice the size of its Regions. */
export const highDiskUse = symptomOf({
  what: 'disk-use',
  has: 'more',
  isAboutSpace: true,
  isOfCluster: true,
  fields: [...spaceFields, 'regionSizeMib'],
  find: (evidence) =>
    evidence.up.every((store) => unexplainedBytes(store) > 10 * gib) && lowStores(evidence).length === 0
      ? evidence.up
          .toSorted((a, b) => unexplainedBytes(b) / b.capacityBytes - unexplainedBytes(a) / a.capacityBytes)
          .slice(0, 1)
      : [],
  describe: (_, store) =>
    message(tr('Stores use as much as {used} of disk for {size} of Regions'), {
      used: printBytes(store.capacityBytes - store.availableBytes, 'binary'),
      size: printBytes(store.regionSizeMib * mib, 'binary'),
    }),
  causes: [placeholderFile, otherFiles, ...unseenFiles],
});
