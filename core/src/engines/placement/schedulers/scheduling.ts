/** Defines the context of all schedulers, and how they pick one of several equally eligible Regions. */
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
 * Returns an operator for one of `regions`, which are positions in the index, or undefined. `attempt` returns the
 * equally valid operators for a Region, or an empty list if the Region is not suitable.
 */
export type Search = (
  regions: readonly number[],
  choose: Choose,
  attempt: (region: number) => readonly Operator[],
) => Operator | undefined;

/** Tries every Region, and chooses among all resulting operators. */
export const searchAll: Search = (regions, choose, attempt) => choose(regions.flatMap(attempt));

/** How often PD draws another Region before it turns to the next store. */
export const maxTries = 10;

/** Draws at most ten Regions with repetition, as PD does, so it may miss a suitable Region. */
export const searchSome: Search = (regions, choose, attempt) => {
  for (let tries = 0; tries < maxTries && regions.length > 0; tries++) {
    const region = choose(regions);
    const operators = region === undefined ? [] : attempt(region);
    if (operators.length > 0) return choose(operators);
  }
  return undefined;
};

export interface Scheduling {
  readonly view: ClusterView;
  readonly regions: RegionIndex;
  readonly choose: Choose;
  readonly search: Search;
  /** The influence of the running operators. */
  readonly influence: Influence;
  readonly averageRegionSizeMib: number;
  readonly ranges: readonly KeyRange[];
  /** The sources on which balance-region found no move. It skips them later, much as PD lowers their `retryQuota`. */
  readonly fruitless?: Set<number>;
}

export const allKeys: readonly KeyRange[] = [{ startKey: '', endKey: '' }];

/** Returns the Regions of a class on a store that pass every filter. */
export function regionsOn(
  { view, regions, ranges }: Pick<Scheduling, 'view' | 'regions' | 'ranges'>,
  storeId: number,
  peerClass: PeerClass,
  filters: readonly RegionFilter[],
): readonly Region[] {
  return regions
    .on(storeId, peerClass, ranges)
    .filter((region) => regionRefusal(view, region, filters) === undefined);
}

/** Searches the Regions of a class on a store. Calls `attempt` only for the Regions that the search draws. */
export function searchOn(
  { regions, ranges, search, choose }: Scheduling,
  storeId: number,
  peerClass: PeerClass,
  attempt: (region: Region) => readonly Operator[],
): Operator | undefined {
  return search(regions.placesOn(storeId, peerClass, ranges), choose, (place) => {
    const region = regions.regions[place];
    return region === undefined ? [] : attempt(region);
  });
}

/** Returns the stores of the voters other than the leader. */
export function followerStores(view: ClusterView, region: Region): readonly Store[] {
  const followers = region.peers.filter((peer) => !isLearner(peer) && peer.id !== region.leader?.id);
  return storesOfPeers(view, followers);
}

/** Returns the items sorted into groups of equal score, because PD's order within such a group is random. */
export function tiers<T>(
  items: readonly T[],
  score: (item: T) => number,
  order: 'ascending' | 'descending',
): T[][] {
  const sign = order === 'ascending' ? 1 : -1;
  const scored = mapped(items, (item) => ({ item, score: score(item) }));
  scored.sort((a, b) => sign * (a.score - b.score));
  return equalsOf(scored);
}

export interface Scored<T> {
  readonly item: T;
  score: number;
}

/** Groups adjacent items with equal scores. */
export function equalsOf<T>(scored: readonly Scored<T>[]): T[][] {
  const groups: T[][] = [];
  let last = Number.NaN;
  for (const { item, score } of scored) {
    if (score === last) groups[groups.length - 1]?.push(item);
    else groups.push([item]);
    last = score;
  }
  return groups;
}
