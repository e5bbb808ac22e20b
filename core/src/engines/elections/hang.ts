/** Defines the timers that wake hibernating Regions when a store's raftstore is stuck but its connections stay open. */

import { atLeast } from '../../base/facts/versions';

/** Times in ms from the start of the hang. */
export interface HangTimers {
  /** When clients give up on the leader and send their requests to its followers. */
  readonly requestMs: number;
  /** When the store reports a slow score of 100 and PD tells the other stores to wake its Regions. Infinite if never. */
  readonly slowMs: number;
}

/** If a store keeps its connections open, requests fail only by this timeout. Source: tikv/client-go, ReadTimeoutShort. */
export const requestTimeoutMs = 30_000;

/**
 * A client retries a leader that passes its health check for 50 s, which takes two timeouts. Source: tikv/client-go
 * internal/locate/region_request.go, maxReplicaAttemptTime.
 */
export const leaderExhaustedMs = 2 * requestTimeoutMs;

/**
 * How long after the last real heartbeat a slow store keeps sending substitute heartbeats. Source: tikv/tikv
 * components/raftstore/src/store/worker/pd.rs, STORE_HEARTBEAT_DELAY_LIMIT.
 */
export const substituteHeartbeatsMs = 5 * 60_000;

/**
 * Returns the time that a slow score needs to rise from 1 to 100. It doubles at most once in 30 inspections. Source:
 * tikv/tikv slow_score.rs.
 */
export function slowScoreRisesMs(inspectMs: number): number {
  return 7 * 30 * inspectMs;
}

/**
 * Returns the timers of a version. `inspectMs` is `raftstore.inspect-interval`. Since v6.1 a stuck store fails the
 * health check that follows a timeout, and since v6.5 it reports its slow score without its raftstore. Source:
 * tikv/tikv pd.rs, ServiceUnknown and handle_fake_store_heartbeat; tikv/pd server/cluster/cluster.go,
 * NeedAwakenAllRegionsInStore.
 */
export function hangTimers(version: string, inspectMs: number): HangTimers {
  return {
    requestMs: atLeast(version, 'v6.1.0') ? requestTimeoutMs : leaderExhaustedMs,
    slowMs: atLeast(version, 'v6.5.0') ? slowScoreRisesMs(inspectMs) : Number.POSITIVE_INFINITY,
  };
}
