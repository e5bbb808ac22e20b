/** Checks that a target fits the rules as well as the source does. Source: filters.go, ruleFitFilter and related filters. */
import { fitRegion } from '../fit/fit-region';
import { canReplace, type RegionFit, replaceableBy, replacedScore, ruleFitOfStore } from '../fit/region-fit';
import { type ClusterView, regionStores } from '../model/cluster-view';
import { peerOnStore, type Region } from '../model/region';
import type { Store } from '../model/store';
import type { Figures } from '../trace';
import { locationFilter } from './location';
import { anySource, type StoreFilter } from './store-filter';

/** Returns the filter for moving a peer from the store `source`. */
export function ruleFitFilter(fit: RegionFit, source: number): StoreFilter {
  const canTake = replaceableBy(fit, source);
  return {
    name: 'rule-fit',
    source: anySource,
    target: (_, store) => (canTake(store) ? undefined : 'rule-fit'),
    figures: (_, store) => replacementFigures(fit, source, store),
  };
}

/** Returns the filter for moving the leader. The target needs a peer that is not a witness, or none if `allowMoveLeader`. */
export function ruleLeaderFitFilter(
  region: Region,
  fit: RegionFit,
  source: number,
  allowMoveLeader: boolean,
): StoreFilter {
  return {
    name: 'rule-leader-fit',
    source: anySource,
    target: (_, store) => {
      const peer = peerOnStore(region, store.id);
      if (peer === undefined ? !allowMoveLeader : peer.isWitness) return 'no-leader-peer';
      return canReplace(fit, source, store) ? undefined : 'rule-fit';
    },
    figures: (_, store) => replacementFigures(fit, source, store),
  };
}

/** Returns the filter that protects placement: by rules if they are on, otherwise by the configured location labels. */
export function placementSafeguard(
  view: ClusterView,
  region: Region,
  source: Store,
  fit?: RegionFit,
): StoreFilter {
  const { enablePlacementRules, locationLabels } = view.config.replication;
  return enablePlacementRules
    ? ruleFitFilter(fit ?? fitRegion(view, region), source.id)
    : locationFilter('safeguard', locationLabels, regionStores(view, region), source);
}

/** Returns the filters that protect the placement of the leader. The list is empty if rules are off. */
export function leaderSafeguard(
  view: ClusterView,
  region: Region,
  source: Store,
  allowMoveLeader: boolean,
): readonly StoreFilter[] {
  if (!view.config.replication.enablePlacementRules) return [];
  return [ruleLeaderFitFilter(region, fitRegion(view, region), source.id, allowMoveLeader)];
}

function replacementFigures(fit: RegionFit, source: number, store: Store): Figures {
  const own = ruleFitOfStore(fit, source);
  if (own === undefined) return { rule: null };
  return {
    rule: `${own.rule.groupId}/${own.rule.id}`,
    isolationScore: own.isolationScore,
    replacedScore: replacedScore(own, source, store),
  };
}
