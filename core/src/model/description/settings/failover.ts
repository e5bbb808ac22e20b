/** Reads the settings of TiDB Operator's automatic failover. Source: TiDB Operator, Automatic Failover. */

import { readInteger } from '../../../base/text/tree/scalar';
import { scalarAt } from '../../../base/text/tree/walk';
import type { Cluster } from '../../../input/cluster/cluster';
import type { PodSet } from '../../../input/cluster/pod-set';

/** The default of `maxFailoverCount`. Source: pkg/apis/pingcap/v1alpha1/defaulting/tidbcluster.go. */
const defaultMaxFailoverCount = 3;

/** How long a member must be unhealthy, or a store Down, before TiDB Operator adds a Pod for it. */
export const failoverPeriodMs = 5 * 60_000;

/** Returns the most Pods that TiDB Operator adds to a set. Version 2 has no failover. */
export function maxFailoverCountOf({ kind }: Cluster, { role, pods }: PodSet): number {
  if (kind !== 'tidbcluster' || !['pd', 'tikv', 'tidb', 'tiflash'].includes(role)) return 0;
  const written = scalarAt(pods, 'maxFailoverCount');
  const parsed = written && readInteger(written, 'kubernetes');
  return parsed?.ok ? Math.max(0, parsed.value) : defaultMaxFailoverCount;
}

/** Returns the most Pods that TiDB Operator adds for TiKV stores that stay Down. */
export function failoverPodsOf(cluster: Cluster): number {
  const set = cluster.kubernetes?.podSets.find(({ role }) => role === 'tikv');
  return set ? maxFailoverCountOf(cluster, set) : 0;
}
