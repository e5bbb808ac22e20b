/** Defines a store as PD knows it from its registration, its last heartbeat and PD's own statistics. */

/**
 * Preparing and Serving are in service (`Up` to older clients). Removing is being drained (`Offline`). Removed is
 * only a remaining record (`Tombstone`).
 */
export type NodeState = 'Preparing' | 'Serving' | 'Removing' | 'Removed';

export interface StoreLabel {
  readonly key: string;
  readonly value: string;
}

export interface Store {
  readonly id: number;
  /** The labels in registration order. If two keys differ only by case, the first wins. */
  readonly labels: readonly StoreLabel[];
  readonly nodeState: NodeState;
  /** The time of the last heartbeat. Null if there was none, which counts as down for an infinite time. */
  readonly lastHeartbeatMs: number | null;

  readonly leaderCount: number;
  readonly regionCount: number;
  readonly learnerCount: number;
  readonly witnessCount: number;
  readonly pendingPeerCount: number;
  readonly leaderSizeMib: number;
  readonly regionSizeMib: number;
  readonly leaderWeight: number;
  readonly regionWeight: number;

  readonly capacityBytes: number;
  readonly availableBytes: number;
  /** PD's moving average of `availableBytes` over 60 heartbeats. The region score v2 uses it. */
  readonly averageAvailableBytes: number;
  readonly usedBytes: number;
  readonly isBusy: boolean;
  readonly sendingSnapshots: number;
  readonly receivingSnapshots: number;

  /** evict-leader sets `pauseLeaderIn` to refuse new leaders, and grant-leader sets `pauseLeaderOut` to keep leaders. */
  readonly pauseLeaderIn: boolean;
  readonly pauseLeaderOut: boolean;
  readonly evictedAsSlow: boolean;
  readonly evictedAsSlowTrend: boolean;
  readonly evictedAsStopping: boolean;
  readonly slowScore: number;

  /** Whether the store limits allow one more operation, at the priority of the planned operator. */
  readonly limit: StoreLimitRoom;
}

/** Whether each store limit allows one more operation. The simulator owns the token buckets behind these flags. */
export interface StoreLimitRoom {
  readonly addPeer: boolean;
  readonly removePeer: boolean;
  readonly sendSnapshot: boolean;
}

/** The default store: serving, empty, with a heartbeat at 0 ms, and below every limit. */
export const blankStore: Store = {
  id: 0,
  labels: [],
  nodeState: 'Serving',
  lastHeartbeatMs: 0,
  leaderCount: 0,
  regionCount: 0,
  learnerCount: 0,
  witnessCount: 0,
  pendingPeerCount: 0,
  leaderSizeMib: 0,
  regionSizeMib: 0,
  leaderWeight: 1,
  regionWeight: 1,
  capacityBytes: 0,
  availableBytes: 0,
  averageAvailableBytes: 0,
  usedBytes: 0,
  isBusy: false,
  sendingSnapshots: 0,
  receivingSnapshots: 0,
  pauseLeaderIn: false,
  pauseLeaderOut: false,
  evictedAsSlow: false,
  evictedAsSlowTrend: false,
  evictedAsStopping: false,
  slowScore: 0,
  limit: { addPeer: true, removePeer: true, sendSnapshot: true },
};
