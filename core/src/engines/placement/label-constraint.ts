/** Which stores a rule may use. Source: tikv/pd pkg/schedule/placement/label_constraint.go. */

import { rememberedPair } from '../../base/collections/remembered';
import type { LabelConstraint } from './model/rule';
import type { Store, StoreLabel } from './model/store';
import { labelValueIn } from './store/label';

/** One constraint alone: the key without case, the values with case; a missing label is the empty value. */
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

/** A store with such a label is used only by rules that name the label; the case of the key counts. */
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

/** All of a list, and no exclusive label that the list does not name. A store that PD does not know never matches. */
export function matchesConstraints(
  store: Store | undefined,
  constraints: readonly LabelConstraint[],
): boolean {
  return store !== undefined && listMatches(constraints, store.labels);
}
