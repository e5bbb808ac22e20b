/** Computes the load of the queries that run in TiFlash, as a plan has measured or described it. */

import type { Override } from '../../../engines/formula/sheet';
import type { AnalyticQuery, Plan } from '../../../input/formats/plan/plan';
import { sources } from '../assumptions';
import type { IntervalEnd } from '../intervals';

/** The keys of the plan's `observed` section that measure TiFlash, each with the resource that it measures. */
export const tiflashMeasures = [
  ['tiflashCpu', 'cpu'],
  ['tiflashDiskBandwidth', 'disk-bandwidth'],
  ['tiflashNetwork', 'network'],
] as const;

/** Returns true if the plan says how much CPU the queries of TiFlash use. */
export function knowsTiflashCpu(plan: Plan | undefined): boolean {
  return plan?.observed.tiflashCpu !== undefined || (plan?.workload.analytics.length ?? 0) > 0;
}

/** Returns true if the plan gives any load for TiFlash's queries. */
export function hasTiflashQueries(plan: Plan | undefined): boolean {
  return (
    (plan?.workload.analytics.length ?? 0) > 0 ||
    tiflashMeasures.some(([key]) => plan?.observed[key]?.value.mid)
  );
}

/** Returns the formulas for the cores that `workload.analytics` needs: on average, and to meet the tightest deadline. */
export function analyticOverrides(plan: Plan | undefined): Override[] {
  const queries = plan?.workload.analytics ?? [];
  if (queries.length === 0) return [];
  const averageTerms = (end: IntervalEnd) =>
    queries.flatMap((query) =>
      query.perHour ? `${query.perHour.value[end]} * ${cpuTimeOf(query, end)} / (1 h)` : [],
    );
  const deadlineTerms = (end: IntervalEnd) =>
    queries.flatMap((query) =>
      query.within
        ? `${query.atOnce?.value ?? 1} * ${cpuTimeOf(query, end)} / (${query.within.value.mid / 1000} s)`
        : [],
    );
  return [
    ...overrideFromTerms('tiflash_query_cores', averageTerms, (terms) => `(${terms.join(' + ')})`),
    ...overrideFromTerms('tiflash_deadline_cores', deadlineTerms, (terms) => `max(${terms.join(', ')}, 0)`),
  ];
}

/** Returns an override of the formula `name`, whose expression joins the terms. Without terms, the list is empty. */
function overrideFromTerms(
  name: string,
  termsAt: (end: IntervalEnd) => string[],
  join: (terms: string[]) => string,
): Override[] {
  if (termsAt('mid').length === 0) return [];
  const expressionAt = (end: IntervalEnd) => `${join(termsAt(end))} * 1 cores`;
  const [low, mid, high] = [expressionAt('low'), expressionAt('mid'), expressionAt('high')];
  return [{ name, expression: low === high ? mid : { low, mid, high }, source: sources.plan }];
}

/** Returns the CPU time of one query as an expression. */
function cpuTimeOf({ cpuTime, rows, costPerQuery }: AnalyticQuery, end: IntervalEnd): string {
  if (cpuTime !== undefined) return `${cpuTime.value[end] / 1000} s`;
  // The formulas give the scan time for a million rows.
  return `${(rows?.value[end] ?? 0) / 1e6} * ${costPerQuery?.value ?? 'typical'}_scan_time * scan_time_error`;
}
