import { message, tr, trAs } from '../../../base/messages/message';
import { printShare } from '../../../base/units/print';
import { causeOf, symptomOf } from './cause';
import { otherFiles, smallCapacity, smallDisk, worseCompression } from './causes/disks';
import { fullerFactor, isFilling, ruleExcludes, stillFilling, unevenZones } from './causes/regions';
import { balancerOff, halted, hiddenPause, limitZero, storeWeight } from './causes/scheduling';
import type { EvidenceOf } from './evidence';
import { figures } from './fields';

/** After a large scale-out, the new stores are the usual ones, and the old ones seem too full. */
const othersFilling = causeOf({
  ...stillFilling,
  fields: ['regionCount', 'regionSizeMib', 'uptimeMs'],
  prove: (evidence, { store }) => {
    const emptier = evidence.up.filter(({ regionSizeMib }) => regionSizeMib < 0.8 * store.regionSizeMib);
    if (!emptier.every((one) => evidence.has(one, 'uptimeMs'))) return 'unseen';
    const areFilling = emptier.every((one) => isFilling(evidence, one));
    return (
      2 * emptier.length >= evidence.up.length &&
      areFilling && { text: message(tr('{count} new stores are still filling.'), { count: emptier.length }) }
    );
  },
});

/** Returns the stores whose disk is fuller than the usual one by ten points and by a quarter. */
export function fullerStores(evidence: EvidenceOf<'capacityBytes' | 'availableBytes'>) {
  const usual = evidence.median(figures.fill, 'lower');
  return evidence.up.filter((store) => figures.fill(store) > Math.max(usual + 0.1, fullerFactor * usual));
}

export const fuller = symptomOf({
  what: 'fuller',
  has: 'more',
  isAboutSpace: true,
  fields: ['capacityBytes', 'availableBytes'],
  find: fullerStores,
  describe: (evidence, store, name) =>
    message(
      {
        ...tr('Store {name} is {share} full, and the others about {usual}'),
        short: tr('Store {name} is {share} full'),
      },
      {
        name,
        share: printShare(figures.fill(store), 'rough'),
        usual: printShare(evidence.median(figures.fill, 'lower'), 'rough'),
      },
    ),
  several: {
    words: {
      ...tr('{stores} stores are {share} full, and the others about {usual}'),
      short: tr('{stores} stores are {share} full'),
    },
    figure: figures.fill,
  },
  unnamed: {
    ...trAs('hint', 'is {share} full, and the others about {usual}'),
    short: trAs('hint', 'is {share} full'),
  },
  causes: [
    otherFiles,
    worseCompression,
    ruleExcludes,
    storeWeight('region'),
    unevenZones,
    smallDisk,
    smallCapacity,
    othersFilling,
    balancerOff('region'),
    limitZero('region'),
    halted,
    hiddenPause('balance-region'),
  ],
});
