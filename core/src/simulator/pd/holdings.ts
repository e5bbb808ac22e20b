/** What the simulated Regions add up to on each store. */

import { isLearner, type Region } from '../../engines/placement/model/region';

/** Of a simulated Region, against one of the layout: how many Regions it stands for, and how much room they take. */
export interface Size {
  readonly regions: number;
  readonly bytes: number;
}

/** Without writes, every simulated Region keeps it. */
export const usualSize: Size = { regions: 1, bytes: 1 };

export interface Held {
  /** Simulated copies, by what PD counts them as. */
  peers: number;
  leaders: number;
  learners: number;
  witnesses: number;
  /** Sums of their sizes. A witness holds no data. */
  peerRegions: number;
  leaderRegions: number;
  bytes: number;
}

export function nothingHeld(): Held {
  return { peers: 0, leaders: 0, learners: 0, witnesses: 0, peerRegions: 0, leaderRegions: 0, bytes: 0 };
}

/** Adds `copies` (1, -1, or 0 where only the size changes) and a size to the stores of a Region. */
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
