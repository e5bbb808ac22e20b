/** Selects one cluster among those that a Prometheus monitors. */

import { type Message, message } from '../../../base/messages/message';
import { messages } from './messages';
import type { QuerySteps, Series } from './query';

export interface MonitoredCluster {
  /** The labels that select the cluster's metrics. */
  readonly labels: Readonly<Record<string, string>>;
  /** The namespace of a cluster that TiDB Operator manages. */
  readonly namespace: string | undefined;
  readonly name: string | undefined;
}

/**
 * The labels that name a cluster. TiDB Operator sets `tidb_cluster`. TiUP's `cluster` appears only if one Prometheus
 * collects from several.
 */
const namingLabels = ['k8s_cluster', 'tidb_cluster', 'cluster'];

/** Returns the cluster with this name, or the only cluster. Otherwise returns a message that lists the clusters. */
export function* chooseCluster(wanted: string | undefined): QuerySteps<MonitoredCluster | Message> {
  const metrics = '{__name__=~"tidb_server_maxprocs|tidb_executor_statement_total|tikv_store_size_bytes"}';
  const all = yield { query: `count by (${namingLabels.join(', ')}, kubernetes_namespace) (${metrics})` };
  if (all.length === 0) return message(messages.noData);
  const byName = new Map(all.map(({ labels }) => [nameOf(labels), labels]));
  const names = [...byName.keys()].sort();
  const listed = names.map((name) => name || '""').join(', ');
  const [labels, other] =
    wanted !== undefined && byName.has(wanted)
      ? [byName.get(wanted)]
      : [...byName.values()].filter(({ cluster }) => wanted === undefined || cluster === wanted);
  if (other !== undefined) return message(messages.severalClusters, { names: listed });
  if (labels === undefined) {
    return names.join('') === ''
      ? message(messages.noClusterNames)
      : message(messages.noSuchCluster, { name: wanted ?? '', names: listed });
  }
  const naming = labels.tidb_cluster === undefined ? namingLabels : namingLabels.slice(0, 2);
  return {
    labels: Object.fromEntries(naming.map((name) => [name, labels[name] ?? ''])),
    namespace: labels.kubernetes_namespace,
    name: labels.cluster,
  };
}

function nameOf({ k8s_cluster, tidb_cluster, cluster }: Series['labels']): string {
  return [k8s_cluster, tidb_cluster ?? cluster].filter((part) => part !== undefined).join('/');
}
