/** Determines whether a cluster has or needs TiProxy and TiCDC, and what the plan says about their load. */

import type { CompanionRole } from '../../base/facts/hardware';
import { atLeast } from '../../base/facts/versions';
import type { Override } from '../../engines/formula/sheet';
import type { Plan } from '../../input/formats/plan/plan';
import { sources } from './assumptions';
import type { Subject } from './subject';

/** Returns the companions that the plan asks for. */
export function askedCompanions(plan: Plan | undefined): ('tiproxy' | 'ticdc')[] {
  return [
    ...(plan?.proxy === undefined ? [] : (['tiproxy'] as const)),
    ...(plan?.workload.cdc === undefined ? [] : (['ticdc'] as const)),
  ];
}

/**
 * Returns true if the workload puts load on a companion. All queries pass through a TiProxy, but only the plan says
 * what TiCDC reads.
 */
export function isLoaded({ plan, shapes }: Subject, role: CompanionRole): boolean {
  const isThere = role === 'tiproxy' && plan !== undefined && shapes.tiproxy.count > 0;
  return isThere || askedCompanions(plan).some((asked) => asked === role);
}

/** Returns the overrides for TiCDC. By default, the formulas treat all writes as changes, and assume TiCDC v6.5 or later. */
export function changefeedOverrides({ cluster, plan }: Subject): Override[] {
  const rows = plan?.workload.cdc?.value;
  if (rows === undefined) return [];
  // Source: TiDB documentation, release-6.5.0.
  const old = { name: 'ticdc_node_rows', expression: '4000/1 s', source: sources.topology };
  const ofVersion = atLeast(cluster.version.value, 'v6.5.0') ? [] : [old];
  if (rows === 'all') return ofVersion;
  const expression = { low: `${rows.low}/1 s`, mid: `${rows.mid}/1 s`, high: `${rows.high}/1 s` };
  return [
    ...ofVersion,
    { name: 'changed_rows', expression, source: sources.plan },
    { name: 'changefeed_traffic', expression: 'changed_rows * row_bytes', source: sources.plan },
  ];
}
