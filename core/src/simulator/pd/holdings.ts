/** Sums up the simulated Regions on each store. */

import { isLearner, type Region } from '../../engines/placement/model/region';

/** The size of a simulated Region relative to its initial size: in represented Regions, and in disk space. */
export interface Size {
  readonly regions: number;
  readonly bytes: number;
}

/** The initial size of every simulated Region. Only writes change it. */
export const usualSize: Size = { regions: 1, bytes: 1 };

export interface Held {
  /** The numbers of simulated copies, in the categories that PD counts. */
  peers: number;
  leaders: number;
  learners: number;
  witnesses: number;
  /** The sums of the copies' sizes, in the units of `Size`. A witness holds no bytes. */
  peerRegions: number;
  leaderRegions: number;
  bytes: number;
}

export function nothingHeld(): Held {
  return { peers: 0, leaders: 0, learners: 0, witnesses: 0, peerRegions: 0, leaderRegions: 0, bytes: 0 };
}

/** Adds `copies` (1, -1, or 0 if only the size changes) and a size to the totals of each store of a Region. */
export function hold(
  heldBy: (storeId: number) => Held | undefined,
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
