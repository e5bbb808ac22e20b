/** Decides which stores match a rule's label constraints. Source: tikv/pd pkg/schedule/placement/label_constraint.go. */

import { rememberedPair } from '../../base/collections/remembered';
import type { LabelConstraint } from './model/rule';
import type { Store, StoreLabel } from './model/store';
import { labelValueIn } from './store/label';

/** Returns true if a store matches one constraint. Keys ignore case, values do not, and a missing label is empty. */
export function matchesConstraint(store: Store, constraint: LabelConstraint): boolean {
  return matches(constraint, store.labels);
}

const matches = rememberedPair(
  ({ key, op, values }: LabelConstraint, labels: readonly StoreLabel[]): boolean => {
    const value = labelValueIn(labels, key);
    switch (op) {
      case 'in':
        return value !== '' && values.includes(value);
      case 'notIn':
        return value === '' || !values.includes(value);
      case 'exists':
        return value !== '';
      case 'notExists':
        return value === '';
    }
  },
);

/** Returns true for a label that reserves its store for the rules that name the label. The key is case-sensitive. */
export function isExclusiveLabel(key: string): boolean {
  return key === 'engine' || key === 'exclusive' || key.startsWith('$');
}

const listMatches = rememberedPair(
  (constraints: readonly LabelConstraint[], labels: readonly StoreLabel[]): boolean => {
    const named = (key: string) => constraints.some((constraint) => constraint.key === key);
    return (
      labels.every(({ key }) => !isExclusiveLabel(key) || named(key)) &&
      constraints.every((constraint) => matches(constraint, labels))
    );
  },
);

/** Returns true if a store matches all constraints and they name all of its exclusive labels. False for an unknown store. */
export function matchesConstraints(
  store: Store | undefined,
  constraints: readonly LabelConstraint[],
): boolean {
  return store !== undefined && listMatches(constraints, store.labels);
}
