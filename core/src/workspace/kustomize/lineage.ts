/** Relates the clusters of overlays to those of their bases. */

import type { Cluster } from '../../input/cluster/cluster';
import { filesOf } from '../../input/cluster/described-in';

/** Returns whether `cluster` is what an overlay makes of `base`. */
export function isRenderedFrom(cluster: Cluster, base: Cluster, clusters: readonly Cluster[]): boolean {
  const bases = cluster.overlay?.bases;
  if (bases === undefined || !filesOf(base).some((path) => bases.includes(path))) return false;
  // A file may have several clusters. An overlay only adds a prefix or a suffix, so the longest name that fits tells which.
  const fitting = clusters.filter(({ path, name }) => path === base.path && cluster.name.includes(name));
  const longest = Math.max(...fitting.map(({ name }) => name.length));
  return fitting.length === 0 || (cluster.name.includes(base.name) && base.name.length === longest);
}

/** Returns what the deployed overlays make of a cluster, even if that is no whole cluster any more. */
export function renderedFrom(base: Cluster, clusters: readonly Cluster[]): Cluster[] {
  return clusters.filter((one) => !one.isBase && isRenderedFrom(one, base, clusters));
}

/** Works like `renderedFrom`, and returns only whole clusters. */
export function overlaysOf(base: Cluster, clusters: readonly Cluster[]): Cluster[] {
  return renderedFrom(base, clusters).filter(({ fragment }) => !fragment);
}

/** Returns the clusters that an overlay's cluster is made of. */
export function basesUnder(cluster: Cluster, clusters: readonly Cluster[]): Cluster[] {
  return cluster.overlay ? clusters.filter((one) => isRenderedFrom(cluster, one, clusters)) : [];
}

/** Drops each base whose overlay is among the clusters too. */
export function withoutBases(clusters: readonly Cluster[]): readonly Cluster[] {
  return clusters.filter(
    (one) => !one.isBase || !clusters.some((other) => isRenderedFrom(other, one, clusters)),
  );
}

/** Returns the name of an overlay's cluster with its folder, as in `overlays/prod/shop`. */
export function nameWithFolder({ name, overlay }: Pick<Cluster, 'name' | 'overlay'>): string {
  return overlay === undefined || overlay.folder === '.' ? name : `${overlay.folder}/${name}`;
}
