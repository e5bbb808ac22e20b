/** Explains whether a store can give and take leaders and Regions, and what prevents it. */
import { specialUseFilter, storageThresholdFilter } from '../filter/simple';
import { refusals, type StoreFilter, type StoreRefusal } from '../filter/store-filter';
import { storeStateFilter } from '../filter/store-state';
import type { ClusterView } from '../model/cluster-view';
import type { Store } from '../model/store';
import { leaderScore } from '../score/leader';
import { regionScore } from '../score/region';

/** A store's scores, and the refusals for each kind of move. A list is empty if the move is allowed. */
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
  const asked = (filters: readonly StoreFilter[], direction: 'source' | 'target') =>
    refusals(view, filters, direction, store);
  return {
    leaderScore: leaderScore(store, schedule.leaderSchedulePolicy, 0),
    regionScore: regionScore(store, view.config, 0),
    givesLeaders: asked(leaderFilters, 'source'),
    takesLeaders: asked(leaderFilters, 'target'),
    givesRegions: asked(regionFilters, 'source'),
    takesRegions: asked(regionFilters, 'target'),
  };
}
