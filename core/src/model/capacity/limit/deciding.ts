/** The limit that the present nodes reach first, with all of them up or after a failure of the plan. */

import { fewest } from '../../../base/collections/fewest';
import type { Component } from '../../results/resource';
import { type Demand, knowsLoad } from '../../sizing/demand';
import type { Outlook } from '../../sizing/work';
import { needsNodes, type Shortfall } from '../judge';

/** How far a limit is looked for, in months. */
export const monthsMost = 96;

/** The nodes of one component, as the judge sees them. */
export interface Judged {
  readonly component: Component;
  /** As `judgedUsages` gives them. Those of other components may be among them. */
  readonly usages: (demand: Demand, outlook: Outlook) => readonly Shortfall[];
}

export interface Deciding<One extends Judged = Judged> {
  readonly judged: One;
  /** In `month`, or else today. */
  readonly usage: Shortfall;
  /** The first month beyond the limit. */
  readonly month: number | null;
}

/** Undefined where no load is known. */
export function decidingOf<One extends Judged>(
  all: readonly One[],
  demand: Demand,
): Deciding<One> | undefined {
  return all
    .filter(({ component }) => knowsLoad(demand, component))
    .flatMap((judged) => firstOf(judged, demand) ?? [])
    .sort(
      (a, b) =>
        (a.month ?? Number.MAX_SAFE_INTEGER) - (b.month ?? Number.MAX_SAFE_INTEGER) ||
        closeness(b.usage) - closeness(a.usage),
    )[0];
}

/** The share of a resource in use, after the failure that makes it highest. */
export function useOf(
  { usages }: Judged,
  { component, resource }: Shortfall,
  demand: Demand,
  outlook: Outlook,
): number {
  // Where the copies are depends on how full the disks are.
  const works = demand.works.filter((work) => work.resource === resource || work.resource === 'disk-space');
  const own = usages({ ...demand, works }, outlook).filter(
    (one) => one.component === component && one.resource === resource,
  );
  return closest(own)?.scalable ?? 0;
}

/** Whether the plan says that the data or the queries grow. */
export function grows({ subject: { plan } }: Demand): boolean {
  return (plan?.workload.growth ?? plan?.workload.qpsGrowth) !== undefined;
}

/** Such disks may be full long before any other limit is reached. */
export function hasUnknownDisks({ subject: { workload, shapes } }: Demand): boolean {
  return workload.knowsData && shapes.tikv.diskBytes === undefined;
}

function firstOf<One extends Judged>(judged: One, demand: Demand): Deciding<One> | undefined {
  const usagesIn = (month: number) =>
    judged.usages(demand, { month, end: 'mid' }).filter(({ component }) => component === judged.component);
  const month =
    fewest((tried) => usagesIn(tried).some(needsNodes), 0, grows(demand) ? monthsMost : 0) ?? null;
  // Caches fill whatever memory there is, and a guess is near to nothing: both count only beyond their limits.
  const usage = closest(
    usagesIn(month ?? 0).filter((one) => needsNodes(one) || (one.resource !== 'memory' && !one.isAssumed)),
  );
  return usage && { judged, usage, month };
}

/** The usage that is nearest to its limit, or furthest beyond it. Of equal ones the first. */
function closest(usages: readonly Shortfall[]): Shortfall | undefined {
  const most = Math.max(...usages.map(closeness).filter(Number.isFinite));
  return most > 0 ? usages.find((usage) => closeness(usage) === most) : undefined;
}

function closeness({ scalable, limit }: Shortfall): number {
  return scalable / limit;
}
