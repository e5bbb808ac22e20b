/** PD's operator: the steps that bring one Region from a state to a better one. */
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

const bits = new Map(operatorKinds.map((kind, at) => [kind, 1 << at]));

/** The kinds of both, each once, in PD's order. */
export function joinKinds(...lists: readonly (readonly OperatorKind[])[]): readonly OperatorKind[] {
  let joined = 0;
  for (const list of lists) for (const kind of list) joined |= bits.get(kind) ?? 0;
  return operatorKinds.filter((_, at) => (joined & (1 << at)) !== 0);
}
