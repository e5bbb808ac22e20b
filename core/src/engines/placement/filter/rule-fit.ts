/**
 * Checks that the target store of a move fits the placement rules no worse than the source store. Source: filters.go,
 * ruleFitFilter and related filters.
 */
import { fitRegion } from '../fit/fit-region';
import { canReplace, type RegionFit, replaceableBy, replacedScore, ruleFitOfStore } from '../fit/region-fit';
import { type ClusterView, regionStores } from '../model/cluster-view';
import { peerOnStore, type Region } from '../model/region';
import type { Store } from '../model/store';
import type { Figures } from '../trace';
import { locationFilter } from './location';
import { anySource, type StoreFilter } from './store-filter';

/** Returns the filter for moving a peer from the store `sourceId`. */
export function ruleFitFilter(fit: RegionFit, sourceId: number): StoreFilter {
  const canTake = replaceableBy(fit, sourceId);
  return {
    name: 'rule-fit',
    source: anySource,
    target: (_, store) => (canTake(store) ? undefined : 'rule-fit'),
    figures: (_, store) => replacementFigures(fit, sourceId, store),
  };
}

/**
 * Returns the filter for moving the leader. The target must have a peer that is not a witness. If `allowMoveLeader`
 * is true, a target without a peer is accepted too, because the leader's peer can move there.
 */
export function ruleLeaderFitFilter(
  region: Region,
  fit: RegionFit,
  sourceId: number,
  allowMoveLeader: boolean,
): StoreFilter {
  return {
    name: 'rule-leader-fit',
    source: anySource,
    target: (_, store) => {
      const peer = peerOnStore(region, store.id);
      if (peer === undefined ? !allowMoveLeader : peer.isWitness) return 'no-leader-peer';
      return canReplace(fit, sourceId, store) ? undefined : 'rule-fit';
    },
    figures: (_, store) => replacementFigures(fit, sourceId, store),
  };
}

/**
 * Returns the filter that keeps a move from worsening a Region's placement. It uses the placement rules if they are
 * enabled, and otherwise the location labels.
 */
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

/**
 * Returns the details that explain why a target is rejected: the rule of the moving peer, and how far apart that rule's
 * peers are before and after the move.
 */
function replacementFigures(fit: RegionFit, sourceId: number, store: Store): Figures {
  const sourceRuleFit = ruleFitOfStore(fit, sourceId);
  if (sourceRuleFit === undefined) return { rule: null };
  return {
    rule: `${sourceRuleFit.rule.groupId}/${sourceRuleFit.rule.id}`,
    isolationScore: sourceRuleFit.isolationScore,
    replacedScore: replacedScore(sourceRuleFit, sourceId, store),
  };
}
