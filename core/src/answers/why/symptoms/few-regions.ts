import { message, tr } from '../../../base/messages/message';
import { printNumber } from '../../../base/units/print';
import type { Symptom } from './cause';
import { leastGap } from './cause';
import { otherFiles, ownLowSpace, smallCapacity, smallDisk } from './causes/disks';
import {
  emptyRegions,
  missingLabel,
  ruleExcludes,
  stillFilling,
  tinyStoreLimit,
  unevenZones,
} from './causes/regions';
import {
  balancerOff,
  halted,
  hiddenPause,
  limitZero,
  snapshotsStuck,
  storeWeight,
} from './causes/scheduling';

/** The Regions of a store have under half the usual size. PD balances by size, so a low count alone is not odd. */
export const fewRegions: Symptom = {
  what: 'few-regions',
  has: 'less',
  find: (evidence) =>
    evidence.up.filter(
      ({ regionSizeMib, regionCount }) =>
        regionSizeMib < evidence.median('size') / 2 && regionCount < evidence.median('regions') - leastGap,
    ),
  describe: (evidence, store, name) =>
    message(tr('{name} has {count} Regions, and the others about {usual}'), {
      name,
      count: printNumber(store.regionCount),
      usual: printNumber(evidence.median('regions')),
    }),
  causes: [
    smallCapacity,
    ownLowSpace,
    ruleExcludes,
    missingLabel,
    storeWeight('region'),
    balancerOff('region'),
    limitZero('region'),
    tinyStoreLimit,
    unevenZones,
    smallDisk,
    otherFiles,
    stillFilling,
    emptyRegions,
    snapshotsStuck,
    halted,
    hiddenPause('balance-region'),
  ],
};
