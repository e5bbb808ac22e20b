import { message, tr, trAs } from '../../../base/messages/message';
import { printNumber } from '../../../base/units/print';
import { leastGap, symptomOf } from './cause';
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
import type { EvidenceOf } from './evidence';
import { figures, type StoreWith } from './fields';

/**
 * Returns true if the Regions of a store have under half the usual size. PD balances by size, so the count decides
 * only in a list without sizes.
 */
export function holdsLittle(evidence: EvidenceOf<never>, store: StoreWith<never>): boolean {
  const size = evidence.given('regionSizeMib')?.median(figures.size);
  const count = evidence.given('regionCount')?.median(figures.regions);
  const isSmall =
    size !== undefined && evidence.has(store, 'regionSizeMib') ? store.regionSizeMib < size / 2 : undefined;
  if (count === undefined || !evidence.has(store, 'regionCount')) return isSmall === true;
  return (isSmall ?? store.regionCount < count / 2) && store.regionCount < count - leastGap;
}

export const fewRegions = symptomOf({
  what: 'few-regions',
  has: 'less',
  fields: ['regionCount'],
  find: (evidence) => evidence.up.filter((store) => holdsLittle(evidence, store)),
  describe: (evidence, store, name) =>
    message(
      {
        ...tr('Store {name} has {count} Regions, and the others about {usual}'),
        short: tr('Store {name} has {count} Regions'),
      },
      {
        name,
        count: printNumber(store.regionCount),
        usual: printNumber(evidence.median(figures.regions)),
      },
    ),
  several: {
    words: {
      ...tr('{stores} stores have {count} Regions each, and the others about {usual}'),
      short: tr('{stores} stores have {count} Regions each'),
    },
    figure: figures.regions,
  },
  unnamed: {
    ...trAs('hint', 'has {count} Regions, and the others about {usual}'),
    short: trAs('hint', 'has {count} Regions'),
  },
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
});
