/** TidbClusters of which one is laid over the other. */

import type { Cluster } from '../input/cluster/cluster';

/**
 * A manifest that names no version, though a whole one of the same cluster does, is laid over that one: what it says of PD and
 * TiKV is no cluster by itself.
 */
export function withPatches(clusters: readonly Cluster[]): readonly Cluster[] {
  const isWhole = ({ kind, fragment }: Cluster) => kind === 'tidbcluster' && !fragment;
  const isVersioned = (cluster: Cluster) => isWhole(cluster) && cluster.version.origin === 'file';
  if (!clusters.some(isVersioned)) return clusters;
  return clusters.map((cluster) => {
    if (!isWhole(cluster) || cluster.version.origin !== 'default') return cluster;
    const isPatch = clusters.some((other) => isVersioned(other) && isSameObject(cluster, other));
    return isPatch ? { ...cluster, fragment: true } : cluster;
  });
}

/** One TidbCluster in two files; a patch often leaves the namespace out. */
export function isSameObject(part: Cluster, other: Cluster): boolean {
  const [one, two] = [part, other].map(({ kubernetes }) => kubernetes?.namespace ?? '');
  return other.kind === part.kind && other.name === part.name && (one === two || one === '' || two === '');
}
