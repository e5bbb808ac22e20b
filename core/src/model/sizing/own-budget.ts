/** The budget of one machine, Pod, disk or bucket, before equal ones are merged. */

import { groupBy } from '../../base/collections/maps';
import { once } from '../../base/collections/remembered';
import { sum } from '../../base/collections/sum';
import type { Interval } from '../../base/units/quantity';
import type { Instance } from '../../input/cluster/cluster';
import type { Budget, BudgetPart } from '../results/budget';
import type { Component } from '../results/resource';
import { componentOf } from './components';
import { lazily } from './intervals';

/** Ranges are sampled when `low` or `high` is read. Read only `mid` where time counts. */
export interface OwnBudget extends Omit<Budget, 'count'> {
  /** What runs on it, in the order of the file. */
  readonly instances: readonly Instance[];
}

/** What runs there, each once. */
export function componentsOf(instances: readonly Instance[]): Component[] {
  return [...new Set(instances.flatMap((instance) => budgetComponentOf(instance) ?? []))];
}

function budgetComponentOf(instance: Instance): Component | undefined {
  const { role } = instance;
  return role === 'grafana' || role === 'alertmanager' ? 'monitoring' : componentOf(instance);
}

/** The sum of parts. Parts of one name err together. Those of different names err independently, and add by squares. */
export function neededOf(parts: readonly Pick<BudgetPart, 'name' | 'bytes'>[]): Interval {
  const mid = sum(parts.map(({ bytes }) => bytes.mid));
  const byName = once(() => [...groupBy(parts, ({ name }) => name).values()]);
  const error = (end: 'low' | 'high') =>
    Math.hypot(...byName().map((same) => sum(same.map(({ bytes }) => bytes[end] - bytes.mid))));
  return lazily((end) => (end === 'mid' ? mid : end === 'low' ? mid - error(end) : mid + error(end)));
}
