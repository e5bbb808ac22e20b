/** Detects TidbCluster manifests that are patches of another manifest. */

import type { Cluster } from '../input/cluster/cluster';

/**
 * Marks patches as fragments, because a patch does not describe a whole cluster. A manifest counts as a patch if it has
 * no version but another manifest of the same TidbCluster has one.
 */
export function markPatchesAsFragments(clusters: readonly Cluster[]): readonly Cluster[] {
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
