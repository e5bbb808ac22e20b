/**
 * Defines the budget of one machine, Pod, disk or S3 bucket. An answer later merges equal budgets into one `Budget`
 * with a `count`.
 */

import { groupBy } from '../../base/collections/maps';
import { sum } from '../../base/collections/sum';
import type { Interval } from '../../base/units/quantity';
import type { Instance } from '../../input/cluster/cluster';
import type { Budget, BudgetPart } from '../results/budget';
import type { Component } from '../results/resource';
import { componentOf } from './components';
import { lazyInterval } from './intervals';

/**
 * The budget of a single resource. The `low` and `high` ends of its sizes are computed lazily by random sampling, so
 * time-critical code should read only `mid`.
 */
export interface SingleBudget extends Omit<Budget, 'count'> {
  /** The instances that use the resource, in file order. */
  readonly instances: readonly Instance[];
}

/** Returns the components of these instances, each once. */
export function componentsOf(instances: readonly Instance[]): Component[] {
  return [...new Set(instances.flatMap((instance) => budgetComponentOf(instance) ?? []))];
}

/** Returns the component under which a budget lists an instance. Grafana and Alertmanager count as monitoring. */
function budgetComponentOf(instance: Instance): Component | undefined {
  const { role } = instance;
  return role === 'grafana' || role === 'alertmanager' ? 'monitoring' : componentOf(instance);
}

/** The parts of memory that are all small together on a store at rest. Source: `tools/conformance/measurements/cache`. */
const emptyAtRest: readonly BudgetPart['name'][] = ['memtables', 'raft', 'caches'];

/**
 * Returns the bytes that the parts need together. Parts with the same name err in the same direction, so their errors
 * are summed. Errors of differently named parts are independent, and combine as the root of their summed squares.
 */
export function neededOf(parts: readonly Pick<BudgetPart, 'name' | 'bytes'>[]): Interval {
  const mid = sum(parts.map(({ bytes }) => bytes.mid));
  const error = (end: 'low' | 'high') =>
    Math.hypot(
      ...[
        ...groupBy(parts, ({ name }) =>
          end === 'low' && emptyAtRest.includes(name) ? 'at rest' : name,
        ).values(),
      ].map((together) => sum(together.map(({ bytes }) => bytes[end] - bytes.mid))),
    );
  return lazyInterval((end) => (end === 'mid' ? mid : end === 'low' ? mid - error(end) : mid + error(end)));
}
