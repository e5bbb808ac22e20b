/** TidbClusters of which one is laid over the other. */

import type { Finding } from '../base/findings/finding';
import type { Cluster } from '../input/cluster/cluster';
import { isLeftOut } from '../input/formats/operator/judge';
import type { AnalysedFile, Workspace } from './workspace';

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

/** Whether a finding of a file misses what the whole manifest of the same cluster has. */
export function leftToBase({ path }: AnalysedFile, { clusters }: Workspace): (finding: Finding) => boolean {
  const parts = clusters.filter((cluster) => cluster.path === path && cluster.kind === 'tidbcluster');
  const isPatch =
    parts.length > 0 &&
    parts.every(
      (part) => part.fragment && clusters.some((other) => !other.fragment && isSameObject(part, other)),
    );
  return isPatch ? isLeftOut : () => false;
}
