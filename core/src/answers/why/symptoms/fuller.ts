import { message, tr } from '../../../base/messages/message';
import { printShare } from '../../../base/units/print';
import type { Cause, Symptom } from './cause';
import { otherFiles, smallCapacity, smallDisk, worseCompression } from './causes/disks';
import { ruleExcludes, stillFilling, unevenZones } from './causes/regions';
import { balancerOff, halted, hiddenPause, limitZero, storeWeight } from './causes/scheduling';

/** After a large scale-out, the new stores are the usual ones, and the old ones seem too full. */
const othersFilling: Cause = {
  ...stillFilling,
  prove: (evidence, { store }) => {
    const emptier = evidence.up.filter(({ regionSizeMib }) => regionSizeMib < 0.8 * store.regionSizeMib);
    const areFilling = emptier.every(
      (one) => typeof stillFilling.prove(evidence, { store: one, has: 'less' }) === 'object',
    );
    return (
      2 * emptier.length >= evidence.up.length &&
      areFilling && { text: message(tr('{count} new stores are still filling.'), { count: emptier.length }) }
    );
  },
};

/** A disk is fuller than the usual one by ten points and by a quarter. */
export const fuller: Symptom = {
  what: 'fuller',
  has: 'more',
  isAboutSpace: true,
  find: (evidence) => {
    const usual = evidence.median('fill', 'lower');
    return evidence.up.filter(
      (store) => evidence.figure('fill', store) > Math.max(usual + 0.1, 1.25 * usual),
    );
  },
  describe: (evidence, store, name) =>
    message(tr('{name} is {share} full, and the others about {usual}'), {
      name,
      share: printShare(evidence.figure('fill', store), 'rough'),
      usual: printShare(evidence.median('fill', 'lower'), 'rough'),
    }),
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
};
