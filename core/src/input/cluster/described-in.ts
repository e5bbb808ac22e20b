import type { Place } from '../../base/text/tree/node';
import type { Cluster, DocumentKind } from './cluster';

/** Returns the paths of the files that describe a cluster, with the main file first. */
export function filesOf({ path, parts = [] }: Cluster): string[] {
  return [...new Set([path, ...parts.map((part) => part.path)])];
}

/** Returns whether a file describes a cluster, alone or together with other files. */
export function isDescribedIn(cluster: Cluster, path: string): boolean {
  return filesOf(cluster).includes(path);
}

/** Returns whether files of a kind define clusters or parts of clusters, unlike plans and dumps. */
export function holdsClusters(kind: DocumentKind): boolean {
  return kind.startsWith('tiup') || kind === 'tidbcluster' || kind === 'operator-v2';
}

/** Returns whether a place is in the file at `path`. */
export function isIn({ block }: Place, path: string): boolean {
  return block.path === path;
}
