/** Reads how many client connections the TiDB servers accept. */

import { sum } from '../../base/collections/sum';
import type { Cluster, Instance } from '../../input/cluster/cluster';
import { instanceSettings } from '../../input/config/instance-settings';

/**
 * Returns a function that gives a TiDB server's connection limit. The function returns undefined if the limit is
 * unset or 0, which both mean unlimited. Source: TiDB documentation, tidb-configuration-file:
 * `max-server-connections`, since v6.2.0 `instance.max_connections`.
 */
export function connectionLimits(cluster: Cluster): (server: Instance) => number | undefined {
  const settingsOf = instanceSettings(cluster, 'tidb');
  return (server) => {
    const { amount } = settingsOf(server);
    return amount('max-server-connections') || amount('instance.max_connections') || undefined;
  };
}

/** Returns the mean limit of the servers, or undefined unless each has a limit. */
export function meanConnectionLimit(cluster: Cluster): number | undefined {
  const limits = cluster.instances.filter(({ role }) => role === 'tidb').map(connectionLimits(cluster));
  if (limits.length === 0 || !limits.every((limit) => limit !== undefined)) return undefined;
  return sum(limits) / limits.length;
}
