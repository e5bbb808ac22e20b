/** PD's operator: the steps that bring one Region from a state to a better one. */
import type { Region } from './region';
import type { Step } from './step';

/** In PD's order, in which the first that an operator has decides which limit counts it. */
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

/** Low to urgent; one of a higher level takes the place of one that runs on the same Region. */
export type PriorityLevel = 'low' | 'medium' | 'high' | 'urgent';

export interface Operator {
  readonly description: string;
  readonly regionId: number;
  /** In the order of `operatorKinds`; empty where PD says "unknown". */
  readonly kinds: readonly OperatorKind[];
  readonly priority: PriorityLevel;
  readonly steps: readonly Step[];
}

/** Returns an operator for a Region. What an administrator asks for is urgent. */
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
