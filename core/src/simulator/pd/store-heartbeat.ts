/** Builds PD's record of a simulated store after a heartbeat. */

import type { Store } from '../../engines/placement/model/store';
import type { StoreHoldings } from './holdings';

/** The figures of a heartbeat, scaled to the real cluster instead of the sample. */
interface Heartbeat {
  readonly lastHeartbeatMs: number;
  readonly peers: number;
  readonly usedBytes: number;
  readonly capacityBytes: number;
  readonly availableBytes: number;
}

/**
 * Returns the store with updated figures. `held` counts its simulated copies. `sizeMib` is the initial size of a
 * simulated Region.
 */
export function storeAfterHeartbeat(
  store: Store,
  held: StoreHoldings,
  sizeMib: number,
  { lastHeartbeatMs, peers, usedBytes, capacityBytes, availableBytes }: Heartbeat,
): Store {
  // The fields are listed because a spread is many times slower here.
  return {
    id: store.id,
    labels: store.labels,
    nodeState: store.nodeState,
    leaderWeight: store.leaderWeight,
    regionWeight: store.regionWeight,
    capacityBytes,
    pauseLeaderIn: store.pauseLeaderIn,
    pauseLeaderOut: store.pauseLeaderOut,
    evictedAsSlow: store.evictedAsSlow,
    evictedAsSlowTrend: store.evictedAsSlowTrend,
    evictedAsStopping: store.evictedAsStopping,
    slowScore: store.slowScore,
    limit: store.limit,
    // Leaders are balanced by count, so each simulated leader counts as one.
    leaderCount: held.leaders,
    leaderSizeMib: held.leaders * sizeMib,
    regionCount: peers,
    learnerCount: held.learners,
    witnessCount: held.witnesses,
    // Despite its name, `held.bytes` is a multiple of the initial size of a simulated Region.
    regionSizeMib: held.bytes * sizeMib,
    usedBytes,
    availableBytes,
    averageAvailableBytes: availableBytes,
    lastHeartbeatMs,
    // Temporary states from a dump, such as a busy store or running snapshots, are assumed to have ended.
    isBusy: false,
    pendingPeerCount: 0,
    sendingSnapshots: 0,
    receivingSnapshots: 0,
  };
}
