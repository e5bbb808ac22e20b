/** Defines PD's operator: a list of steps that changes one Region. */
import type { Region } from './region';
import type { Step } from './step';

/** The kinds in PD's order. The first kind that an operator has decides which schedule limit it counts against. */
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
  readonly steps: readonly Step[];
}

/** Returns an operator for a Region. An operator of the kind `admin` is urgent. */
export function operatorOf(
  { id }: Region,
  description: string,
  kinds: readonly OperatorKind[],
  steps: readonly Step[],
): Operator {
  const all = operatorKinds.filter((kind) => kinds.includes(kind));
  return {
    description,
    regionId: id,
    kinds: all,
    priority: all.includes('admin') ? 'urgent' : 'medium',
    steps,
  };
}
