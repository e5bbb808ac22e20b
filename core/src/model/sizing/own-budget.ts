/** Defines the budget of one machine, Pod, disk or bucket, before equal budgets are merged. */

import { groupBy } from '../../base/collections/maps';
import { once } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import type { Interval } from '../../base/units/quantity';
import type { Instance } from '../../input/cluster/cluster';
import type { Budget, BudgetPart } from '../results/budget';
import type { Component } from '../results/resource';
import { componentOf } from './components';
import { lazily } from './intervals';

/** One budget. Ranges are sampled when `low` or `high` is read, so time-critical code should read only `mid`. */
export interface OwnBudget extends Omit<Budget, 'count'> {
  /** The instances that use the resource, in file order. */
  readonly instances: readonly Instance[];
}

/** Returns the components of these instances, each once. */
export function componentsOf(instances: readonly Instance[]): Component[] {
  return [...new Set(instances.flatMap((instance) => budgetComponentOf(instance) ?? []))];
}

function budgetComponentOf(instance: Instance): Component | undefined {
  const { role } = instance;
  return role === 'grafana' || role === 'alertmanager' ? 'monitoring' : componentOf(instance);
}

/**
 * Sums the parts. The errors of parts with the same name are correlated. Errors of different names are independent,
 * and add in quadrature.
 */
export function neededOf(parts: readonly Pick<BudgetPart, 'name' | 'bytes'>[]): Interval {
  const mid = sum(parts.map(({ bytes }) => bytes.mid));
  const byName = once(() => [...groupBy(parts, ({ name }) => name).values()]);
  const error = (end: 'low' | 'high') =>
    Math.hypot(...byName().map((same) => sum(same.map(({ bytes }) => bytes[end] - bytes.mid))));
  return lazily((end) => (end === 'mid' ? mid : end === 'low' ? mid - error(end) : mid + error(end)));
}
