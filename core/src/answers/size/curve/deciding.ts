/** The limit that the present nodes reach first, with all of them up or after a failure of the plan. */

import { fewest } from '../../../base/collections/fewest';
import { needsNodes, type Shortfall } from '../../../model/capacity/judge';
import type { Description } from '../../../model/description/describe';
import { type Demand, knowsLoad, type Outlook } from '../../../model/sizing/demand';
import { guessBehind } from '../../objectives/capacity';
import type { Counter } from '../count-nodes';

/** How far a limit is looked for, in months. */
export const monthsMost = 96;

export interface Deciding {
  readonly counter: Counter;
  /** In `month`, or else today. */
  readonly usage: Shortfall;
  /** The first month beyond the limit. */
  readonly month: number | null;
}

/** Undefined where no load is known, or where the first limit rests on a guess. */
export function decidingOf(cluster: Description, counters: readonly Counter[]): Deciding | undefined {
  const { demand } = cluster;
  const [first] = counters
    .filter(({ component }) => knowsLoad(demand, component))
    .flatMap((counter) => firstOf(counter, demand) ?? [])
    .sort(
      (a, b) =>
        (a.month ?? Number.MAX_SAFE_INTEGER) - (b.month ?? Number.MAX_SAFE_INTEGER) ||
        closeness(b.usage) - closeness(a.usage),
    );
  return first && guessBehind(cluster, first.usage) === undefined ? first : undefined;
}

/** Whether the plan says that the data or the queries grow. */
export function grows({ subject: { plan } }: Demand): boolean {
  return (plan?.workload.growth ?? plan?.workload.qpsGrowth) !== undefined;
}

function firstOf(counter: Counter, demand: Demand): Deciding | undefined {
  const { component, search } = counter;
  const outlook = (month: number): Outlook => ({ month, end: 'mid' });
  const isShort = (month: number) =>
    search
      .lacks(search.today, demand, outlook(month))
      .some((lack) => lack.component === component && 'resource' in lack);
  const month = fewest(isShort, 0, grows(demand) ? monthsMost : 0) ?? null;
  const usage = closest(
    search
      .usages(search.today, demand, outlook(month ?? 0))
      // Caches fill whatever memory there is: that is no shortage until the processes may take more.
      .filter((one) => one.component === component && (one.resource !== 'memory' || needsNodes(one))),
  );
  return usage && { counter, usage, month };
}

/** The usage that is nearest to its limit, or furthest beyond it. Of equal ones the first. */
export function closest(usages: readonly Shortfall[]): Shortfall | undefined {
  const most = Math.max(...usages.map(closeness).filter(Number.isFinite));
  return most > 0 ? usages.find((usage) => closeness(usage) === most) : undefined;
}

function closeness({ scalable, limit }: Shortfall): number {
  return scalable / limit;
}
