/** Defines the filters that stop schedulers from moving a Region. Source: tikv/pd pkg/schedule/filter/region_filters.go. */

import { fitRegion } from '../fit/fit-region';
import { isRegionSatisfied } from '../fit/region-fit';
import type { ClusterView } from '../model/cluster-view';
import { isLearner, type Region } from '../model/region';
import { initialRegionCount } from '../store/state';
import type { FilterResult } from './store-filter';

export interface RegionFilter {
  readonly name: string;
  /** Returns the code of the refusal, or undefined if the Region may be moved. */
  readonly select: (view: ClusterView, region: Region) => FilterResult;
}

/** PD treats a Region of this size or less as empty. */
export const emptyRegionSizeMib = 1;

export const regionPendingFilter: RegionFilter = {
  name: 'region-pending',
  select: (_, region) => (region.pendingPeers.length > 0 ? 'region-pending' : undefined),
};

export const regionDownFilter: RegionFilter = {
  name: 'region-down',
  select: (_, region) => (region.downPeers.length > 0 ? 'region-down' : undefined),
};

export const regionReplicatedFilter: RegionFilter = {
  name: 'region-replicated',
  select: (view, region) => (isReplicated(view, region) ? undefined : 'region-not-replicated'),
};

/**
 * Returns true if the Region has exactly the peers that its placement rules require. If rules are off, it must have
 * `max-replicas` voters and no learner.
 */
export function isReplicated(view: ClusterView, region: Region): boolean {
  const { enablePlacementRules, maxReplicas } = view.config.replication;
  if (enablePlacementRules) return isRegionSatisfied(fitRegion(view, region));
  return !region.peers.some(isLearner) && region.peers.length === maxReplicas;
}

/** Returns a filter that refuses empty Regions, unless the cluster is new and has few Regions. */
export function regionEmptyFilter(clusterRegionCount: number): RegionFilter {
  return {
    name: 'region-empty',
    select: (_, region) =>
      region.approximateSizeMib > emptyRegionSizeMib || clusterRegionCount < initialRegionCount
        ? undefined
        : 'region-empty',
  };
}

/** Returns a filter that refuses a Region whose peer on the store is a witness, and so holds no data. */
export function regionWitnessFilter(storeId: number): RegionFilter {
  return {
    name: 'region-witness',
    select: (_, { peers }) =>
      peers.some((peer) => peer.storeId === storeId && peer.isWitness) ? 'region-witness' : undefined,
  };
}

/**
 * Refuses a Region if its leader cannot send a snapshot now, because the leader's store is busy or at its snapshot
 * limit.
 */
export const snapshotSenderFilter: RegionFilter = {
  name: 'snapshot-sender',
  select: (view, { leader }) => {
    const store = leader === null ? undefined : view.store(leader.storeId);
    return store?.limit.sendSnapshot === true && !store.isBusy ? undefined : 'snapshot-sender';
  },
};

/** Returns the code of the first filter that refuses the Region, or undefined. */
export function regionRefusal(
  view: ClusterView,
  region: Region,
  filters: readonly RegionFilter[],
): FilterResult {
  for (const { select } of filters) {
    const code = select(view, region);
    if (code !== undefined) return code;
  }
  return undefined;
}
