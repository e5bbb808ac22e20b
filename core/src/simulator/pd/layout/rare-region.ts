/** Constructs a Region with a placement that exists in the cluster but is too rare to be in the sample. */

import type { ClusterView } from '../../../engines/placement/model/cluster-view';
import { isLearner, type Peer, type Region } from '../../../engines/placement/model/region';
import type { Store } from '../../../engines/placement/model/store';
import { labelValue } from '../../../engines/placement/store/label';

/**
 * Takes the Region with the fewest voters outside the `failed` stores, and moves voters onto these stores until
 * `isDone`. Each voter moves to the store that shares the most labels with its old one, so that the Region still
 * meets its placement rules. Returns undefined if there are too few failed stores.
 */
export function rareRegion(
  view: ClusterView,
  regions: readonly Region[],
  failed: readonly Store[],
  isDone: (region: Region) => boolean,
): Region | undefined {
  const failedIds = new Set(failed.map(({ id }) => id));
  const survivingVoters = ({ peers }: Region) =>
    peers.filter((peer) => !isLearner(peer) && !failedIds.has(peer.storeId));
  let region = best(regions, (candidate) => -survivingVoters(candidate).length);
  while (region !== undefined && !isDone(region)) {
    const { peers: oldPeers } = region;
    const storesWithoutPeer = failed.filter(({ id }) => oldPeers.every(({ storeId }) => storeId !== id));
    const moves = survivingVoters(region).flatMap((peer) =>
      storesWithoutPeer.map((store) => ({ peer, store })),
    );
    const move = best(moves, ({ peer, store }) => sharedLabelCount(view.store(peer.storeId), store));
    if (move === undefined) return undefined;
    const movedPeer: Peer = { ...move.peer, storeId: move.store.id };
    const peers = oldPeers.map((peer) => (peer === move.peer ? movedPeer : peer));
    region = { ...region, peers, leader: region.leader?.id === movedPeer.id ? movedPeer : region.leader };
  }
  return region;
}

function sharedLabelCount(one: Store | undefined, other: Store): number {
  return one?.labels.filter(({ key, value }) => labelValue(other, key) === value).length ?? 0;
}

/** Returns the first item with the highest score. */
function best<T>(items: readonly T[], score: (item: T) => number): T | undefined {
  const scores = items.map(score);
  return items[
    scores.indexOf(scores.reduce((max, itemScore) => Math.max(max, itemScore), Number.NEGATIVE_INFINITY))
  ];
}
