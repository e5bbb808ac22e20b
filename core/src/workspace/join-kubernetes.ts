/** Joins the Kubernetes documents that together describe one cluster. */

import { groupBy } from '../base/collections/maps';
import type { Cluster } from '../input/cluster/cluster';
import { withDomains } from '../input/formats/operator/domains';
import { joinGroups } from '../input/formats/operator/groups/cluster';
import { baseOf, joinParts } from '../input/formats/operator/join';

/** Joins the clusters. `before` has the paths of files with an earlier state, which never join the present state. */
export function joinKubernetes(clusters: readonly Cluster[], before: ReadonlySet<string>): Cluster[] {
  const onKubernetes = clusters.filter(({ kubernetes }) => kubernetes !== undefined);
  const present = onKubernetes.filter(({ path }) => !before.has(path));
  const past = onKubernetes.filter(({ path }) => before.has(path));
  return [
    ...clusters.filter(({ kubernetes }) => kubernetes === undefined),
    ...[present, past].flatMap((states) => joinOperatorV2(joinTidbClusters(states)).map(withDomains)),
  ];
}

/** Joins the groups of one Operator v2 cluster across files. Files with the same group are alternatives and stay apart. */
function joinOperatorV2(clusters: readonly Cluster[]): Cluster[] {
  const byName = groupBy(
    clusters.filter(({ kind }) => kind === 'operator-v2'),
    ({ kubernetes, name }) => `${kubernetes?.namespace ?? ''}/${name}`,
  );
  const joined = new Map<Cluster, Cluster | undefined>();
  for (const parts of byName.values()) {
    if (parts.length < 2 || describeSame(parts)) continue;
    for (const part of parts) joined.set(part, undefined);
    joined.set(parts[0], joinGroups(parts));
  }
  return clusters.flatMap((cluster) => {
    const whole = joined.has(cluster) ? joined.get(cluster) : cluster;
    return whole === undefined ? [] : [whole];
  });
}

function describeSame(parts: readonly Cluster[]): boolean {
  const names = parts.flatMap(({ root, sections }) => [
    ...(root === undefined ? [] : ['Cluster']),
    ...sections.map(({ name }) => name),
  ]);
  return new Set(names).size < names.length;
}

function joinTidbClusters(clusters: readonly Cluster[]): Cluster[] {
  const partsOf = groupBy(clusters, (cluster) => baseOf(cluster, clusters));
  return (partsOf.get(undefined) ?? []).map((cluster) => {
    const parts = partsOf.get(cluster);
    return parts === undefined ? cluster : joinParts(cluster, parts);
  });
}
