/** Models the heartbeats that PD receives from a failed store, and the state that PD shows for it. */

import { substituteHeartbeatsMs } from '../../engines/elections/hang';
import { disconnectedAfterMs } from '../../engines/placement/store/state';
import type { Description } from '../../model/description/describe';
import type { Failure } from './script/script';

/**
 * Returns the ms from a store's failure until it is Disconnected. That is 20 s after its last heartbeat, which on
 * average came half an interval before the failure. Source: tikv/pd pkg/core/store.go, IsDisconnected.
 */
export function msUntilDisconnected({ raftstore }: Description): number {
  return Math.max(0, disconnectedAfterMs - raftstore.storeHeartbeatMs / 2);
}

/**
 * Returns how long a failed TiKV store keeps reporting to PD, in ms. That is 0 unless the store hangs. In a hung store,
 * another thread sends substitute heartbeats for a limited time. It does so only if the store detects its own slowness,
 * after `slowMs`, within that time.
 */
export function keepsReportingMs({ requests }: Description, { how, domains }: Failure): number {
  const isTikv = domains.some(({ nodes }) => nodes.some(({ role }) => role === 'tikv'));
  return how.kind === 'hang' && isTikv && requests.hang.slowMs < substituteHeartbeatsMs
    ? substituteHeartbeatsMs
    : 0;
}

/**
 * Returns the state that PD shows for a store `sinceMs` after it failed. If `failure` is absent, the store is taken
 * to have sent no heartbeat since.
 */
export function silentState(
  described: Description,
  sinceMs: number,
  failure?: Failure,
): 'Up' | 'Disconnected' | 'Down' {
  const hasDetectedSlowness = failure !== undefined && sinceMs >= described.requests.hang.slowMs;
  const silentMs = sinceMs - (hasDetectedSlowness ? keepsReportingMs(described, failure) : 0);
  if (silentMs >= described.view.config.schedule.maxStoreDownMs) return 'Down';
  return silentMs > msUntilDisconnected(described) ? 'Disconnected' : 'Up';
}
