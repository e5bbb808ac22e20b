/** Selects one cluster among those that a Prometheus monitors. */

import { type Message, message } from '../../../base/messages/message';
import { messages } from './messages';
import type { MetricSeries, QuerySteps } from './query';

export interface MonitoredCluster {
  /** The labels that select the cluster's metrics. */
  readonly labels: Readonly<Record<string, string>>;
  /** The namespace of a cluster that TiDB Operator manages. */
  readonly namespace: string | undefined;
  readonly name: string | undefined;
}

/**
 * The labels that name a cluster. TiDB Operator sets `tidb_cluster`. TiUP's label `cluster` appears only if one
 * Prometheus collects from several clusters.
 */
const namingLabels = ['k8s_cluster', 'tidb_cluster', 'cluster'];

/**
 * Returns the cluster called `wantedName`, or the only cluster if no name is given. Otherwise returns a message that
 * lists the clusters. Each `yield` sends a query to Prometheus and receives its series.
 */
export function* chooseCluster(wantedName: string | undefined): QuerySteps<MonitoredCluster | Message> {
  const metrics = '{__name__=~"tidb_server_maxprocs|tidb_executor_statement_total|tikv_store_size_bytes"}';
  const series = yield { query: `count by (${namingLabels.join(', ')}, kubernetes_namespace) (${metrics})` };
  if (series.length === 0) return message(messages.noData);
  const labelsByName = new Map(series.map(({ labels }) => [nameOf(labels), labels]));
  const names = [...labelsByName.keys()].sort();
  const nameList = names.map((name) => name || '""').join(', ');
  // Look for `wantedName` among the full names first, and then among the values of `tidb_cluster` and `cluster`.
  const [labels, secondMatch] =
    wantedName !== undefined && labelsByName.has(wantedName)
      ? [labelsByName.get(wantedName)]
      : [...labelsByName.values()].filter(
          ({ cluster, tidb_cluster }) =>
            wantedName === undefined || [tidb_cluster, cluster].includes(wantedName),
        );
  if (secondMatch !== undefined) return message(messages.severalClusters, { names: nameList });
  if (labels === undefined) {
    return names.join('') === ''
      ? message(messages.noClusterNames)
      : message(messages.noSuchCluster, { name: wantedName ?? '', names: nameList });
  }
  // `tidb_cluster` identifies the cluster, so `cluster` is left out of the selector if both exist.
  const selectingLabels = labels.tidb_cluster === undefined ? namingLabels : namingLabels.slice(0, 2);
  return {
    labels: Object.fromEntries(selectingLabels.map((name) => [name, labels[name] ?? ''])),
    namespace: labels.kubernetes_namespace,
    name: labels.cluster,
  };
}

function nameOf({ k8s_cluster, tidb_cluster, cluster }: MetricSeries['labels']): string {
  return [k8s_cluster, tidb_cluster ?? cluster].filter((part) => part !== undefined).join('/');
}
