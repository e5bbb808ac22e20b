/** Defines a store as PD knows it from its registration, its last heartbeat and PD's own statistics. */

/**
 * PD's name for the stage of a store's life. Older clients see the names in parentheses.
 * - `Preparing` and `Serving` (`Up`): in service.
 * - `Removing` (`Offline`): being drained.
 * - `Removed` (`Tombstone`): only the store's record remains.
 */
export type StoreLifeStage = 'Preparing' | 'Serving' | 'Removing' | 'Removed';

export interface StoreLabel {
  readonly key: string;
  readonly value: string;
}

export interface Store {
  readonly id: number;
  /** The labels in registration order. If two keys differ only by case, the first wins. */
  readonly labels: readonly StoreLabel[];
  readonly nodeState: StoreLifeStage;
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
  /** PD's moving average of `availableBytes` over 60 heartbeats. Version 2 of PD's formula for balancing Regions uses it. */
  readonly averageAvailableBytes: number;
  readonly usedBytes: number;
  readonly isBusy: boolean;
  readonly sendingSnapshots: number;
  readonly receivingSnapshots: number;

  /** True if the store accepts no new leaders, because the evict-leader scheduler is emptying it. */
  readonly pauseLeaderIn: boolean;
  /** True if the store keeps its leaders, because the grant-leader scheduler is filling it. */
  readonly pauseLeaderOut: boolean;
  readonly evictedAsSlow: boolean;
  readonly evictedAsSlowTrend: boolean;
  readonly evictedAsStopping: boolean;
  /** TiKV's rating of how slow its disk is, up to 100. */
  readonly slowScore: number;

  /**
   * Whether PD's rate limits for this store allow one more operation, at the priority of the operator that is being
   * planned.
   */
  readonly limit: StoreLimitRoom;
}

/** Whether each rate limit of a store allows one more operation. The simulator owns the token buckets behind these flags. */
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
