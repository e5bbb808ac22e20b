/** Explains why a rule may not use a store: a constraint fails, or the rule does not name an exclusive label. */
import { isExclusiveLabel, matchesConstraint, matchesConstraints } from './label-constraint';
import type { LabelConstraint } from './model/rule';
import type { Store } from './model/store';

/** The reason why a store does not match a rule. */
export type Mismatch =
  | { readonly kind: 'constraint'; readonly constraint: LabelConstraint }
  /** The store has an exclusive label that the rule does not name. */
  | { readonly kind: 'exclusive'; readonly key: string; readonly value: string };

/** Returns the first reason for a mismatch, or undefined if the store matches. */
export function mismatchOf(store: Store, constraints: readonly LabelConstraint[]): Mismatch | undefined {
  if (matchesConstraints(store, constraints)) return undefined;
  const constraint = constraints.find((one) => !matchesConstraint(store, one));
  if (constraint !== undefined) return { kind: 'constraint', constraint };
  const named = new Set(constraints.map(({ key }) => key));
  const label = store.labels.find(({ key }) => isExclusiveLabel(key) && !named.has(key));
  return { kind: 'exclusive', key: label?.key ?? '', value: label?.value ?? '' };
}
