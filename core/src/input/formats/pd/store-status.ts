/** Reads the status fields of a store from the output of `pd-ctl store`. */

import type { MapNode } from '../../../base/text/tree/node';
import { textAt } from '../../../base/text/tree/walk';
import { parseGoDuration } from '../../../base/units/duration';
import type { StoreLifeStage } from '../../../engines/placement/model/store';
import type { RunningStatus } from '../../cluster/running';

type NumericFields = Omit<RunningStatus, 'nodeState' | 'heartbeatMs' | 'isLocalTime' | 'uptimeMs' | 'isBusy'>;

/** PD's JSON key for each numeric field. */
const jsonKeyByField: Readonly<Record<keyof NumericFields, string>> = {
  leaderSizeMib: 'leader_size',
  regionSizeMib: 'region_size',
  leaderWeight: 'leader_weight',
  regionWeight: 'region_weight',
  learners: 'learner_count',
  witnesses: 'witness_count',
  pendingPeers: 'pending_peer_count',
  sendingSnapshots: 'sending_snap_count',
  receivingSnapshots: 'receiving_snap_count',
  slowScore: 'slow_score',
};

/** PD's `node_state` of a store, by its lower-case name or its number. */
export const nodeStates: Readonly<Record<string, StoreLifeStage>> = {
  preparing: 'Preparing',
  serving: 'Serving',
  removing: 'Removing',
  removed: 'Removed',
  '0': 'Preparing',
  '1': 'Serving',
  '2': 'Removing',
  '3': 'Removed',
};

/** Reads a store's entry in the dump. `meta` is the entry's `store` object, and `status` is its `status` object. */
export function readStatus(meta: MapNode | undefined, status: MapNode | undefined): RunningStatus {
  const text = (map: MapNode | undefined, key: string) => textAt(map, key) ?? '';
  const nodeStateText = text(meta, 'node_state_name') || text(meta, 'node_state');
  const nodeState = nodeStates[nodeStateText.toLowerCase()];
  const heartbeatMs = epochMsOf(text(status, 'last_heartbeat_ts'), text(meta, 'last_heartbeat'));
  const localMs = localMsOf(text(status, 'last_heartbeat_ts'));
  const uptimeMs = parseGoDuration(text(status, 'uptime'));
  const numericEntries = Object.entries(jsonKeyByField).flatMap(([name, key]) => {
    const value = text(status, key);
    return value === '' || !Number.isFinite(Number(value)) ? [] : [[name, Number(value)] as const];
  });
  return {
    // PD omits these two if they are zero. A table of SQL never has them, and it has no `used_size` either.
    ...(text(status, 'used_size') !== '' && { isBusy: false, pendingPeers: 0 }),
    ...(Object.fromEntries(numericEntries) as NumericFields),
    ...(nodeState === undefined ? {} : { nodeState }),
    ...(heartbeatMs === undefined
      ? localMs !== undefined && { heartbeatMs: localMs, isLocalTime: true }
      : { heartbeatMs }),
    ...(uptimeMs === undefined ? {} : { uptimeMs }),
    ...(text(status, 'is_busy') === 'true' ? { isBusy: true } : {}),
  };
}

/** Reads a time without a zone, such as `2026-08-01 10:00:00`, as UTC. The years 0, 1 and 1970 mean "never". */
function localMsOf(printed: string): number | undefined {
  const [, day, time] = /^(2\d{3}-\d\d-\d\d)[ T](\d\d:\d\d:\d\d)(?:\.\d+)?$/.exec(printed) ?? [];
  return day === undefined ? undefined : epochMsOf(`${day}T${time}Z`, '');
}

/**
 * Converts a time as Go prints it, such as `2026-08-01T10:00:00.123456789+08:00`, to milliseconds since 1970. Falls
 * back to `nanoseconds` if that time is missing or is the year 1, which PD prints for "never".
 */
function epochMsOf(printed: string, nanoseconds: string): number | undefined {
  const cutToMilliseconds = printed.replace(/(\.\d{3})\d+/, '$1');
  const epochMs = /^\d{4}-\d\d-\d\dT.*(?:Z|[+-]\d\d:\d\d)$/.test(cutToMilliseconds)
    ? Date.parse(cutToMilliseconds)
    : Number.NaN;
  if (epochMs > 0) return epochMs;
  return Number(nanoseconds) > 0 ? Math.floor(Number(nanoseconds) / 1e6) : undefined;
}
