/**
 * Tells whether a repair that fits by the mean shares ends in whatever order PD fills the disks. It does not if the last
 * free space is on stores that the remaining Regions may not use, because they have a replica there or near by.
 */

import { sum } from '../../../base/collections/sum';
import type { CopyRule } from '../../mean-shares/copy-rule';
import { uniqueLabelValue } from '../../mean-shares/unique-label';
import { onlyRuleOf } from '../copy-rules';
import { processesOf, type StoreWithCopies } from '../fleet';

/**
 * Returns true if every Region is sure to find a store. `freeBytes` gives a store's room below PD's limit, before the
 * repair and after it. With several rules, only PD's checkers can tell.
 */
export function endsInAnyOrder(
  placed: readonly StoreWithCopies[],
  rules: readonly CopyRule[],
  freeBytes: (store: StoreWithCopies) => Readonly<Record<'before' | 'after', number>>,
): boolean {
  const rule = onlyRuleOf(rules);
  if (rule === undefined) return false;
  const stores = placed.filter(({ process: store, held }) => store.component === 'tikv' && held > 0);
  const level = rule.isolationLevel.toLowerCase();
  const domains = new Set(stores.map(({ process: store }) => store.labels.get(level) ?? uniqueLabelValue));
  // With one isolated domain for each replica, any store of the domain can take any of its replicas.
  if (domains.size > 1 || !domains.has(uniqueLabelValue)) return domains.size <= rule.count;
  // A Region's other replicas rule out their own stores or machines, so more room must be left than those can have.
  const largest = Math.max(
    ...stores.map(
      (store) => freeBytes(store).before * (level === '' ? 1 : processesOf(store.group, 'tikv').length),
    ),
  );
  return sum(stores.map((store) => store.group.count * freeBytes(store).after)) > (rule.count - 1) * largest;
}
