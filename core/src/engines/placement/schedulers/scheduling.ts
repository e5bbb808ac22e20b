/** What every scheduler looks at, and how it finds a Region among those of equal right. */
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
 * Finds a Region for which there is an operator. `regions` are positions in the index. `attempt` gives the operators of
 * equal right for one of them, none where it does not do; so does the search.
 */
export type Search = (
  regions: readonly number[],
  choose: Choose,
  attempt: (region: number) => readonly Operator[],
) => Operator | undefined;

/** Looks at all: chance decides only among those that would do. */
export const searchAll: Search = (regions, choose, attempt) => choose(regions.flatMap(attempt));

/** How often PD draws another Region before it turns to the next store. */
export const maxTries = 10;

/** Draws as PD does, at most ten times and with repetition, so that it may miss the one that would do. */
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
  /** Of the operators that run. */
  readonly influence: Influence;
  readonly averageRegionSizeMib: number;
  readonly ranges: readonly KeyRange[];
  /** Sources where balance-region found nothing. It adds to them and skips them, much as PD lowers their `retryQuota`. */
  readonly fruitless?: Set<number>;
}

export const allKeys: readonly KeyRange[] = [{ startKey: '', endKey: '' }];

/** The Regions of a class on a store that pass every filter. */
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

/** Searches the Regions of a class on a store. Only those that are drawn go through `attempt`. */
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

/** The stores of the voters that do not lead. */
export function followerStores(view: ClusterView, region: Region): readonly Store[] {
  const followers = region.peers.filter((peer) => !isLearner(peer) && peer.id !== region.leader?.id);
  return storesOfPeers(view, followers);
}

/** In groups of equal score, since PD leaves to chance in which order equals come. */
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

/** Groups the neighbours with equal scores. */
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
