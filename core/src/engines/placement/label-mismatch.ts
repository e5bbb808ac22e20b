/**
 * Explains why a placement rule cannot use a store. Either a constraint fails, or the store has an exclusive label.
 * Such a label, for example `engine`, reserves the store for the rules that name the label in a constraint.
 */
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
  const failedConstraint = constraints.find((one) => !matchesConstraint(store, one));
  if (failedConstraint !== undefined) return { kind: 'constraint', constraint: failedConstraint };
  const constraintKeys = new Set(constraints.map(({ key }) => key));
  const label = store.labels.find(({ key }) => isExclusiveLabel(key) && !constraintKeys.has(key));
  return { kind: 'exclusive', key: label?.key ?? '', value: label?.value ?? '' };
}
