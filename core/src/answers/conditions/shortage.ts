/** Says whether a verdict of `size` lacks capacity. */

import type { Unrendered } from '../../base/messages/rendered';
import type { AnswerOutcome, Condition, ConditionName, OutcomeStatus } from '../../model/results/outcome';

/** The conditions of `size` that more or larger nodes can cure. */
export const capacityConditions: readonly ConditionName[] = [
  'nodes',
  'machines',
  'memory',
  'disks',
  'load',
  'repair',
  'disk-speed',
  'tidb-cpu',
  'network',
  'pd-load',
  'hot-region',
];

/** Returns true for a status that is known not to be ok. */
export function isShortage(status: OutcomeStatus): boolean {
  return status === 'warning' || status === 'failed';
}

/** Returns true if a condition of capacity fails or warns. */
export function lacksCapacity({ conditions }: Pick<Unrendered<AnswerOutcome>, 'conditions'>): boolean {
  return conditions.some(isLackOfCapacity);
}

export function isLackOfCapacity({ what, status, guess }: Omit<Condition, 'reason'>): boolean {
  return capacityConditions.includes(what) && (isShortage(status) || guess !== undefined);
}
