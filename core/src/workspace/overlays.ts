/** Detects TidbCluster manifests that are patches of another manifest. */

import type { Cluster } from '../input/cluster/cluster';

/**
 * Marks a manifest as a fragment if it has no version but a whole manifest of the same cluster does. Such a manifest
 * is a patch, and its PD and TiKV sections are not a cluster by themselves.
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

/** Returns true if two files describe the same TidbCluster. An empty namespace matches, since patches often omit it. */
export function isSameObject(part: Cluster, other: Cluster): boolean {
  const [one, two] = [part, other].map(({ kubernetes }) => kubernetes?.namespace ?? '');
  return other.kind === part.kind && other.name === part.name && (one === two || one === '' || two === '');
}
