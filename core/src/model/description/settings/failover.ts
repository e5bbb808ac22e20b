/** What TiDB Operator does by itself for TiKV stores that stay away. */

import { asMap, asScalar } from '../../../base/text/tree/walk';
import type { Cluster } from '../../../input/cluster/cluster';
import { findPath } from '../../../input/formats/keys';

/** `maxFailoverCount` where the manifest does not say it. */
const usualPods = 3;

/**
 * Pods that the operator adds, one for each store that PD has called Down for five minutes; 0 without it. Source: TiDB
 * Operator, Automatic Failover; the groups of version 2 have none.
 */
export function failoverPodsOf({ kind, root }: Cluster): number {
  if (kind !== 'tidbcluster') return 0;
  const text = asScalar(findPath(asMap(root), 'spec.tikv.maxFailoverCount')?.value)?.text;
  return text !== undefined && /^\d+$/.test(text) ? Number(text) : usualPods;
}
