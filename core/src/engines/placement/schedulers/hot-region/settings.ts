/** PD's default settings of the hot-region scheduler. Source: tikv/pd pkg/schedule/schedulers/hot_region_config.go. */
import type { Profile } from '../../profile';
import { type Dimension, type HotResource, reportSeconds } from './dimension';

/** The first dimension leads; the second may improve with it. */
export type Priorities = readonly [Dimension, Dimension];

export const hotSettings = {
  /** A peer that moves has to have as much in one of the two dimensions. */
  minRate: { byte: 100, key: 10, query: 10 },
  /** Reports after its end for which a move still counts, until the stores' figures show it. */
  maxZombieRounds: 3,
  /** The hottest peers of a store, no more. */
  maxPeerNumber: 1000,
  /** Stores whose loads differ by less than this part of the highest are equals. */
  rankStepRatio: 0.05,
  countRankStepRatio: 0.01,
  /** Two stores are level from this ratio of the lower to the higher on. */
  greatDecRatio: 0.95,
  /** A source is above the expected load by this factor, and a target below it. */
  toleranceRatio: 1.05,
} as const;

/** Moving data to TiFlash costs more: it may differ by so much more on either side. */
export const tiflashTolerance = 0.1;

/** Returns the dimensions that PD of this version levels a resource by. */
export function prioritiesOf(resource: HotResource, { reportsQueries }: Profile): Priorities {
  if (resource === 'write-peer') return ['byte', 'key'];
  return [reportsQueries ? 'query' : 'key', 'byte'];
}

const storeReportSeconds = 10;

/** Returns how long a finished move counts. That depends on whether a store's figures come from its Regions' reports. */
export function zombieMs(resource: HotResource, first: Dimension, isTiflash: boolean): number {
  const isFromRegions = resource === 'write-leader' ? first !== 'query' : isTiflash;
  return hotSettings.maxZombieRounds * 1000 * (isFromRegions ? reportSeconds : storeReportSeconds);
}
