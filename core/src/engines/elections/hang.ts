/**
 * Defines the timers that wake hibernating Regions when a store hangs. In a hang, the store's Raft threads (the
 * raftstore) are stuck, but its connections stay open.
 */

import { atLeast } from '../../base/facts/versions';

/** Times in ms from the start of the hang. */
export interface HangTimers {
  /** When clients give up on the leader and send their requests to its followers. */
  readonly requestMs: number;
  /**
   * When the store's slow score (a rating of its own delays) reaches the maximum of 100. PD then tells the other stores
   * to wake their Regions that have a peer on the stuck store. Infinite if that never happens.
   */
  readonly slowMs: number;
}

/** If a store keeps its connections open, requests fail only by this timeout. Source: tikv/client-go, ReadTimeoutShort. */
export const requestTimeoutMs = 30_000;

/**
 * How long a client keeps trying a leader that passes its health check. The client's own limit is 50 s, which it
 * exceeds only when its second request times out, after 60 s. Source: tikv/client-go
 * internal/locate/region_request.go, maxReplicaAttemptTime.
 */
export const leaderRetryLimitMs = 2 * requestTimeoutMs;

/**
 * A stuck raftstore sends PD no heartbeats, so another thread sends substitutes for this long after the last real one.
 * Source: tikv/tikv components/raftstore/src/store/worker/pd.rs, STORE_HEARTBEAT_DELAY_LIMIT.
 */
export const substituteHeartbeatsMs = 5 * 60_000;

/**
 * Returns the time that a slow score needs to rise from 1 to 100. The store inspects its delays every `inspectMs`.
 * The score doubles at most once in 30 inspections, and must double 7 times. Source: tikv/tikv slow_score.rs.
 */
export function slowScoreRisesMs(inspectMs: number): number {
  return 7 * 30 * inspectMs;
}

/**
 * Returns the timers of a version. `inspectMs` is `raftstore.inspect-interval`. Since v6.1 a stuck store fails the
 * health check that follows a timeout, so clients give up after one timeout. Since v6.5 it can report its slow score
 * while it is stuck. Source: tikv/tikv pd.rs, ServiceUnknown and handle_fake_store_heartbeat; tikv/pd
 * server/cluster/cluster.go, NeedAwakenAllRegionsInStore.
 */
export function hangTimers(version: string, inspectMs: number): HangTimers {
  return {
    requestMs: atLeast(version, 'v6.1.0') ? requestTimeoutMs : leaderRetryLimitMs,
    slowMs: atLeast(version, 'v6.5.0') ? slowScoreRisesMs(inspectMs) : Number.POSITIVE_INFINITY,
  };
}
