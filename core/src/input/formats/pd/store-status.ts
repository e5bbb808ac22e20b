/** Reads the status fields of a store from the output of `pd-ctl store`. */

import type { MapNode } from '../../../base/text/tree/node';
import { textAt } from '../../../base/text/tree/walk';
import { parseGoDuration } from '../../../base/units/duration';
import type { NodeState } from '../../../engines/placement/model/store';
import type { RunningStatus } from '../../cluster/running';

type NumericFields = Omit<RunningStatus, 'nodeState' | 'heartbeatMs' | 'uptimeMs' | 'isBusy'>;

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
export const nodeStates: Readonly<Record<string, NodeState>> = {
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
  const uptimeMs = parseGoDuration(text(status, 'uptime'));
  const numericEntries = Object.entries(jsonKeyByField).flatMap(([name, key]) => {
    const value = text(status, key);
    return value === '' || !Number.isFinite(Number(value)) ? [] : [[name, Number(value)] as const];
  });
  return {
    ...(Object.fromEntries(numericEntries) as NumericFields),
    ...(nodeState === undefined ? {} : { nodeState }),
    ...(heartbeatMs === undefined ? {} : { heartbeatMs }),
    ...(uptimeMs === undefined ? {} : { uptimeMs }),
    ...(text(status, 'is_busy') === 'true' ? { isBusy: true } : {}),
  };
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
