/** Computes the figures of a store at one moment of a simulation, scaled from the sample to the whole cluster. */

import type { Description } from '../../model/description/describe';
import type { DescribedStore } from '../../model/description/stores';
import type { Held, Size } from './holdings';

export interface Moment {
  readonly leaders: number;
  readonly peers: number;
  readonly usedBytes: number;
}

/** Returns a store's initial figures, from a dump or else from the sample. `scale` is what one simulated copy represents. */
export function firstMoment(
  { dumps, data }: Description,
  { store, node }: DescribedStore,
  held: Held,
  scale: Size,
): Moment {
  if (dumps.includes('store'))
    return { leaders: store.leaderCount, peers: store.regionCount, usedBytes: store.usedBytes };
  return {
    leaders: held.leaderRegions * scale.regions,
    peers: held.peerRegions * scale.regions,
    usedBytes: node.tiflashMode === 'write' ? data.writeNodeBytes : held.bytes * scale.bytes,
  };
}

/** Returns the figures of `start` with the change from `before` to `now`, and with `extraBytes` more on the disk. */
export function momentAfter(start: Moment, before: Held, now: Held, scale: Size, extraBytes: number): Moment {
  return {
    leaders: Math.max(
      0,
      Math.round(start.leaders + (now.leaderRegions - before.leaderRegions) * scale.regions),
    ),
    peers: Math.max(0, Math.round(start.peers + (now.peerRegions - before.peerRegions) * scale.regions)),
    usedBytes: Math.max(0, start.usedBytes + (now.bytes - before.bytes) * scale.bytes + extraBytes),
  };
}
