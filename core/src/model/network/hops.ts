/**
 * Lists the hops of each kind of request: the exchanges on the network that follow one another before TiDB can answer.
 * Sources: TiDB documentation, latency-breakdown; pingcap/tidb, pkg/executor/point_get.go and distsql.go;
 * tikv/client-go, txnkv/transaction/2pc.go.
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
  point: [{ what: 'read', leg: 'point' }],
  // A short range.
  read: [timestamp, { what: 'read', leg: 'scan' }],
  // A row through a secondary index.
  index: [timestamp, { what: 'index', leg: 'point' }, { what: 'read', leg: 'point' }],
  // An update by primary key, in autocommit. It commits in one phase, without a second timestamp.
  write: [timestamp, { what: 'read', leg: 'leader' }, ...prewrite],
  // BEGIN, a read, two updates and COMMIT. A lock returns its row, and waits for no majority. The second update also
  // locks a unique key.
  transaction: [timestamp, { what: 'read', leg: 'point' }, lock, lock, lock, timestamp, ...prewrite],
};

/** Before v5.0, the client also waited for the second phase of a commit. */
const secondPhaseByKind: Readonly<Partial<Record<RequestKind, readonly Hop[]>>> = {
  write: [timestamp, ...commit],
  transaction: commit,
};

/** Returns the hops of a request, in their order. */
export function hopsOf(kind: RequestKind, version: string): readonly Hop[] {
  return [...hopsByKind[kind], ...(atLeast(version, 'v5.0.0') ? [] : (secondPhaseByKind[kind] ?? []))];
}

/**
 * Returns the round trips that a hop takes. A TiDB has one batch of requests for timestamps in flight, and a new request
 * waits for its end. Source: tikv/pd, client/tso_dispatcher.go.
 */
export function roundsOf(leg: Leg): Interval {
  return leg === 'timestamp' ? { low: 1, mid: 1.5, high: 2 } : { low: 1, mid: 1, high: 1 };
}
