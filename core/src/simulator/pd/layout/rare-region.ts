/** Constructs a Region with a placement that exists in the cluster but is too rare to be in the sample. */

import type { ClusterView } from '../../../engines/placement/model/cluster-view';
import { isLearner, type Peer, type Region } from '../../../engines/placement/model/region';
import type { Store } from '../../../engines/placement/model/store';
import { labelValue } from '../../../engines/placement/store/label';

/**
 * Takes the Region with the most voters on the `failed` stores, and moves more voters there until `isDone`. Each
 * voter moves to the store with the most equal labels, so that the Region keeps its rules. Returns undefined if there
 * are too few stores.
 */
export function rareRegion(
  view: ClusterView,
  regions: readonly Region[],
  failed: readonly Store[],
  isDone: (region: Region) => boolean,
): Region | undefined {
  const ids = new Set(failed.map(({ id }) => id));
  const elsewhere = ({ peers }: Region) => peers.filter((peer) => !isLearner(peer) && !ids.has(peer.storeId));
  let region = best(regions, (one) => -elsewhere(one).length);
  while (region !== undefined && !isDone(region)) {
    const { peers: before } = region;
    const free = failed.filter(({ id }) => before.every(({ storeId }) => storeId !== id));
    const moves = elsewhere(region).flatMap((peer) => free.map((store) => ({ peer, store })));
    const move = best(moves, ({ peer, store }) => equalLabels(view.store(peer.storeId), store));
    if (move === undefined) return undefined;
    const moved: Peer = { ...move.peer, storeId: move.store.id };
    const peers = before.map((peer) => (peer === move.peer ? moved : peer));
    region = { ...region, peers, leader: region.leader?.id === moved.id ? moved : region.leader };
  }
  return region;
}

function equalLabels(one: Store | undefined, other: Store): number {
  return one?.labels.filter(({ key, value }) => labelValue(other, key) === value).length ?? 0;
}

/** Returns the first item with the highest score. */
function best<T>(items: readonly T[], score: (item: T) => number): T | undefined {
  const scores = items.map(score);
  return items[scores.indexOf(scores.reduce((most, one) => Math.max(most, one), Number.NEGATIVE_INFINITY))];
}
