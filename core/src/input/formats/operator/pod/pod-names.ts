/** Computes the names of the Pods of a TidbCluster's component. */

import type { MapNode } from '../../../../base/text/tree/node';
import { textAt } from '../../../../base/text/tree/walk';

/**
 * Returns the annotation key under which `import` lists Pods with irregular names. A regular name is
 * `<cluster>-<suffix>-<ordinal>`, such as `db-tikv-0`.
 */
export function podsAnnotation(suffix: string): string {
  return `regionwise/${suffix}-pods`;
}

/**
 * Returns `count` names: first those that the `import` command listed, and then regular names from ordinal 0.
 * Ordinals in the `delete-slots` annotation are skipped (TiDB Operator, GetPodOrdinalsFromReplicasAndDeleteSlots).
 */
export function podNames(cluster: string, suffix: string, count: number, annotations?: MapNode): string[] {
  const importedNames = textAt(annotations, podsAnnotation(suffix))?.match(/[^\s,]+/g) ?? [];
  const slots = textAt(annotations, `${suffix}.tidb.pingcap.com/delete-slots`)?.match(/-?\d+/g) ?? [];
  const deletedOrdinals = new Set(slots.map(Number));
  const names = new Set(importedNames.slice(0, count));
  for (let ordinal = 0; names.size < count; ordinal++) {
    if (!deletedOrdinals.has(ordinal)) names.add(`${cluster}-${suffix}-${ordinal}`);
  }
  return [...names];
}
