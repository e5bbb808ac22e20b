/** Detects TidbCluster manifests that are patches of another manifest. */

import type { Cluster } from '../input/cluster/cluster';

/**
 * Turns each patch into a fragment, because its PD and TiKV sections are not a cluster by themselves. A manifest is a
 * patch if it states no version, while another manifest of the same TidbCluster does.
 */
export function withPatches(clusters: readonly Cluster[]): readonly Cluster[] {
  const isWholeTidbCluster = ({ kind, fragment }: Cluster) => kind === 'tidbcluster' && !fragment;
  const statesVersion = (cluster: Cluster) =>
    isWholeTidbCluster(cluster) && cluster.version.origin === 'file';
  if (!clusters.some(statesVersion)) return clusters;
  return clusters.map((cluster) => {
    if (!isWholeTidbCluster(cluster) || cluster.version.origin !== 'default') return cluster;
    const isPatch = clusters.some((other) => statesVersion(other) && isSameObject(cluster, other));
    return isPatch ? { ...cluster, fragment: true } : cluster;
  });
}

/** Returns true if two files describe the same TidbCluster. An empty namespace matches, since patches often omit it. */
export function isSameObject(cluster: Cluster, other: Cluster): boolean {
  const [namespace, otherNamespace] = [cluster, other].map(({ kubernetes }) => kubernetes?.namespace ?? '');
  return (
    other.kind === cluster.kind &&
    other.name === cluster.name &&
    (namespace === otherNamespace || namespace === '' || otherNamespace === '')
  );
}
