/** Defines PD's operator: a list of steps that changes one Region. */
import type { Region } from './region';
import type { OperatorStep } from './step';

/**
 * The kinds of operators, in PD's order. An operator can have several kinds. The one that comes first in this list
 * decides which schedule limit it counts against.
 */
export const operatorKinds = [
  'admin',
  'affinity',
  'merge',
  'range',
  'replica',
  'split',
  'hot-region',
  'region',
  'leader',
  'witness-leader',
  'witness',
  'split-scatter',
] as const;
export type OperatorKind = (typeof operatorKinds)[number];

/** An operator with a higher priority replaces a running operator on the same Region. */
export type PriorityLevel = 'low' | 'medium' | 'high' | 'urgent';

export interface Operator {
  readonly description: string;
  readonly regionId: number;
  /** In the order of `operatorKinds`. Empty for the kind that PD calls "unknown". */
  readonly kinds: readonly OperatorKind[];
  readonly priority: PriorityLevel;
  readonly steps: readonly OperatorStep[];
}

/** Returns an operator for a Region. An operator of the kind `admin` is urgent. */
export function operatorOf(
  { id }: Region,
  description: string,
  kinds: readonly OperatorKind[],
  steps: readonly OperatorStep[],
): Operator {
  const orderedKinds = operatorKinds.filter((kind) => kinds.includes(kind));
  return {
    description,
    regionId: id,
    kinds: orderedKinds,
    priority: orderedKinds.includes('admin') ? 'urgent' : 'medium',
    steps,
  };
}
