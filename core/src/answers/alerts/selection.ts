/**
 * Selects one cluster's metrics in a Prometheus on Kubernetes. `cluster` has the name of a Pod's TidbCluster or Cluster,
 * and `tidb_cluster` has its namespace, a hyphen and that name. Sources: pkg/monitor/monitor/template.go of TiDB Operator
 * 1.6, and the PodMonitor in monitor-a-tidb-cluster.md of the manual of TiDB Operator 2.
 */

import { type Message, message, tr } from '../../base/messages/message';
import { asMap, mapAt, textAt } from '../../base/text/tree/walk';
import type { Cluster } from '../../input/cluster/cluster';
import { type Matcher, printMatchers } from './matchers';

const notes = {
  selects: tr(
    'The rules select the metrics with {selector}, as TiDB Operator labels them. If yours have other labels, use --selector.',
  ),
  noNamespace: tr(
    'The manifest has no namespace, so the rules add up all clusters named {name}. If Prometheus has several, use --selector tidb_cluster=NAMESPACE-{name}.',
  ),
};

export interface AlertSelection {
  readonly matchers: readonly Matcher[];
  /** The value of `--cluster` with which `import --prometheus` reads the same cluster. */
  readonly monitoredName: string | undefined;
  /** Undefined unless the files tell it. */
  readonly namespace: string | undefined;
  readonly assumptions: readonly Message[];
}

/** Returns what selects the cluster. The user's matchers replace those that follow from a manifest. */
export function selectionOf(cluster: Cluster, given: readonly Matcher[]): AlertSelection {
  const { name, kubernetes } = cluster;
  const [listed, second] = kubernetes?.sources?.otherNamespaces ?? [];
  // An overlay or `kubectl -n` may set the namespace, which only the list of Pods then shows.
  const namespace = (second === undefined && listed) || kubernetes?.namespace || undefined;
  const ownName = kubernetes && (namespace ? `${namespace}-${name}` : name);
  const exact = (label: string) => given.find((one) => one.label === label && one.operator === '=')?.value;
  const full =
    exact('tidb_cluster') && [exact('k8s_cluster'), exact('tidb_cluster')].filter(Boolean).join('/');
  const short = kubernetes && exact('cluster') === name ? undefined : exact('cluster');
  const monitoredName = full || short || ownName;
  if (kubernetes === undefined || given.length > 0)
    return { matchers: given, monitoredName, namespace, assumptions: [] };
  const matchers = [manifestMatcher(cluster, namespace)];
  const assumptions = [
    message(notes.selects, { selector: printMatchers(matchers) }),
    ...(namespace ? [] : [message(notes.noNamespace, { name })]),
  ];
  return { matchers, monitoredName, namespace, assumptions };
}

/** The Pods of a TidbCluster that joins the cluster have that TidbCluster's labels. */
function manifestMatcher(
  { kind, name, kubernetes, parts = [] }: Cluster,
  namespace: string | undefined,
): Matcher {
  const joined = (kind === 'tidbcluster' ? parts : []).map(({ root }) => {
    const metadata = mapAt(asMap(root), 'metadata');
    const stated = textAt(metadata, 'namespace');
    return {
      name: textAt(metadata, 'name'),
      namespace: stated === kubernetes?.namespace ? namespace : stated,
    };
  });
  const values = [{ name, namespace }, ...joined].map((one) =>
    namespace ? `${one.namespace || namespace}-${one.name}` : `${one.name}`,
  );
  const label = namespace ? 'tidb_cluster' : 'cluster';
  const distinct = [...new Set(values)];
  return distinct.length === 1
    ? { label, operator: '=', value: distinct.join() }
    : { label, operator: '=~', value: distinct.map((value) => value.replace(/[^\w-]/g, '\\$&')).join('|') };
}
