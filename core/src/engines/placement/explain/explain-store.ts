/** Explains whether a store can give and take leaders and Regions, and what prevents it. */
import { specialUseFilter, storageThresholdFilter } from '../filter/simple';
import { allRefusals, type StoreFilter, type StoreRefusal } from '../filter/store-filter';
import { storeStateFilter } from '../filter/store-state';
import type { ClusterView } from '../model/cluster-view';
import type { Store } from '../model/store';
import { leaderScore } from '../score/leader';
import { regionScore } from '../score/region';

/**
 * A store's scores, and PD's reasons to reject the store for each kind of move. An empty list means that the move is
 * allowed.
 */
export interface StoreExplanation {
  readonly leaderScore: number;
  readonly regionScore: number;
  readonly givesLeaders: readonly StoreRefusal[];
  readonly takesLeaders: readonly StoreRefusal[];
  readonly givesRegions: readonly StoreRefusal[];
  readonly takesRegions: readonly StoreRefusal[];
}

const leaderFilters: readonly StoreFilter[] = [
  storeStateFilter({ transferLeader: true }),
  specialUseFilter(),
];
const regionFilters: readonly StoreFilter[] = [
  storeStateFilter({ moveRegion: true }),
  specialUseFilter(),
  storageThresholdFilter,
];

export function explainStore(view: ClusterView, store: Store): StoreExplanation {
  const { schedule } = view.config;
  const refusalsOf = (filters: readonly StoreFilter[], direction: 'source' | 'target') =>
    allRefusals(view, filters, direction, store);
  const scoreDelta = 0;
  return {
    leaderScore: leaderScore(store, schedule.leaderSchedulePolicy, scoreDelta),
    regionScore: regionScore(store, view.config, scoreDelta),
    givesLeaders: refusalsOf(leaderFilters, 'source'),
    takesLeaders: refusalsOf(leaderFilters, 'target'),
    givesRegions: refusalsOf(regionFilters, 'source'),
    takesRegions: refusalsOf(regionFilters, 'target'),
  };
}
