/** Finds the PodDisruptionBudgets that are deployed or saved with a cluster. */

import type { MapNode } from '../../base/text/tree/node';
import { textAt } from '../../base/text/tree/walk';
import type { Cluster } from '../../input/cluster/cluster';
import { filesOf } from '../../input/cluster/described-in';
import { budgetFileOf, covers, isEmptyList, namesBudget } from '../../input/formats/operator/pod/budgets';
import { isBudgetName } from '../../input/import/kubectl/file-names';
import type { ReadFile } from '../files';
import { build } from '../kustomize/build/build';
import type { BuiltObject } from '../kustomize/build/types';
import { topsAmong } from '../kustomize/layers';
import { fileOf, type Layering } from '../kustomize/overlays';
import { type Rendering, renderingAt } from '../kustomize/rendered-files';
import { folderOf, isInState, nameOf, sameFolder } from '../paths';
import { clustersBeside } from '../state';
import { dumpsReach, isFoundTemplate } from '../tree/scopes';

type MaybeRenderedFile = ReadFile & { readonly path: string; readonly rendering?: Rendering | undefined };

interface Surroundings {
  readonly files: readonly MaybeRenderedFile[];
  readonly clusters: readonly Cluster[];
  readonly layering?: Layering | undefined;
}

/** Attaches its budgets to a cluster on Kubernetes. */
export function withBudgets(cluster: Cluster, around: Surroundings): Cluster {
  const { kubernetes } = cluster;
  const budgets = budgetsAround(cluster, around).map(({ budget }) => budget);
  return kubernetes && budgets.length > 0 ? { ...cluster, kubernetes: { ...kubernetes, budgets } } : cluster;
}

/** Returns the paths of the user's files with a budget that may cover Pods of the cluster. */
export function budgetPathsOf(cluster: Cluster, around: Surroundings): string[] {
  const sets = cluster.kubernetes?.podSets ?? [];
  return budgetsAround(cluster, around).flatMap(({ budget, path }) =>
    sets.some(({ constraints }) => covers(budget, constraints) !== false) ? path : [],
  );
}

function budgetsAround(cluster: Cluster, around: Surroundings): { budget: MapNode; path: string }[] {
  if (!cluster.kubernetes || !around.files.some(({ parsed }) => budgetFileOf(parsed))) return [];
  return [
    ...builtWith(cluster, around)
      .filter(({ root }) => textAt(root, 'kind') === 'PodDisruptionBudget')
      .map((object) => ({ budget: object.root, path: fileOf(object) })),
    ...looseBudgetFiles(cluster, around).flatMap(
      ({ path, parsed }) => budgetFileOf(parsed)?.budgets.map((budget) => ({ budget, path })) ?? [],
    ),
  ];
}

/** Returns the objects of the outermost layers that have the cluster as it is. Those may add or patch a budget. */
function builtWith(cluster: Cluster, { files, layering }: Surroundings): BuiltObject[] {
  if (layering === undefined) return [];
  const { tree, layers, overlays } = layering;
  const rendering = renderingAt(cluster.path, files);
  const source = rendering?.bases.at(-1) ?? cluster.path;
  const isOwn = (object: BuiltObject) =>
    fileOf(object) === source &&
    object.layers.findLast((one) => overlays.some(({ layer }) => layer === one)) === rendering?.overlay.layer;
  const withCluster = layers.filter((layer) => build(layer, tree).objects.some(isOwn));
  return topsAmong(withCluster, tree).flatMap((layer) => build(layer, tree).objects);
}

/** Returns true for what a failed `kubectl get pdb` leaves in the saved state: nothing, an error, or the start of a list. */
export function isFailedSave({ path, state, parsed: { text } }: MaybeRenderedFile): boolean {
  return (state || isInState(path)) && isBudgetName(nameOf(path)) && !namesBudget(text) && !isEmptyList(text);
}

/** Returns the files with budgets that no layer builds: those beside the cluster, in its saved state, or named with it. */
export function looseBudgetFiles(cluster: Cluster, around: Surroundings): MaybeRenderedFile[] {
  const { files, clusters, layering } = around;
  const candidates = files.filter(
    (file) => !file.rendering && (budgetFileOf(file.parsed) || isFailedSave(file)),
  );
  if (!cluster.kubernetes || candidates.length === 0) return [];
  const built = new Set(layering?.layers.flatMap((layer) => build(layer, layering.tree).sources));
  const isBuilt = builtWith(cluster, around).length > 0;
  const own = filesOf(cluster);
  return candidates.filter((file) => {
    const { path, read, state, companion, inFolder } = file;
    if (isBuilt && built.has(path)) return false;
    // The manifest of another cluster, or of another version, has its own budgets.
    if (own.includes(path) || read.clusters.length > 0) return own.includes(path);
    if (isFoundTemplate(file)) return false;
    if (!state && !isInState(path))
      return (
        !(companion || inFolder) ||
        [...own, ...(cluster.overlay?.bases ?? [])].some((one) => sameFolder(one, path))
      );
    const owners = clustersBeside(folderOf(path), clusters);
    return owners.length > 0
      ? owners.some((one) => one.path === cluster.path)
      : dumpsReach(folderOf(path), cluster, files);
  });
}
