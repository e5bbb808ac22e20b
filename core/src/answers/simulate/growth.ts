/** Answers how full the disks get, and when to add nodes, for a simulation of only the plan's growth. */

import { remembered } from '../../base/collections/remembered';
import { type Message, message, tr } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import { monthMs, printShare } from '../../base/units/print';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import { judgedUsages, placedUsages } from '../../model/capacity/judge';
import { leastNodes } from '../../model/capacity/least-nodes';
import { decidingOf, hasUnknownDisks, type Judged, useOf } from '../../model/capacity/limit/deciding';
import { toDecidingLimit } from '../../model/capacity/limit/wording';
import type { OutcomeStatus } from '../../model/results/outcome';
import type { DecidingLimit } from '../../model/results/resource';
import type { SeriesPoint } from '../../model/results/writes-result';
import { componentNames } from '../../model/sizing/components';
import type { Ending } from './ending';

const headlines = {
  enough: tr('Disks go from {from} to {to}'),
  now: { ...tr('Disks go from {from} to {to}; add {name} now'), short: tr('Add {name} now') },
  fills: {
    ...tr('Disks go from {from} to {to}; a repair fills one from month {month}'),
    short: tr('Repair fills a disk from month {month}'),
  },
  later: {
    ...tr('Disks go from {from} to {to}; add {name} by month {month}'),
    short: tr('Add {name} by month {month}'),
  },
};

/** Returns the limit on the curve of `size`. Undefined if the data does not grow, or if the script has other steps. */
export const growthLimit = remembered((ending: Ending) => firstLimit(ending, placedUsages));

function firstLimit(
  { script }: Ending,
  usagesOf: typeof judgedUsages,
): Unrendered<DecidingLimit> | undefined {
  const { start, steps, writing } = script;
  const { demand } = start;
  const isGrowth = writing?.isPlanned && steps.length === 0 && demand.subject.plan?.workload.growth;
  if (!isGrowth || hasUnknownDisks(demand)) return undefined;
  const usages: Judged['usages'] = (asked, outlook) => usagesOf(placedFleetOf(start), asked, outlook);
  const deciding = decidingOf(
    [...leastNodes(demand.subject).keys()].map((component) => ({ component, usages })),
    demand,
  );
  if (deciding === undefined || deciding.usage.isAssumed) return undefined;
  const use = useOf(deciding.judged, deciding.usage, demand, { month: 0, end: 'mid' });
  return toDecidingLimit(deciding, use, demand);
}

/** Returns true if the limit is reached before the simulation ends. */
export function isReached(limit: Unrendered<DecidingLimit> | undefined, { horizonMs }: Ending): boolean {
  return limit !== undefined && limit.month !== null && limit.month * monthMs <= horizonMs;
}

/** The mark and the headlines for a simulation's writes, with the longest wording first. */
export interface WritesHeadline {
  readonly status: OutcomeStatus;
  readonly headlines: readonly Message[];
}

/** Returns a headline that says how the fullest disk changes, and in which month the limit is reached. */
export function growthHeadline(
  limit: Unrendered<DecidingLimit>,
  series: readonly SeriesPoint[],
  ending: Ending,
): WritesHeadline {
  // The curve can pass its limit before `size` orders nodes.
  const order = firstLimit(ending, judgedUsages) ?? limit;
  const isEarlier = isReached(limit, ending) && !isReached(order, ending);
  const { component, month } = isEarlier ? limit : order;
  const fill = (at: number) => printShare(series.at(at)?.fullest ?? 0);
  const template = isEarlier
    ? headlines.fills
    : month === null
      ? headlines.enough
      : month === 0
        ? headlines.now
        : headlines.later;
  const args = { from: fill(0), to: fill(-1), name: componentNames[component], month: month ?? 0 };
  return { status: isReached(limit, ending) ? 'warning' : 'ok', headlines: [message(template, args)] };
}
