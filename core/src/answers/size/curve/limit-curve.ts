/** The use of the deciding resource over the coming months. The judge of the orders gives every point. */

import type { Language } from '../../../base/messages/message';
import type { Description } from '../../../model/description/describe';
import type { DecidingLimit, LimitCurve } from '../../../model/results/size-result';
import type { Demand, Outlook } from '../../../model/sizing/demand';
import { type Counter, countersOf } from '../count-nodes';
import { dateAfter } from '../dates';
import type { Order } from '../order';
import { closest, type Deciding, decidingOf, grows, monthsMost } from './deciding';
import { toDecidingLimit } from './wording';

interface CurveOptions {
  readonly horizon: number;
  readonly language: Language;
  readonly today?: string | undefined;
}

/** A curve has this many equal steps of whole months. */
const steps = 12;

/** The first limit of the present nodes, without a search for the nodes to add. */
export function decidingLimit(cluster: Description, language: Language): DecidingLimit | undefined {
  if (hasUnknownDisks(cluster.demand)) return undefined;
  const deciding = decidingOf(cluster, countersOf(cluster, cluster.demand));
  return (
    deciding && toDecidingLimit(deciding, useOf(deciding, cluster.demand, { month: 0, end: 'mid' }), language)
  );
}

/** The same with its curve. A component whose count a formula of the plan sets has none. */
export function limitCurve(
  cluster: Description,
  counters: readonly Counter[],
  orders: readonly Order[],
  { horizon, language, today }: CurveOptions,
): LimitCurve | null {
  const { demand } = cluster;
  const orderOf = ({ component }: Counter) => orders.find((order) => order.component === component);
  const judged = counters.filter((counter) => orderOf(counter)?.because !== null);
  // On shared machines several components lack the same cores, and more of one of them are enough.
  const short = judged.filter((counter) => orderOf(counter)?.short);
  if (short.length === 0 && hasUnknownDisks(demand)) return null;
  const deciding = decidingOf(cluster, short.length > 0 ? short : judged);
  if (deciding === undefined) return null;
  const { counter } = deciding;
  const ordered = short.length > 0 ? counter.smallest({ month: horizon, end: 'mid' }).counts : undefined;
  const points = (grows(demand) ? monthsOf(deciding, horizon) : [0]).map((month) => {
    const at = (end: Outlook['end']) => useOf(deciding, demand, { month, end });
    const mid = at('mid');
    return {
      month,
      date: dateAfter(today, month),
      use: { low: Math.min(mid, at('low')), mid, high: Math.max(mid, at('high')) },
      ...(ordered && { ordered: useOf(deciding, demand, { month, end: 'mid' }, ordered) }),
    };
  });
  return { ...toDecidingLimit(deciding, points[0]?.use.mid ?? 0, language, today), points };
}

/** Such disks may be full long before any other limit is reached. */
function hasUnknownDisks({ subject: { workload, shapes } }: Demand): boolean {
  return workload.knowsData && shapes.tikv.diskBytes === undefined;
}

/** Whole years that reach past the horizon and the limit. The months on both sides of the limit are among them. */
function monthsOf({ month }: Deciding, horizon: number): number[] {
  const years = Math.ceil(Math.max(horizon, Math.min(monthsMost, (month ?? 0) * 1.25), 1) / 12);
  const even = Array.from({ length: steps + 1 }, (_, step) => step * years);
  return [...new Set([...even, ...(month ? [month - 1, month] : [])])].sort((a, b) => a - b);
}

/** After the failure that makes it highest. */
function useOf(
  { counter: { search }, usage: { component, resource } }: Deciding,
  demand: Demand,
  outlook: Outlook,
  counts = search.today,
): number {
  // Where the copies are depends on how full the disks are.
  const works = demand.works.filter((work) => work.resource === resource || work.resource === 'disk-space');
  const usages = search.usages(counts, { ...demand, works }, outlook);
  return (
    closest(usages.filter((one) => one.component === component && one.resource === resource))?.scalable ?? 0
  );
}
