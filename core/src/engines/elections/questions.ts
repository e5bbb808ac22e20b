/** Defines the inputs of the election engine. A "question" describes one event: some stores fail, or they restart. */

import type { Keepalive, RaftstoreSettings } from '../raft/tikv/settings';
import type { HangTimers } from './hang';

/**
 * How stores fail:
 * - `crash`: the processes exit, and their connections break at once.
 * - `silence`: the hosts lose the network. Other stores notice only through unanswered pings.
 * - `power`: like `silence`, and the stores also lose unsynced writes.
 * - `pause`: the processes freeze and answer no pings. To other stores this looks like `silence`.
 * - `hang`: the raftstore is stuck, but pings are answered. Hibernating Regions are woken by requests and by PD.
 * - `deaf`: the stores can send but not receive. A leader's heartbeats prevent elections until it steps down.
 */
export type StoreFailure = 'crash' | 'silence' | 'power' | 'pause' | 'hang' | 'deaf';

/** A failure in which Regions lose the store of their leader. */
export interface FailoverQuestion {
  readonly settings: RaftstoreSettings;
  readonly voters: number;
  /** The number of voters that keep running. Other stores may fail together with the leader's. */
  readonly survivors: number;
  readonly how: StoreFailure;
  /** The timers of a `hang`. If undefined, a hibernating Region wakes only by TiKV's periodic check for stale peers. */
  readonly hang?: HangTimers | undefined;
  /**
   * The share of Regions, from 0 to 1, that are idle at the failure and hibernate if the settings allow. The user's
   * files do not state it, so the default is one half.
   */
  readonly idleShare?: number;
  /** The one-way latency between two stores. */
  readonly latencyMs?: number;
}

/** A restart of stores whose Regions have no quorum. */
export interface ComebackQuestion {
  readonly settings: RaftstoreSettings;
  readonly voters: number;
  /** The number of voters that kept running. */
  readonly survivors: number;
  /** The number of stores that restart, one after another within one tick. The default is 1. */
  readonly returning?: number;
  /** True if the stores lost power, and with it their unsynced writes. */
  readonly isPowerCut?: boolean;
}

export type ElectionQuestion = FailoverQuestion | ComebackQuestion;

/** Returns true if a failure of this kind shows only through unanswered pings. */
export function isSilent(how: StoreFailure): boolean {
  return how !== 'crash' && how !== 'hang';
}

/**
 * Returns the delay until the Regions on the surviving stores notice a failure, as an interval `[from, to)`.
 * - A store sees a process exit at once, but notifies its Regions one by one. This is assumed to take 0.5 s.
 * - A store pings a silent host within `grpc-keepalive-time`, and waits `grpc-keepalive-timeout` for the answer.
 * Source: tikv/tikv src/server/config.rs.
 */
export function lossNoticeRangeMs(
  how: StoreFailure,
  { keepaliveMs, keepaliveTimeoutMs }: Keepalive,
): readonly [number, number] {
  if (isSilent(how)) return [keepaliveTimeoutMs, keepaliveMs + keepaliveTimeoutMs];
  return how === 'crash' ? [1, 500] : [Number.POSITIVE_INFINITY, Number.POSITIVE_INFINITY];
}
