/** Gives each cluster of an overview names that no other one has. */

import { groupBy } from '../../base/collections/maps';
import { clusterId } from '../../input/cluster/cluster-id';
import { topologyName } from '../../input/formats/tiup/topology';
import type { ClusterNames, ClusterOverview } from '../../model/results/overview/overview-result';
import { operandOf } from '../../workspace/kustomize/doubts';
import { nameWithFolder } from '../../workspace/kustomize/lineage';
import { commonFolder, folderOf, resolvePath } from '../../workspace/paths';
import type { Workspace } from '../../workspace/workspace';
import type { FoundCluster } from '../overall';

/** Returns the clusters with their names. */
export function namesOf<One extends FoundCluster>(
  found: readonly One[],
  workspace: Workspace,
): (One & ClusterNames)[] {
  const byPath = groupBy(workspace.clusters, ({ path, overlay }) => overlay?.path ?? path);
  const inFolders = new Set(workspace.files.flatMap(({ path, inFolder }) => (inFolder ? path : [])));
  // A folder is shorter, but with another cluster or a scale-out file in it, a command would answer for those too.
  const pathToName = (path: string) => {
    if (path.endsWith('<stdin>')) return '-';
    const folder = commonFolder([path]);
    const isAlone = workspace.clusters.every(
      (other) => other.path === path || !other.path.startsWith(folder),
    );
    return inFolders.has(path) && isAlone ? folder.slice(0, -1) || folder || '.' : path;
  };
  const named = found.map((one) => {
    const { cluster, path } = one;
    const ownName = cluster?.name ?? (folderOf(path).split('/').at(-1) || path);
    const id = cluster ? clusterId(cluster) : ownName;
    const inFolder = cluster?.overlay && nameWithFolder(cluster);
    return {
      one,
      ownName,
      id,
      path,
      inFolder,
      sharesFile: (byPath.get(cluster?.overlay?.path ?? path)?.length ?? 0) > 1,
    };
  });
  return withUniqueNames(named).map(({ one, name, label, id, sharesFile }) => ({
    ...one,
    name,
    label,
    id,
    input: [
      one.cluster?.overlay
        ? operandOf(one.cluster, workspace)
        : one.cluster
          ? pathToName(one.path)
          : one.path,
      ...(sharesFile ? ['--cluster', id] : []),
    ],
  }));
}

/**
 * Labels `topology.yaml` by its folder, like every other one, if its relative path does not show that folder. Its `name`
 * stays what the other commands take.
 */
export function labelledByFolder<One extends FoundCluster & ClusterNames>(
  named: readonly One[],
  workingFolder: string | undefined,
): readonly One[] {
  if (workingFolder === undefined) return named;
  return named.map((one) => {
    const { cluster, path } = one;
    if (cluster?.kubernetes || !/^(?:\.\.\/)*[^/]+$/.test(path)) return one;
    const label = topologyName(resolvePath(`${workingFolder}/`, path), cluster?.kind ?? 'tiup');
    const isBetter = label !== topologyName(path, cluster?.kind ?? 'tiup');
    return isBetter && named.every((other) => other.label !== label) ? { ...one, label } : one;
  });
}

/** Names rows again that were worked out file by file, and so did not know their namesakes. */
export function withDistinctNames(overviews: readonly ClusterOverview[]): ClusterOverview[] {
  const named = overviews.map((one) => {
    const { label, id, path, input } = one.row;
    return { one, ownName: label, id, path, sharesFile: input.includes('--cluster') };
  });
  return withUniqueNames(named).map(({ one: { row, orders }, name, label }) => ({
    row: { ...row, name, label },
    orders: orders.map((order) => ({ ...order, cluster: name })),
  }));
}

interface Named extends Pick<ClusterNames, 'id' | 'path'> {
  /** The name that the files give, which other clusters may have too. */
  readonly ownName: string;
  readonly sharesFile: boolean;
  /** For an overlay's cluster, its name with the overlay's folder. */
  readonly inFolder?: string | undefined;
}

function withUniqueNames<One extends Named>(
  named: readonly One[],
): (One & Pick<ClusterNames, 'name' | 'label'>)[] {
  const nameOf = ({ ownName }: Named) => ownName;
  const idOf = ({ id }: Named) => id;
  const byName = groupBy(named, nameOf);
  return named.map((one) => {
    const { ownName, sharesFile } = one;
    const namesakes = byName.get(ownName) ?? [];
    const top = commonFolder(namesakes.map(({ path }) => path));
    const firstUnique = (...ways: ((one: Named) => string)[]) =>
      ways.find((way) => namesakes.every((other) => other === one || way(other) !== way(one)))?.(one) ??
      `${one.id} (${one.path})`;
    const placed = (place: string) =>
      place === '' || place.split(/[/.]/).includes(ownName) ? place || ownName : `${place}/${ownName}`;
    return {
      ...one,
      name: firstUnique(nameOf, (other) => other.inFolder ?? (sharesFile ? other.id : other.path), idOf),
      label: firstUnique(
        nameOf,
        idOf,
        ({ path }) => placed(folderOf(path.slice(top.length))),
        ({ path }) => path.slice(top.length),
      ),
    };
  });
}
