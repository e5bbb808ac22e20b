/** Determines whether a cluster has or needs TiProxy and TiCDC, and what the plan says about their load. */

import type { CompanionRole } from '../../base/facts/hardware';
import { atLeast } from '../../base/facts/versions';
import type { Override } from '../../engines/formula/sheet';
import type { Plan } from '../../input/formats/plan/plan';
import { sources } from './assumptions';
import type { Subject } from './subject';

/** Returns the companions that the plan asks for. */
export function requestedCompanions(plan: Plan | undefined): ('tiproxy' | 'ticdc')[] {
  return [
    ...(plan?.proxy === undefined ? [] : (['tiproxy'] as const)),
    ...(plan?.workload.cdc === undefined ? [] : (['ticdc'] as const)),
  ];
}

/**
 * Returns true if the workload puts load on a companion. Any listed TiProxy carries all of the plan's queries,
 * whereas TiCDC has a load only if the plan gives one.
 */
export function carriesLoad({ plan, shapes }: Subject, role: CompanionRole): boolean {
  const hasListedProxy = role === 'tiproxy' && plan !== undefined && shapes.tiproxy.count > 0;
  return hasListedProxy || requestedCompanions(plan).some((asked) => asked === role);
}

/**
 * Returns the expressions that replace TiCDC's default formulas. The defaults treat all writes as changes, and assume
 * TiCDC v6.5 or later.
 */
export function changefeedOverrides({ cluster, plan }: Subject): Override[] {
  const changedRows = plan?.workload.cdc?.value;
  if (changedRows === undefined) return [];
  // Before v6.5, a TiCDC node handles fewer rows a second. Source: TiDB documentation, release-6.5.0.
  const oldThroughput = { name: 'ticdc_node_rows', expression: '4000/1 s', source: sources.topology };
  const versionOverrides = atLeast(cluster.version.value, 'v6.5.0') ? [] : [oldThroughput];
  if (changedRows === 'all') return versionOverrides;
  const expression = {
    low: `${changedRows.low}/1 s`,
    mid: `${changedRows.mid}/1 s`,
    high: `${changedRows.high}/1 s`,
  };
  return [
    ...versionOverrides,
    { name: 'changed_rows', expression, source: sources.plan },
    { name: 'changefeed_traffic', expression: 'changed_rows * row_bytes', source: sources.plan },
  ];
}
