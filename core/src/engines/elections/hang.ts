/** What wakes the hibernating Regions of a store whose raftstore is stuck while its connections stay open. */

import { atLeast } from '../../base/facts/versions';

/** Times in ms from the start of the hang. */
export interface HangTimers {
  /** Clients give the leader up and ask its followers. */
  readonly requestMs: number;
  /** The store reports the slow score 100, and PD has the others wake its Regions. Infinite where PD does not. */
  readonly slowMs: number;
}

/** A store that keeps its connections open fails a request only by this timeout. Source: tikv/client-go, ReadTimeoutShort. */
export const requestTimeoutMs = 30_000;

/**
 * A client tries a leader that passes its health check until 50 s are used up, which takes two timeouts. Source:
 * tikv/client-go internal/locate/region_request.go, maxReplicaAttemptTime.
 */
export const leaderExhaustedMs = 2 * requestTimeoutMs;

/**
 * A slow store without heartbeats of its raftstore sends substitutes for so long after the last one. Source: tikv/tikv
 * components/raftstore/src/store/worker/pd.rs, STORE_HEARTBEAT_DELAY_LIMIT.
 */
export const substituteHeartbeatsMs = 5 * 60_000;

/** A slow score doubles at most once in 30 inspections, from 1 to 100. Source: tikv/tikv slow_score.rs. */
export function slowScoreRisesMs(inspectMs: number): number {
  return 7 * 30 * inspectMs;
}

/**
 * `inspectMs` is `raftstore.inspect-interval`. Since v6.1 a stuck store fails the health check that follows a timeout,
 * and since v6.5 it reports its slow score without its raftstore. Source: the same pd.rs, ServiceUnknown and
 * handle_fake_store_heartbeat; tikv/pd server/cluster/cluster.go, NeedAwakenAllRegionsInStore.
 */
export function hangTimers(version: string, inspectMs: number): HangTimers {
  return {
    requestMs: atLeast(version, 'v6.1.0') ? requestTimeoutMs : leaderExhaustedMs,
    slowMs: atLeast(version, 'v6.5.0') ? slowScoreRisesMs(inspectMs) : Number.POSITIVE_INFINITY,
  };
}
