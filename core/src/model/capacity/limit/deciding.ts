/**
 * Finds the deciding limit: the one that the present nodes reach first, with all nodes up or after a failure in the
 * plan.
 */

import { fewest } from '../../../base/collections/fewest';
import type { Component } from '../../results/resource';
import { type Demand, knowsLoad } from '../../sizing/demand';
import type { Outlook } from '../../sizing/work';
import { needsNodes, type Shortfall } from '../judge';

/** The number of months over which a limit is searched for. */
export const monthsMost = 96;

/** The nodes of one component, as the capacity judge sees them. */
export interface Judged {
  readonly component: Component;
  /** Returns the usages as `judgedUsages` does. The list may include other components. */
  readonly usages: (demand: Demand, outlook: Outlook) => readonly Shortfall[];
}

export interface Deciding<One extends Judged = Judged> {
  readonly judged: One;
  /** The usage in `month`, or today if `month` is null. */
  readonly usage: Shortfall;
  /** The first month beyond the limit, or null if the limit is not reached. */
  readonly month: number | null;
}

/** Returns the limit that is reached first, or undefined if no load is known. */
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

/** Returns the fraction of a resource in use, after the failure that makes it highest. */
export function useOf(
  { usages }: Judged,
  { component, resource }: Shortfall,
  demand: Demand,
  outlook: Outlook,
): number {
  // Keep the disk space, because the placement of the copies depends on how full the disks are.
  const works = demand.works.filter((work) => work.resource === resource || work.resource === 'disk-space');
  const own = usages({ ...demand, works }, outlook).filter(
    (one) => one.component === component && one.resource === resource,
  );
  return closest(own)?.scalable ?? 0;
}

/** Returns true if the plan says that the data or the queries grow. */
export function grows({ subject: { plan } }: Demand): boolean {
  return (plan?.workload.growth ?? plan?.workload.qpsGrowth) !== undefined;
}

/**
 * Returns true if the data is known and TiKV's disks are not. Such disks may fill long before any other limit is
 * reached.
 */
export function hasUnknownDisks({ subject: { workload, shapes } }: Demand): boolean {
  return workload.knowsData && shapes.tikv.diskBytes === undefined;
}

function firstOf<One extends Judged>(judged: One, demand: Demand): Deciding<One> | undefined {
  const usagesIn = (month: number) =>
    judged.usages(demand, { month, end: 'mid' }).filter(({ component }) => component === judged.component);
  const month =
    fewest((tried) => usagesIn(tried).some(needsNodes), 0, grows(demand) ? monthsMost : 0) ?? null;
  // Memory and guessed capacities count only beyond their limits: caches fill any memory, and being near a guess
  // means nothing.
  const usage = closest(
    usagesIn(month ?? 0).filter((one) => needsNodes(one) || (one.resource !== 'memory' && !one.isAssumed)),
  );
  return usage && { judged, usage, month };
}

/** Returns the usage that is highest relative to its limit. On a tie, the first wins. */
function closest(usages: readonly Shortfall[]): Shortfall | undefined {
  const most = Math.max(...usages.map(closeness).filter(Number.isFinite));
  return most > 0 ? usages.find((usage) => closeness(usage) === most) : undefined;
}

function closeness({ scalable, limit }: Shortfall): number {
  return scalable / limit;
}
