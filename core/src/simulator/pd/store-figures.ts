/** Computes the figures of a store at one moment of a simulation, scaled from the sample to the whole cluster. */

import type { Description } from '../../model/description/describe';
import type { DescribedStore } from '../../model/description/stores';
import type { RegionScale, StoreHoldings } from './holdings';

/** The numbers of real leaders and peers on a store, and the bytes that it uses. */
export interface StoreFigures {
  readonly leaders: number;
  readonly peers: number;
  readonly usedBytes: number;
}

/**
 * Returns a store's initial figures, from a dump or else from the simulated copies in `held`. `scale` gives the
 * number of real Regions and the bytes that one simulated copy represents.
 */
export function initialFigures(
  { dumps, data }: Description,
  { store, node }: DescribedStore,
  held: StoreHoldings,
  scale: RegionScale,
): StoreFigures {
  if (dumps.includes('store'))
    return { leaders: store.leaderCount, peers: store.regionCount, usedBytes: store.usedBytes };
  return {
    leaders: held.leaderRegions * scale.regions,
    peers: held.peerRegions * scale.regions,
    usedBytes: node.tiflashMode === 'write' ? data.writeNodeBytes : held.bytes * scale.bytes,
  };
}

/**
 * Returns a store's current figures: those of `start`, plus the change in its simulated copies from `before` to
 * `now`, plus `extraBytes` on the disk. `allRegions` is the number of simulated Regions.
 */
export function figuresAfter(
  start: StoreFigures,
  before: StoreHoldings,
  now: StoreHoldings,
  scale: RegionScale,
  extraBytes: number,
  allRegions: number,
): StoreFigures {
  // A dump may count copies that the rules do not put on the store. If the simulation adds them again, they count
  // only once, because a store has at most one copy of a Region.
  const [added, lacked] = [now.peerRegions - before.peerRegions, allRegions - start.peers / scale.regions];
  const doubled = lacked >= 0 && added - lacked > 1e-6 ? added - lacked : 0;
  const gained = now.leaderRegions - before.leaderRegions;
  // The sample starts only near the counts of a dump. So a store that loses a share of its simulated leaders loses that
  // share of its real ones, and one that loses all its simulated copies has none left.
  const leaders =
    start.leaders + gained * (gained < 0 ? start.leaders / before.leaderRegions : scale.regions);
  const isEmptied = added < 0 && now.peerRegions < 1e-9;
  return {
    leaders: Math.max(0, Math.round(leaders)),
    peers: isEmptied ? 0 : Math.max(0, Math.round(start.peers + (added - doubled) * scale.regions)),
    usedBytes: Math.max(0, start.usedBytes + (now.bytes - before.bytes - doubled) * scale.bytes + extraBytes),
  };
}
