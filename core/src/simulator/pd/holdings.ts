/** Counts the copies of simulated Regions on each store, and sums their sizes. */

import { isLearner, type Region } from '../../engines/placement/model/region';

/**
 * The size of a simulated Region, relative to its initial size. With `regions: 2`, it represents twice as many real
 * Regions. With `bytes: 2`, it takes twice the disk space.
 */
export interface RegionScale {
  readonly regions: number;
  readonly bytes: number;
}

/** The initial size of every simulated Region. Only writes change it. */
export const initialSize: RegionScale = { regions: 1, bytes: 1 };

/** The totals of one store. */
export interface StoreHoldings {
  /** The numbers of simulated copies, in the categories that PD counts. */
  peers: number;
  leaders: number;
  learners: number;
  witnesses: number;
  /** The sums of the copies' sizes, in the units of `RegionScale`. A witness holds no bytes. */
  peerRegions: number;
  leaderRegions: number;
  bytes: number;
}

export function emptyHoldings(): StoreHoldings {
  return { peers: 0, leaders: 0, learners: 0, witnesses: 0, peerRegions: 0, leaderRegions: 0, bytes: 0 };
}

/**
 * Adds `copies`, `regions` and `bytes` to the totals of each store that has a peer of the Region. `copies` is 1 to
 * add the Region, -1 to remove it, and 0 if only its size changes.
 */
export function addToHoldings(
  heldBy: (storeId: number) => StoreHoldings | undefined,
  { peers, leader }: Region,
  copies: number,
  regions: number,
  bytes: number,
): void {
  for (const peer of peers) {
    const held = heldBy(peer.storeId);
    if (held === undefined) continue;
    held.peers += copies;
    held.peerRegions += regions;
    if (leader?.id === peer.id) {
      held.leaders += copies;
      held.leaderRegions += regions;
    }
    if (isLearner(peer)) held.learners += copies;
    if (peer.isWitness) held.witnesses += copies;
    else held.bytes += bytes;
  }
}
