/**
 * Chooses the figure for what a connection to TiDB keeps once it has worked. That figure is a guess, unless a formula in
 * the plan file gives it. Only its least value can fail a budget or add a node. Source:
 * `tools/conformance/measurements/server-memory`.
 */

import type { CostPerQuery } from '../../../base/facts/query-costs';
import { kib, mib } from '../../../base/units/factors';
import type { Interval } from '../../../base/units/quantity';
import type { Override } from '../../../engines/formula/sheet';
import { sources } from '../assumptions';
import { planOverrides } from '../given';
import type { Subject } from '../subject';

/**
 * The bytes of one connection. The low end is that of a spare connection, which keeps only a few execution plans.
 * - A `simple` workload has a few prepared point gets.
 * - A `typical` one keeps its prepared statements and their plans, besides the buffers of its columns.
 * - A `heavy` one sends SQL as text, and keeps only those buffers.
 */
const sessionBytes: Readonly<Record<CostPerQuery | 'unknown', Interval>> = {
  simple: { low: 200 * kib, mid: 0.3 * mib, high: 1 * mib },
  typical: { low: 400 * kib, mid: 7 * mib, high: 15 * mib },
  heavy: { low: 20 * kib, mid: 2.5 * mib, high: 5 * mib },
  unknown: { low: 200 * kib, mid: 2.5 * mib, high: 5 * mib },
};

/** The share of its limit from which TiDB collects garbage early. Source: TiDB, `tidb_server_memory_limit_gc_trigger`. */
export const earlyCollectionShare = 0.7;

/** The default limit of TiDB and of TiFlash, as a share of the memory that they see. */
export const defaultLimitShare = 0.8;

/** The formulas with which a user states the whole memory of connections, so that no guess may be added. */
const wholeFormulas = [
  'connection_memory',
  'all_connections_memory',
  'tidb_connections',
  'tidb_caches',
  'tidb_sessions',
];

/** Returns the overrides of `session_memory` and of `least_sessions_memory`. */
export function sessionOverrides(subject: Subject): Override[] {
  const { plan } = subject;
  if (plan?.workload.connections === undefined) return [];
  const stated = planOverrides(plan).map(({ name }) => name);
  const { low, mid, high } = sessionBytes[plan.workload.costPerQuery?.value ?? 'unknown'];
  const leastOf = (expression: string) => ({
    name: 'least_sessions_memory',
    expression,
    source: sources.assumption,
  });
  if (stated.includes('session_memory') || stated.includes('all_sessions_memory'))
    return [leastOf('all_sessions_memory')];
  const measuredBytes = mostMeasuredBytes(subject, plan.workload.connections.value.mid);
  const mostBytes = wholeFormulas.some((name) => stated.includes(name)) ? low : Math.max(low, measuredBytes);
  const at = (bytes: number) => `${Math.min(bytes, mostBytes)} B`;
  return [
    leastOf(`connections * ${low} B`),
    {
      name: 'session_memory',
      expression: { low: at(low), mid: at(mid), high: at(high) },
      source: measuredBytes < mid ? sources.measured : sources.assumption,
    },
  ];
}

/**
 * Returns the most that one connection can keep, given a server's measured peak. While there is room, Go lets the heap
 * grow to at least twice what is in use.
 */
function mostMeasuredBytes({ plan, shapes, measuredOn }: Subject, connections: number): number {
  const peakBytes = plan?.observed.tidbMemory?.value.mid;
  if (peakBytes === undefined) return Number.POSITIVE_INFINITY;
  const hasRoom = peakBytes < earlyCollectionShare * defaultLimitShare * (shapes.tidb.memoryBytes ?? 0);
  return Math.round(
    ((hasRoom ? peakBytes / 2 : peakBytes) * measuredOn.tidb.count) / Math.max(1, connections),
  );
}
