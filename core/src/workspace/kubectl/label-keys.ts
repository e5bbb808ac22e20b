/** Says which labels of the Nodes matter to a cluster, and whether a table shows them. */

import { hostnameKey } from '../../engines/scheduler/model';
import type { Cluster } from '../../input/cluster/cluster';
import { sentValue } from '../../input/cluster/node-locations';
import { zoneKey } from '../../input/formats/operator/pod-outcomes';
import type { KubectlNode } from '../../input/import/kubectl/listing';

/** Returns the keys by which the manifest selects Nodes and spreads Pods. Each Node is a host, whatever its label says. */
function constraintKeys({ kubernetes }: Cluster): string[] {
  return (kubernetes?.podSets ?? []).flatMap(
    ({ constraints: { allowedNodes, affinity, antiAffinity, spread } }) => [
      ...allowedNodes.flat().map(({ key }) => key),
      ...[...affinity, ...antiAffinity, ...spread].flatMap(({ topologyKey: key }) =>
        key === hostnameKey ? [] : key,
      ),
    ],
  );
}

/** Returns the keys of all labels that can change an answer. */
export function relevantKeys(cluster: Cluster): string[] {
  const levels = cluster.replication.locationLabels.value;
  return [...new Set([zoneKey, 'topology.kubernetes.io/region', ...levels, ...constraintKeys(cluster)])];
}

/** Returns the keys and PD's levels that the cluster needs, but for which the output of some Node has no column. */
export function unshownKeys(nodes: readonly KubectlNode[], cluster: Cluster): string[] {
  const partial = nodes.flatMap(({ shownKeys }) => (shownKeys ? [shownKeys] : []));
  if (partial.length === 0) return [];
  const isShown = (key: string) => partial.every((keys) => keys.includes(key));
  const levels = cluster.replication.locationLabels.value.filter(
    (level) =>
      !sentValue(level, (key) => (key === hostnameKey || isShown(key) ? key : undefined), cluster.kind),
  );
  const keys = [zoneKey, ...constraintKeys(cluster)].filter((key) => !isShown(key));
  return [...new Set([...keys, ...levels.filter((level) => level !== 'zone')])];
}
