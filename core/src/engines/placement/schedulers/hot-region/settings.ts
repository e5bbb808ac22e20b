/**
 * PD's default settings of the hot-region scheduler, under PD's names. Source: tikv/pd
 * pkg/schedule/schedulers/hot_region_config.go.
 */
import type { PdProfile } from '../../profile';
import { type HotDimension, type HotResource, reportSeconds } from './dimension';

/** The two dimensions of the load to balance, such as bytes and keys, the more important first. */
export type Priorities = readonly [HotDimension, HotDimension];

export const hotSettings = {
  /** The minimum load that a move must transfer in at least one of the two dimensions. */
  minRate: { byte: 100, key: 10, query: 10 },
  /**
   * A finished move counts as pending for this many report intervals, because the stores' statistics lag behind. PD
   * calls such a move a zombie.
   */
  maxZombieRounds: 3,
  /** The maximum number of hot peers that are considered on one store. */
  maxPeerNumber: 1000,
  /** Loads that differ by less than this fraction of the highest load count as equal. */
  rankStepRatio: 0.05,
  // The same for the stores' numbers of hot peers.
  countRankStepRatio: 0.01,
  /** Two stores are balanced if the ratio of the lower load to the higher is at least this. */
  greatDecRatio: 0.95,
  /** A source must be above the mean load of the stores by this factor, and a target below it. */
  toleranceRatio: 1.05,
} as const;

/** The extra tolerance for TiFlash stores in both directions, because moving their data costs more. */
export const tiflashTolerance = 0.1;

/** Returns the dimensions by which this version of PD balances peers or leaders. */
export function prioritiesOf(resource: HotResource, { reportsQueries }: PdProfile): Priorities {
  if (resource === 'write-peer') return ['byte', 'key'];
  return [reportsQueries ? 'query' : 'key', 'byte'];
}

/** Seconds between two heartbeats of a store. */
const storeReportSeconds = 10;

/**
 * Returns how long a finished move still counts as pending. That is longer if the store's load is summed from its
 * Regions' reports, which are rarer than the store's own.
 */
export function zombieMs(resource: HotResource, firstDimension: HotDimension, isTiflash: boolean): number {
  const isFromRegions = resource === 'write-leader' ? firstDimension !== 'query' : isTiflash;
  return hotSettings.maxZombieRounds * 1000 * (isFromRegions ? reportSeconds : storeReportSeconds);
}
