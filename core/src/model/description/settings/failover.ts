/** Models the automatic failover of TiDB Operator for TiKV stores that stay down. */

import { asMap, asScalar } from '../../../base/text/tree/walk';
import type { Cluster } from '../../../input/cluster/cluster';
import { findPath } from '../../../input/formats/keys';

/** The default of `maxFailoverCount`. */
const usualPods = 3;

/**
 * Returns the most Pods that the operator adds, one for each store that PD has shown as Down for five minutes.
 * Returns 0 without failover, as for the groups of version 2. Source: TiDB Operator, Automatic Failover.
 */
export function failoverPodsOf({ kind, root }: Cluster): number {
  if (kind !== 'tidbcluster') return 0;
  const text = asScalar(findPath(asMap(root), 'spec.tikv.maxFailoverCount')?.value)?.text;
  return text !== undefined && /^\d+$/.test(text) ? Number(text) : usualPods;
}
