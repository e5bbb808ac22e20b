import { rememberedPair } from '../../../base/collections/remembered';
import type { Config } from '../model/config';
import type { Store } from '../model/store';
import { regionScoreV1 } from './region-v1';
import { regionScoreV2 } from './region-v2';

/**
 * Returns a store's region score, PD's measure of how full it is, by the configured formula. `deltaMib` is the size
 * of the Regions that running operators will add.
 */
export function regionScore(store: Store, { schedule }: Config, deltaMib: number): number {
  const { regionScoreFormulaVersion, highSpaceRatio, lowSpaceRatio } = schedule;
  switch (regionScoreFormulaVersion) {
    case 'v1':
      return regionScoreV1(store, highSpaceRatio, lowSpaceRatio, deltaMib);
    case 'v2': {
      const { capacityBytes, usedBytes, regionSizeMib, regionWeight, averageAvailableBytes } = store;
      const space = {
        capacityBytes,
        usedBytes,
        regionSizeMib,
        regionWeight,
        availableBytes: averageAvailableBytes,
      };
      return regionScoreV2(space, lowSpaceRatio, deltaMib);
    }
  }
}

/** Returns the region score without running operators. It is cached, because the checkers need it repeatedly. */
export const regionScoreWithoutOperators = rememberedPair((config: Config, store: Store): number =>
  regionScore(store, config, 0),
);
