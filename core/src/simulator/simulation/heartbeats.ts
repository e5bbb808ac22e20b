/** What PD hears of a store that has failed. */

import { substituteHeartbeatsMs } from '../../engines/elections/hang';
import { disconnectedAfterMs } from '../../engines/placement/store/state';
import type { Description } from '../../model/description/describe';
import type { Failure } from './script/script';

/**
 * A store is Disconnected 20 s after its last heartbeat, which on average came half an interval before it fell silent.
 * In ms from then. Source: tikv/pd pkg/core/store.go, IsDisconnected.
 */
export function disconnectsMs({ raftstore }: Description): number {
  return Math.max(0, disconnectedAfterMs - raftstore.storeHeartbeatMs / 2);
}

/** For how many ms after its failure a TiKV store still reports to PD: only one that hangs does, as a slow store. */
export function reportsForMs({ requests }: Description, { how, domains }: Failure): number {
  const isTikv = domains.some(({ nodes }) => nodes.some(({ role }) => role === 'tikv'));
  return how.kind === 'hang' && isTikv && requests.hang.slowMs < substituteHeartbeatsMs
    ? substituteHeartbeatsMs
    : 0;
}

/** What PD shows of a store `sinceMs` after its failure. Without `failure`, it has been silent all that time. */
export function silentState(
  cluster: Description,
  sinceMs: number,
  failure?: Failure,
): 'Up' | 'Disconnected' | 'Down' {
  const hasReported = failure !== undefined && sinceMs >= cluster.requests.hang.slowMs;
  const silentMs = sinceMs - (hasReported ? reportsForMs(cluster, failure) : 0);
  if (silentMs >= cluster.view.config.schedule.maxStoreDownMs) return 'Down';
  return silentMs > disconnectsMs(cluster) ? 'Disconnected' : 'Up';
}
