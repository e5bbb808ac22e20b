/** Removes the differences between the stores' counts of leaders that come only from the size of the sample. */

import { sum } from '../../base/collections/sum';

/** PD moves no leader between two stores that differ by this many or fewer (`leaderTolerantSizeRatio`, twice). */
const toleratedLeaders = 10;

/** The balancer of the sample leaves differences of up to two simulated leaders, and a rounding error. */
const toleratedSampled = 2.5;

/**
 * Returns the counts with those that the sample cannot tell apart replaced by their mean. `weight` is the number of real
 * leaders for which a simulated one stands. A store without leaders keeps none.
 */
export function evenLeaders(counts: readonly number[], weight: number): number[] {
  const span = toleratedSampled * weight;
  if (span <= toleratedLeaders) return [...counts];
  const groups: number[][] = [];
  for (const count of counts.filter((one) => one > 0).sort((a, b) => a - b)) {
    const group = groups.at(-1);
    if (group?.[0] !== undefined && count - group[0] <= span) group.push(count);
    else groups.push([count]);
  }
  const means = new Map(
    groups.flatMap((group) => group.map((count) => [count, Math.round(sum(group) / group.length)] as const)),
  );
  return counts.map((count) => means.get(count) ?? count);
}
