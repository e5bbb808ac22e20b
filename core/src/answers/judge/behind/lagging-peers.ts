/** Finds the running stores that are behind, and counts the Regions that lose their majority only because of that. */

import { remembered } from '../../../base/collections/remembered';
import { type Message, message, tr } from '../../../base/messages/message';
import { isDown, isPending, type Peer, type Region } from '../../../engines/placement/model/region';
import { type FailureDomain, membersAmong } from '../../../model/description/failures/levels';
import type { Node } from '../../../model/description/nodes';
import { CopysetBuilder } from '../copies/copyset-builder';
import { Copysets } from '../copies/copysets';
import type { SurvivalModel } from '../model';

const comesBack = tr('the down replicas come back');

export interface Lag {
  /** The running stores that have a pending or down peer. */
  readonly stores: readonly Node[];
  /** Returns the fraction of all Regions that only their lag takes offline without the stores at these indexes. */
  readonly offlineWithout: (stopped: readonly number[]) => number;
}

/**
 * Returns undefined unless saved Regions show such a peer. It cannot acknowledge a write, so it does not count for a
 * majority. Source: tikv/tikv components/raftstore/src/store/peer.rs, collect_pending_peers.
 */
export const lagOf = remembered((model: SurvivalModel) =>
  lagBy(model, (region, peer) => isDown(region, peer) || isPending(region, peer)),
);

/** A pending peer still votes and soon catches up, so only a down peer matters to a failure at an unknown time. */
export const downPeersOf = remembered((model: SurvivalModel) => lagBy(model, isDown));

/** Returns what must hold if the loss costs a Region its majority only because a peer on a running store is down. */
export function downPeerProviso(model: SurvivalModel, failed: readonly FailureDomain[]): Message | undefined {
  const share = downPeersOf(model)?.offlineWithout(failed.flatMap(({ stores }) => stores)) ?? 0;
  return share > 0 ? message(comesBack) : undefined;
}

function lagBy(
  { described, byRole, down }: SurvivalModel,
  isBehind: (region: Region, peer: Peer) => boolean,
): Lag | undefined {
  const { regions, storeById, data } = described;
  if (regions === undefined) return undefined;
  const indexes = new Map(byRole.stores.map((node, index) => [node, index]));
  const [withLag, withoutLag] = [new CopysetBuilder(), new CopysetBuilder()];
  const behind = new Set<Node>();
  let [row, count] = [0, 0];
  for (const region of regions.all()) {
    const firstPeer = regions.columns.starts[row++] ?? 0;
    if (region.pendingPeers.length + region.downPeers.length === 0) continue;
    for (const [offset, peer] of region.peers.entries()) {
      const node = storeById.get(peer.storeId)?.node;
      const store = (node && indexes.get(node)) ?? -1;
      const role = regions.columns.roles[firstPeer + offset] ?? 0;
      const lags = isBehind(region, peer);
      if (lags && node && store >= 0 && !down.has(store)) behind.add(node);
      withLag.addPeer(lags ? -1 : store, role);
      withoutLag.addPeer(store, role);
    }
    withLag.finishRegion();
    withoutLag.finishRegion();
    count++;
  }
  if (behind.size === 0) return undefined;
  const countedBy = (builder: CopysetBuilder) => new Copysets(builder.columns(0), indexes.size, down);
  const [lagging, caughtUp] = [countedBy(withLag), countedBy(withoutLag)];
  const share = count / (regions.isWhole ? regions.count : Math.max(regions.count, data.regions));
  return {
    stores: [...behind],
    offlineWithout: (stopped) =>
      share * (lagging.count([stopped]).unavailable - caughtUp.count([stopped]).unavailable),
  };
}

/**
 * Returns the indexes of the running stores that may be behind, although no saved Regions show where. Since v7.1.6, a store
 * reports that it is busy until it has applied its log after a start.
 */
export const suspectStoresOf = remembered(({ described, byRole, down }: SurvivalModel): readonly number[] => {
  const suspects = described.stores.filter(({ reported }) => {
    const { isBusy, pendingPeers = 0 } = reported?.status ?? {};
    return isBusy || (pendingPeers > 0 && !described.regions?.isWhole);
  });
  return membersAmong(
    byRole,
    suspects.map(({ node }) => node),
  ).stores.filter((store) => !down.has(store));
});
