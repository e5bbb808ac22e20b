/** Chooses the cause of a purchase: of the resources that some nodes lack, the one that runs short first. */

import { monthDays } from '../../../base/units/day';
import { hasGrowth } from '../../../model/capacity/limit/deciding';
import type { Resource } from '../../../model/results/resource';
import type { Demand } from '../../../model/sizing/demand';
import type { NodeCounter } from '../count-nodes';
import type { Counts } from '../node-sets';

/** Returns the resources that the counter's component lacks with these counts in `month`, the scarcest first. */
export function scarceResources(
  { component, search }: NodeCounter,
  counts: Counts,
  demand: Demand,
  month: number,
): Resource[] {
  const lacks = search.lacks(counts, demand, { month, end: 'mid' });
  return [
    ...new Set(
      lacks.flatMap((lack) => (lack.component === component && 'resource' in lack ? lack.resource : [])),
    ),
  ];
}

/**
 * Returns the resource that runs short first with these counts, or undefined if none does by `month`. Of those that run
 * short on one day, the earlier of the `candidates` wins. By default, these are all that are lacking in `month`.
 */
export function firstScarce(
  counter: NodeCounter,
  counts: Counts,
  demand: Demand,
  month: number,
  candidates: readonly Resource[] = scarceResources(counter, counts, demand, month),
): Resource | undefined {
  const { data, queries } = demand.forecast;
  // The load is a running peak, so a resource that is short stays short.
  let [enough, short] = [Math.min(data.firstDay, queries.firstDay) - 1, Math.ceil(month * monthDays)];
  let left = [...new Set(candidates)];
  while (left.length > 1 && short - enough > 1 && hasGrowth(demand)) {
    const day = Math.floor((enough + short) / 2);
    const scarce = scarceResources(counter, counts, demand, day / monthDays);
    const earlier = left.filter((resource) => scarce.includes(resource));
    if (earlier.length > 0) [left, short] = [earlier, day];
    else enough = day;
  }
  return left[0];
}
