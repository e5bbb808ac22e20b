/** Computes the names of the Pods of a TidbCluster's component. */

import type { MapNode } from '../../../base/text/tree/node';
import { textAt } from '../../../base/text/tree/walk';

/** Returns the annotation in which `import` lists Pods whose names are not CLUSTER-COMPONENT-0 and so on. */
export function podsAnnotation(suffix: string): string {
  return `regionwise/${suffix}-pods`;
}

/**
 * Returns the names that an import has listed, and then names with ordinals from 0, skipping those in `delete-slots`
 * (TiDB Operator, GetPodOrdinalsFromReplicasAndDeleteSlots).
 */
export function podNames(cluster: string, suffix: string, count: number, annotations?: MapNode): string[] {
  const listed = textAt(annotations, podsAnnotation(suffix))?.match(/[^\s,]+/g) ?? [];
  const slots = textAt(annotations, `${suffix}.tidb.pingcap.com/delete-slots`)?.match(/-?\d+/g) ?? [];
  const deleted = new Set(slots.map(Number));
  const names = new Set(listed.slice(0, count));
  for (let ordinal = 0; names.size < count; ordinal++) {
    if (!deleted.has(ordinal)) names.add(`${cluster}-${suffix}-${ordinal}`);
  }
  return [...names];
}
