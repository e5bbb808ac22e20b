/** Decides which stores match a rule's label constraints. Source: tikv/pd pkg/schedule/placement/label_constraint.go. */

import { rememberedPair } from '../../base/collections/remembered';
import type { LabelConstraint } from './model/rule';
import type { Store, StoreLabel } from './model/store';
import { labelValueIn } from './store/label';

/**
 * Returns true if a store matches one constraint. Case is ignored in keys, but matters in values. A missing label
 * counts as an empty value.
 */
export function matchesConstraint(store: Pick<Store, 'labels'>, constraint: LabelConstraint): boolean {
  return cachedMatchesConstraint(constraint, store.labels);
}

const cachedMatchesConstraint = rememberedPair(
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

/**
 * Returns true for an exclusive label. A rule may use a store with such a label only if one of the rule's constraints
 * names the label. Case matters in this key.
 */
export function isExclusiveLabel(key: string): boolean {
  return key === 'engine' || key === 'exclusive' || key.startsWith('$');
}

const cachedMatchesAll = rememberedPair(
  (constraints: readonly LabelConstraint[], labels: readonly StoreLabel[]): boolean => {
    const isNamedByConstraint = (key: string) => constraints.some((constraint) => constraint.key === key);
    return (
      labels.every(({ key }) => !isExclusiveLabel(key) || isNamedByConstraint(key)) &&
      constraints.every((constraint) => cachedMatchesConstraint(constraint, labels))
    );
  },
);

/**
 * Returns true if a store matches all constraints, and each exclusive label of the store is named by a constraint.
 * Returns false for an unknown store.
 */
export function matchesConstraints(
  store: Pick<Store, 'labels'> | undefined,
  constraints: readonly LabelConstraint[],
): boolean {
  return store !== undefined && cachedMatchesAll(constraints, store.labels);
}
