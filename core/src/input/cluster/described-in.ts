import type { MapNode, Place } from '../../base/text/tree/node';
import { asMap } from '../../base/text/tree/walk';
import type { Cluster, DocumentKind } from './cluster';

/** Returns the paths of the files that describe a cluster, with the main file first. */
export function filesOf({ path, parts = [] }: Cluster): string[] {
  return [...new Set([path, ...parts.map((part) => part.path)])];
}

/** Returns the Kubernetes objects that describe a cluster, in all its files. */
export function manifestsOf({ root, parts = [], kubernetes }: Cluster): MapNode[] {
  return kubernetes ? [root, ...parts.map((part) => part.root)].flatMap((node) => asMap(node) ?? []) : [];
}

/** Returns the paths of all files that list nodes of a cluster. A scale-out file adds to the nodes of its base. */
export function filesWithNodesOf(cluster: Cluster): string[] {
  const { kind, base } = cluster;
  return kind === 'tiup-scale-out' && base !== undefined ? [...filesOf(cluster), base] : filesOf(cluster);
}

/** Returns the cluster that `proposed` changes, or undefined if it has no base. */
export function baseOf(proposed: Cluster, clusters: readonly Cluster[]): Cluster | undefined {
  const { base, name, kubernetes } = proposed;
  return base === undefined
    ? undefined
    : clusters.find((other) => other.path === base && (kubernetes === undefined || other.name === name));
}

/** Returns whether a file describes a cluster, alone or together with other files. An overlay's own files describe its clusters. */
export function isDescribedIn(cluster: Cluster, path: string): boolean {
  return filesOf(cluster).includes(path) || cluster.overlay?.ownFiles.includes(path) === true;
}

/** Returns whether files of a kind define clusters or parts of clusters, unlike plans and dumps. */
export function holdsClusters(kind: DocumentKind): boolean {
  return kind.startsWith('tiup') || kind === 'tidbcluster' || kind === 'operator-v2';
}

/** Returns whether a place is in the file at `path`. */
export function isIn({ block }: Place, path: string): boolean {
  return block.path === path;
}
