/** Collects the budgets: what fills the memory of each machine and Pod, and the space of each disk. */

import { cached, groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import type { Interval } from '../../base/units/quantity';
import type { Description } from '../description/describe';
import type { Budget } from '../results/budget';
import { bytesBy } from '../sizing/disk/part';
import { lazily } from '../sizing/intervals';
import type { OwnBudget } from '../sizing/own-budget';
import { spaceBudgetsOf } from './disk/space';
import { memoryBudgetsOf } from './memory/loaded';

/** Returns the budgets of the present nodes, `month` months from now: memory first, then disks, each in file order. */
export function budgetsOf(described: Description, month: number): readonly OwnBudget[] {
  return [...memoryBudgetsOf(described, month), ...spaceBudgetsOf(described, month)];
}

/** Groups the budgets with equal figures, in the order of their first occurrence. */
export function equalBudgets<One extends OwnBudget>(budgets: readonly One[]): [One, ...One[]][] {
  // Copies of a budget share one `neededBytes` object, so it is a cheap cache key. In a large cluster most budgets
  // are copies.
  const keys = new Map<Interval, string>();
  return [...groupBy(budgets, (one) => cached(keys, one.neededBytes, () => figuresOf(one))).values()];
}

/** Returns the budgets as `size` reports them: equal budgets are merged, and all figures are whole bytes. */
export function mergedBudgets(budgets: readonly OwnBudget[]): Budget[] {
  return equalBudgets(budgets).map((equal) => {
    const [{ resource, scope, components, totalBytes, limitBytes, neededBytes, leastBytes, status, parts }] =
      equal;
    const whole = parts.map(({ name, of, bytes }) => ({
      name,
      ...(of && { of }),
      bytes: bytesBy((end) => bytes[end]),
    }));
    const mid = sum(whole.map(({ bytes }) => bytes.mid));
    return {
      resource,
      scope,
      count: equal.length,
      components,
      totalBytes: totalBytes && Math.round(totalBytes),
      limitBytes: limitBytes && Math.round(limitBytes),
      neededBytes: lazily((end) => (end === 'mid' ? mid : Math.round(neededBytes[end]))),
      ...(resource === 'disk' && { leastBytes: leastBytes ?? 0 }),
      status,
      parts: whole,
    };
  });
}

function figuresOf({ resource, components, totalBytes, limitBytes, status, parts }: OwnBudget): string {
  const bytes = parts.map(({ name, bytes }) => `${name} ${Math.round(bytes.mid)}`).sort();
  return `${resource} ${components} ${totalBytes} ${limitBytes} ${status} ${bytes}`;
}
