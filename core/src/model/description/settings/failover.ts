/** Models the automatic failover of TiDB Operator for TiKV stores that stay down. */

import { asMap, asScalar } from '../../../base/text/tree/walk';
import type { Cluster } from '../../../input/cluster/cluster';
import { findPath } from '../../../input/formats/keys';

/** The default of `maxFailoverCount`. */
const defaultMaxFailoverCount = 3;

/**
 * Returns the largest number of Pods that TiDB Operator adds. It adds one Pod for each store that PD has shown as
 * Down for five minutes. Returns 0 unless the file is a TidbCluster manifest: TiUP and TiDB Operator 2 have no
 * failover. Source: TiDB Operator, Automatic Failover.
 */
export function failoverPodsOf({ kind, root }: Cluster): number {
  if (kind !== 'tidbcluster') return 0;
  const text = asScalar(findPath(asMap(root), 'spec.tikv.maxFailoverCount')?.value)?.text;
  return text !== undefined && /^\d+$/.test(text) ? Number(text) : defaultMaxFailoverCount;
}
