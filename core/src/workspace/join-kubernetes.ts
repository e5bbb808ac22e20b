/** Joins the Kubernetes documents that together describe one cluster. */

import { groupBy } from '../base/collections/maps';
import type { Cluster } from '../input/cluster/cluster';
import { withDomains } from '../input/formats/operator/domains';
import { joinGroups } from '../input/formats/operator/groups/cluster';
import { baseOf, joinParts } from '../input/formats/operator/join';
import { folderOf, sameFolder } from './paths';

/**
 * Joins the manifests of each cluster within their scope.
 * The files in `earlierPaths` describe a cluster before a change, and another file
 * names them as its base. They are joined only with one another, never with the present state.
 */
export function joinKubernetes(
  clusters: readonly Cluster[],
  earlierPaths: ReadonlySet<string>,
  scopeOf: (path: string) => string,
): Cluster[] {
  const onKubernetes = clusters.filter(({ kubernetes }) => kubernetes !== undefined);
  const present = onKubernetes.filter(({ path }) => !earlierPaths.has(path));
  const past = onKubernetes.filter(({ path }) => earlierPaths.has(path));
  return [
    ...clusters.filter(({ kubernetes }) => kubernetes === undefined),
    // `withDomains` gives the Pods the location labels that follow from the joined manifests.
    ...[present, past]
      .flatMap((manifests) => [...groupBy(manifests, ({ path }) => scopeOf(path)).values()])
      .flatMap((manifests) => joinOperatorV2(joinTidbClusters(manifests)).map(withDomains)),
  ];
}

/**
 * Joins the files of each Operator v2 cluster. Its groups, such as a TiKVGroup, may be spread over several files. Files
 * that define the same object are environments or versions, so each folder is then joined by itself, if it can be.
 */
function joinOperatorV2(clusters: readonly Cluster[]): Cluster[] {
  const byName = groupBy(
    clusters.filter(({ kind }) => kind === 'operator-v2'),
    ({ kubernetes, name }) => `${kubernetes?.namespace ?? ''}/${name}`,
  );
  // The first part is replaced by the joined cluster, and the others by nothing.
  const replacements = new Map<Cluster, Cluster | undefined>();
  const environments = [...byName.values()].flatMap((parts) =>
    defineSameObject(parts) ? [...groupBy(parts, ({ path }) => folderOf(path)).values()] : [parts],
  );
  for (const parts of environments) {
    if (parts.length < 2 || defineSameObject(parts)) continue;
    for (const part of parts) replacements.set(part, undefined);
    replacements.set(parts[0], joinGroups(parts));
  }
  return clusters.flatMap((cluster) => {
    const replacement = replacements.has(cluster) ? replacements.get(cluster) : cluster;
    return replacement === undefined ? [] : [replacement];
  });
}

/** Returns true if two parts define the same group, or both define the `Cluster` object, which is a part's `root`. */
function defineSameObject(parts: readonly Cluster[]): boolean {
  const names = parts.flatMap(({ root, sections }) => [
    ...(root === undefined ? [] : ['Cluster']),
    ...sections.map(({ name }) => name),
  ]);
  return new Set(names).size < names.length;
}

/**
 * Merges each TidbCluster into its base: the TidbCluster named in its `spec.cluster`. Only the clusters without a base
 * remain.
 */
function joinTidbClusters(clusters: readonly Cluster[]): Cluster[] {
  const partsByBase = groupBy(
    clusters,
    (cluster) =>
      cluster.kubernetes?.joins &&
      (baseOf(cluster, clusters) ??
        baseOf(
          cluster,
          clusters.filter(({ path }) => sameFolder(path, cluster.path)),
        )),
  );
  return (partsByBase.get(undefined) ?? []).map((cluster) => {
    const parts = partsByBase.get(cluster);
    return parts === undefined ? cluster : joinParts(cluster, parts);
  });
}
