/** PD's record of a simulated store after its heartbeat. */

import type { Store } from '../../engines/placement/model/store';
import type { Held } from './holdings';

/** Figures of the whole cluster. */
interface Heartbeat {
  readonly lastHeartbeatMs: number;
  readonly peers: number;
  readonly usedBytes: number;
  readonly availableBytes: number;
}

/** `sizeMib`: of a simulated Region of the usual size. */
export function heardStore(
  store: Store,
  held: Held,
  sizeMib: number,
  { lastHeartbeatMs, peers, usedBytes, availableBytes }: Heartbeat,
): Store {
  // Each field by name: a spread takes many times as long here.
  return {
    id: store.id,
    labels: store.labels,
    nodeState: store.nodeState,
    leaderWeight: store.leaderWeight,
    regionWeight: store.regionWeight,
    capacityBytes: store.capacityBytes,
    pauseLeaderIn: store.pauseLeaderIn,
    pauseLeaderOut: store.pauseLeaderOut,
    evictedAsSlow: store.evictedAsSlow,
    evictedAsSlowTrend: store.evictedAsSlowTrend,
    evictedAsStopping: store.evictedAsStopping,
    slowScore: store.slowScore,
    limit: store.limit,
    // Leaders are balanced by number: a played one counts as one.
    leaderCount: held.leaders,
    leaderSizeMib: held.leaders * sizeMib,
    regionCount: peers,
    learnerCount: held.learners,
    witnessCount: held.witnesses,
    regionSizeMib: held.bytes * sizeMib,
    usedBytes,
    availableBytes,
    averageAvailableBytes: availableBytes,
    lastHeartbeatMs,
    // What held the store up when the dump was made has passed.
    isBusy: false,
    pendingPeerCount: 0,
    sendingSnapshots: 0,
    receivingSnapshots: 0,
  };
}
