/**
 * Builds the headline of a simulation in which nothing happens but the plan's growth: how full the disks get, and when
 * to add nodes.
 */

import { remembered } from '../../base/collections/remembered';
import { type Message, message, tr } from '../../base/messages/message';
import type { Unrendered } from '../../base/messages/rendered';
import { monthMs, printShare } from '../../base/units/print';
import { placedFleetOf } from '../../model/capacity/assumed-domains';
import { judgedUsages } from '../../model/capacity/judge';
import { leastNodes } from '../../model/capacity/least-nodes';
import {
  firstReachedLimitOf,
  hasUnknownDisks,
  highestUseOf,
  type JudgedComponent,
} from '../../model/capacity/limit/deciding';
import { toDecidingLimit } from '../../model/capacity/limit/wording';
import type { OutcomeStatus } from '../../model/results/outcome';
import type { DecidingLimit } from '../../model/results/resource';
import type { SeriesPoint } from '../../model/results/simulation/writes-result';
import { dueText } from '../../model/results/size/dates';
import { componentNames } from '../../model/sizing/components';
import type { Ending } from './ending';

const headlines = {
  enough: { ...tr('The fullest disk goes from {from} to {to}'), short: tr('Disks go from {from} to {to}') },
  stays: tr('The fullest disk stays at {to}'),
  due: {
    ...tr('The fullest disk goes from {from} to {to}. Add {name} {due}'),
    short: tr('Add {name} {due}'),
  },
};

/**
 * Returns the first capacity limit that the growth reaches, as the `size` command's chart shows it. Undefined if the
 * data does not grow, or if the script has failures or operations.
 */
export const growthLimit = remembered(({ script }: Ending): Unrendered<DecidingLimit> | undefined => {
  const { start, steps, writing } = script;
  const { demand } = start;
  // `isPlanned` means that the plan's writes and growth continue throughout the simulation.
  const isOnlyGrowth = writing?.isPlanned && steps.length === 0 && demand.subject.plan?.workload.growth;
  if (!isOnlyGrowth || hasUnknownDisks(demand)) return undefined;
  const usages: JudgedComponent['usages'] = (grownDemand, outlook, way, usagesIn) =>
    judgedUsages(placedFleetOf(start), grownDemand, outlook, usagesIn, way);
  // The keys of `leastNodes` are the cluster's components.
  const deciding = firstReachedLimitOf(
    [...leastNodes(demand.subject).keys()].map((component) => ({ component, usages })),
    demand,
  );
  if (deciding === undefined || deciding.usage.isAssumed) return undefined;
  const { use, failure } = highestUseOf(deciding.judged, deciding.usage, demand, { month: 0, end: 'mid' });
  return toDecidingLimit(
    { ...deciding, usage: { ...deciding.usage, failure } },
    use,
    demand,
    demand.forecast.today,
  );
});

/** Returns true if the limit is reached before the simulation ends. */
export function isLimitReached(limit: Unrendered<DecidingLimit> | undefined, { horizonMs }: Ending): boolean {
  return limit !== undefined && limit.month !== null && limit.month * monthMs <= horizonMs;
}

/** The mark and the headlines for a simulation's writes, with the longest wording first. */
export interface WritesHeadline {
  readonly status: OutcomeStatus;
  readonly headlines: readonly Message[];
}

/** Returns a headline that says how the fullest disk changes, and by when nodes must be added. */
export function growthHeadline(
  limit: Unrendered<DecidingLimit>,
  series: readonly SeriesPoint[],
  ending: Ending,
): WritesHeadline {
  const { component, month, daysLeft } = limit;
  const fillText = (index: number) => printShare(series.at(index)?.fullest ?? 0);
  const isSteady = fillText(0).text === fillText(-1).text;
  const template = month !== null ? headlines.due : isSteady ? headlines.stays : headlines.enough;
  const due = dueText(daysLeft ?? 0, ending.script.start.demand.forecast.today);
  const args = { from: fillText(0), to: fillText(-1), name: componentNames[component], due };
  return { status: isLimitReached(limit, ending) ? 'warning' : 'ok', headlines: [message(template, args)] };
}
