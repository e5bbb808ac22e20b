/** Defines the context that all of PD's schedulers share, and how they pick one of several equally eligible Regions. */
import { mapped } from '../../../base/collections/mapped';
import type { Choose } from '../choice';
import { type RegionFilter, regionRefusal } from '../filter/region-filter';
import { type ClusterView, storesOfPeers } from '../model/cluster-view';
import type { Operator } from '../model/operator';
import { isLearner, type Region } from '../model/region';
import type { Store } from '../model/store';
import type { Influence } from '../operator/influence';
import type { KeyRange } from '../ranges';
import type { PeerClass, RegionIndex } from './region-index';

/**
 * Returns an operator for one of the Regions, or undefined. A Region is given as its position in the `RegionIndex`.
 * `attempt` returns the equally valid operators for a Region, or an empty list if the Region is not suitable.
 */
export type RegionSearch = (
  regions: readonly number[],
  choose: Choose,
  attempt: (region: number, shortlist: Shortlist) => readonly Operator[],
) => Operator | undefined;

/** Returns the allowed ones of several equally good targets for which a search wants operators, which are costly to build. */
export type Shortlist = (
  targets: readonly Store[],
  isAllowed: (target: Store) => boolean,
) => readonly Store[];

const allTargets: Shortlist = (targets, isAllowed) => targets.filter(isAllowed);

/** Among more than `above` targets, up to `tries` random ones are tested before all of them are. */
const targetDraws = { above: 64, tries: 16 };

/** Returns the shortlist of a search that needs only one operator. Each allowed target is equally likely. */
export function oneTarget(choose: Choose): Shortlist {
  return (targets, isAllowed) => {
    for (let tries = 0; targets.length > targetDraws.above && tries < targetDraws.tries; tries++) {
      const drawn = choose(targets);
      if (drawn !== undefined && isAllowed(drawn)) return [drawn];
    }
    const target = choose(targets.filter(isAllowed));
    return target === undefined ? [] : [target];
  };
}

/** Tries every Region, and chooses among all resulting operators. */
export const searchAll: RegionSearch = (regions, choose, attempt) =>
  choose(regions.flatMap((region) => attempt(region, allTargets)));

/** How many random Regions PD tries on one store before it turns to the next store. */
export const maxRegionDraws = 10;

/** Draws at most `maxRegionDraws` random Regions, with repetition, as PD does. It may therefore miss a suitable Region. */
export const searchSome: RegionSearch = (regions, choose, attempt) => {
  for (let tries = 0; tries < maxRegionDraws && regions.length > 0; tries++) {
    const region = choose(regions);
    const operators = region === undefined ? [] : attempt(region, oneTarget(choose));
    if (operators.length > 0) return choose(operators);
  }
  return undefined;
};

export interface SchedulerRound {
  readonly view: ClusterView;
  readonly regions: RegionIndex;
  /** Picks one of several equally good options. */
  readonly choose: Choose;
  readonly search: RegionSearch;
  /** The changes that running operators will still make on each store. */
  readonly influence: Influence;
  readonly averageRegionSizeMib: number;
  /** The key ranges to which the scheduler is restricted. */
  readonly ranges: readonly KeyRange[];
  /**
   * The ids of the source stores on which the balance-region scheduler found no move. It skips them later, much as PD
   * lowers their `retryQuota`.
   */
  readonly exhaustedSourceIds?: Set<number>;
}

export const allKeys: readonly KeyRange[] = [{ startKey: '', endKey: '' }];

/**
 * Returns the Regions whose peer on the store is of `peerClass`, such as leader or pending, and that pass every filter.
 */
export function regionsOn(
  { view, regions, ranges }: Pick<SchedulerRound, 'view' | 'regions' | 'ranges'>,
  storeId: number,
  peerClass: PeerClass,
  filters: readonly RegionFilter[],
): readonly Region[] {
  return regions
    .on(storeId, peerClass, ranges)
    .filter((region) => regionRefusal(view, region, filters) === undefined);
}

/**
 * Searches the Regions that have a peer of this class on the store. Calls `attempt` only for the Regions that the
 * search draws.
 */
export function searchRegionsOn(
  { regions, ranges, search, choose }: SchedulerRound,
  storeId: number,
  peerClass: PeerClass,
  attempt: (region: Region, shortlist: Shortlist) => readonly Operator[],
): Operator | undefined {
  return search(regions.positionsOn(storeId, peerClass, ranges), choose, (position, shortlist) => {
    const region = regions.regions[position];
    return region === undefined ? [] : attempt(region, shortlist);
  });
}

/** Returns the stores of the voters other than the leader. */
export function followerStores(view: ClusterView, region: Region): readonly Store[] {
  const followers = region.peers.filter((peer) => !isLearner(peer) && peer.id !== region.leader?.id);
  return storesOfPeers(view, followers);
}

/**
 * Sorts the items into groups of equal score. It returns groups instead of a flat list, because PD's order among equal
 * scores is random.
 */
export function groupsByScore<T>(
  items: readonly T[],
  score: (item: T) => number,
  order: 'ascending' | 'descending',
): T[][] {
  const sign = order === 'ascending' ? 1 : -1;
  const scored = mapped(items, (item) => ({ item, score: score(item) }));
  scored.sort((a, b) => sign * (a.score - b.score));
  return groupEqualScores(scored);
}

export interface Scored<T> {
  readonly item: T;
  score: number;
}

/** Groups adjacent items with equal scores. */
export function groupEqualScores<T>(scored: readonly Scored<T>[]): T[][] {
  const groups: T[][] = [];
  let previousScore = Number.NaN;
  for (const { item, score } of scored) {
    if (score === previousScore) groups[groups.length - 1]?.push(item);
    else groups.push([item]);
    previousScore = score;
  }
  return groups;
}
