/**
 * Lists the hops of each kind of request: the exchanges on the network that follow one another before TiDB can answer.
 * Sources: TiDB documentation, latency-breakdown; and the functions that are named at each kind.
 */

import { atLeast } from '../../base/facts/versions';
import type { Interval } from '../../base/units/quantity';

export const requestKinds = ['point', 'read', 'index', 'write', 'transaction'] as const;

export type RequestKind = (typeof requestKinds)[number];

/**
 * Between whom a hop goes:
 * - `timestamp`: TiDB and PD's leader.
 * - `leader`: TiDB and the Region's leader.
 * - `point` and `scan`: TiDB and the replica that `tidb_replica_read` chooses for a row or for a range.
 * - `majority`: the Region's leader and the farthest replica that a commit waits for.
 */
export type Leg = 'timestamp' | 'leader' | 'point' | 'scan' | 'majority';

export interface Hop {
  readonly what: 'timestamp' | 'index' | 'read' | 'lock' | 'prewrite' | 'commit' | 'majority';
  readonly leg: Leg;
}

const timestamp: Hop = { what: 'timestamp', leg: 'timestamp' };
const lock: Hop = { what: 'lock', leg: 'leader' };
const majority: Hop = { what: 'majority', leg: 'majority' };
const prewrite: readonly Hop[] = [{ what: 'prewrite', leg: 'leader' }, majority];
const commit: readonly Hop[] = [{ what: 'commit', leg: 'leader' }, majority];

const hopsByKind: Readonly<Record<RequestKind, readonly Hop[]>> = {
  // A row by its primary key, in autocommit, is read at the highest possible timestamp, so PD is not asked.
  // Source: pingcap/tidb, `IsPointGetWithPKOrUniqueKeyByAutoCommit`.
  point: [{ what: 'read', leg: 'point' }],
  // A short range.
  read: [timestamp, { what: 'read', leg: 'scan' }],
  // A row through a secondary index.
  index: [timestamp, { what: 'index', leg: 'point' }, { what: 'read', leg: 'point' }],
  // An update by primary key, in autocommit. It takes no lock, and the client waits only for the prewrite. TiDB turns
  // `GuaranteeLinearizability` off for it, so there is no second timestamp. Source: tikv/client-go, `needLinearizability`.
  write: [timestamp, { what: 'read', leg: 'leader' }, ...prewrite],
  // BEGIN, a read, two updates and COMMIT. A lock returns its row, and waits for no majority (TiKV's
  // `pessimistic-txn.pipelined`). The second update also locks a unique key.
  transaction: [timestamp, { what: 'read', leg: 'point' }, lock, lock, lock, timestamp, ...prewrite],
};

/** Before v5.0, the client also waited for the second phase of a commit, and for the majority of each lock. */
const hopsBeforeV5: typeof hopsByKind = {
  ...hopsByKind,
  write: [...hopsByKind.write, timestamp, ...commit],
  transaction: [
    ...hopsByKind.transaction.flatMap((hop) => (hop === lock ? [lock, majority] : hop)),
    ...commit,
  ],
};

/** Returns the hops of a request, in their order. */
export function hopsOf(kind: RequestKind, version: string): readonly Hop[] {
  return (atLeast(version, 'v5.0.0') ? hopsByKind : hopsBeforeV5)[kind];
}

/**
 * Returns the round trips that a hop takes. A TiDB has one batch of requests for timestamps in flight, and a new request
 * waits for its end. That is the default `tidb_tso_client_rpc_mode`. Source: tikv/pd, client/tso_dispatcher.go.
 */
export function roundsOf(leg: Leg): Interval {
  return leg === 'timestamp' ? { low: 1, mid: 1.5, high: 2 } : { low: 1, mid: 1, high: 1 };
}
