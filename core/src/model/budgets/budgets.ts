/** Collects the budgets: what fills the memory of each machine and Pod, and the space of each disk. */

import { cached, groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import type { Interval } from '../../base/units/quantity';
import type { Description } from '../description/describe';
import { type Budget, budgetMark } from '../results/budget';
import { lazyBytes } from '../sizing/disk/part';
import { dayOfFigures, isExpected } from '../sizing/forecast/forecast';
import { lazyInterval } from '../sizing/intervals';
import type { SingleBudget } from '../sizing/own-budget';
import { spaceBudgetsOf } from './disk/space';
import { withAdvisedMemory } from './memory/advised';
import { memoryBudgetsOf } from './memory/loaded';

/** Returns the budgets of the present nodes, `month` months from now: memory first, then disks, each in file order. */
export function budgetsOf(described: Description, month: number): readonly SingleBudget[] {
  const budgets = [
    ...withAdvisedMemory(memoryBudgetsOf(described, month), described.demand),
    ...spaceBudgetsOf(described, month),
  ];
  if (month !== 0 || !isExpected(described.demand.forecast)) return budgets;
  // Both lists have the same order.
  const stated = budgetsOf(described, dayOfFigures);
  return budgets.map((budget, index) => {
    const before = stated[index];
    const isByEstimate =
      budgetMark(budget) === 'failed' && before !== undefined && budgetMark(before) !== 'failed';
    return isByEstimate ? { ...budget, isExpected: true } : budget;
  });
}

/** Groups the budgets with equal figures. The groups are in the order of their first budget. */
export function equalBudgets<AnyBudget extends SingleBudget>(
  budgets: readonly AnyBudget[],
): [AnyBudget, ...AnyBudget[]][] {
  // In a large cluster most budgets are copies of another budget. The copies share one `neededBytes` object, so the
  // key is computed only once for all of them.
  const keyCache = new Map<Interval, string>();
  return [...groupBy(budgets, (one) => cached(keyCache, one.neededBytes, () => groupingKeyOf(one))).values()];
}

/** Returns the budgets as the `size` command reports them: equal budgets are merged, and all figures are whole bytes. */
export function mergedBudgets(budgets: readonly SingleBudget[]): Budget[] {
  return equalBudgets(budgets).map((group) => {
    const [{ resource, scope, components, totalBytes, limitBytes, neededBytes, leastBytes, status, parts }] =
      group;
    const [
      { advisedBytes, isAdvisedByNeed, requestedBytes, isExpected: isByEstimate, guessedBytes, statedFill },
    ] = group;
    // `of` is the id of the instance that a part belongs to. `end` is the low, middle or high estimate.
    const roundedParts = parts.map(({ name, of, bytes }) => ({
      name,
      ...(of && { of }),
      bytes: lazyBytes((end) => bytes[end]),
    }));
    const midTotalBytes = sum(roundedParts.map(({ bytes }) => bytes.mid));
    return {
      resource,
      scope,
      count: group.length,
      components,
      totalBytes: totalBytes && Math.round(totalBytes),
      limitBytes: limitBytes && Math.round(limitBytes),
      neededBytes: lazyInterval((end) => (end === 'mid' ? midTotalBytes : Math.round(neededBytes[end]))),
      ...(resource === 'disk' && { leastBytes: leastBytes ?? 0 }),
      ...(advisedBytes && { advisedBytes }),
      ...(isAdvisedByNeed && { isAdvisedByNeed }),
      ...(requestedBytes && { requestedBytes }),
      ...(isByEstimate && { isExpected: isByEstimate }),
      ...(guessedBytes && { guessedBytes: Math.round(guessedBytes) }),
      ...(statedFill && { statedFill }),
      status,
      parts: roundedParts,
    };
  });
}

/** Returns a key that is equal for budgets with equal figures, whichever machine or disk they describe. */
function groupingKeyOf({
  resource,
  components,
  totalBytes,
  limitBytes,
  requestedBytes,
  status,
  parts,
}: SingleBudget): string {
  const bytes = parts.map(({ name, bytes }) => `${name} ${Math.round(bytes.mid)}`).sort();
  return `${resource} ${components} ${totalBytes} ${limitBytes} ${requestedBytes} ${status} ${bytes}`;
}
