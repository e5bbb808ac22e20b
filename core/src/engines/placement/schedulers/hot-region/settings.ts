/** PD's default settings of the hot-region scheduler. Source: tikv/pd pkg/schedule/schedulers/hot_region_config.go. */
import type { Profile } from '../../profile';
import { type Dimension, type HotResource, reportSeconds } from './dimension';

/** The two dimensions to balance, the more important first. */
export type Priorities = readonly [Dimension, Dimension];

export const hotSettings = {
  /** The minimum load that a move must transfer in at least one of the two dimensions. */
  minRate: { byte: 100, key: 10, query: 10 },
  /** The number of reports for which a finished move still counts, until the stores' figures show it. */
  maxZombieRounds: 3,
  /** The most hot peers of one store that are considered. */
  maxPeerNumber: 1000,
  /** Loads that differ by less than this fraction of the highest load count as equal. */
  rankStepRatio: 0.05,
  countRankStepRatio: 0.01,
  /** Two stores are balanced if the ratio of the lower load to the higher is at least this. */
  greatDecRatio: 0.95,
  /** A source is above the expected load by this factor, and a target below it. */
  toleranceRatio: 1.05,
} as const;

/** The extra tolerance for TiFlash stores in both directions, because moving their data costs more. */
export const tiflashTolerance = 0.1;

/** Returns the dimensions by which this version of PD balances a resource. */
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
