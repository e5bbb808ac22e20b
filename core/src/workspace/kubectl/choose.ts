/** Chooses the lists of Pods and Nodes that count for a cluster. */

import type { Cluster } from '../../input/cluster/cluster';
import type { ImportedNode, Inventory } from '../../input/import/inventory';
import type { KubectlNode } from '../../input/import/kubectl/listing';
import type { ReadFile } from '../files';
import { folderOf, sameFolder } from '../paths';
import { clustersBeside } from '../state';
import { dumpsReach } from '../tree/scopes';
import { hasPods, type KubectlOutput } from './output';

export type KubectlFile = ReadFile & { readonly kubectl?: KubectlOutput | undefined };

/** The Pods or the Nodes of one file. */
export interface List<Item> {
  readonly file: KubectlFile;
  readonly items: readonly Item[];
}

/**
 * Returns the files of kubectl's output that concern a cluster. They reach the same clusters as dumps do, but a
 * list that was found outside a folder of dumps concerns only the clusters beside it.
 */
export function kubectlFilesOf<F extends KubectlFile>(
  cluster: Cluster,
  clusters: readonly Cluster[],
  files: readonly F[],
): F[] {
  if (cluster.kubernetes === undefined) return [];
  return files.filter(({ kubectl, parsed, companion, state }) => {
    if (kubectl === undefined) return false;
    if (companion && !state) return sameFolder(parsed.path, cluster.path);
    const owners = clustersBeside(folderOf(parsed.path), clusters);
    return owners.length > 0
      ? owners.some(({ path }) => path === cluster.path)
      : dumpsReach(folderOf(parsed.path), cluster, files);
  });
}

/** A file that the user named outranks one in the folder of `--state`, and that outranks one which was only found. */
export function rankOf({ companion, state }: ReadFile): number {
  return companion ? 0 : state ? 1 : 2;
}

function filesWith(files: readonly KubectlFile[], isWanted: (part: Inventory) => unknown): KubectlFile[] {
  const withList = files.filter(({ kubectl }) => kubectl?.parts.some(isWanted));
  const best = Math.max(...withList.map(rankOf));
  return withList.filter((file) => rankOf(file) === best);
}

export function nodeListsIn(files: readonly KubectlFile[]): List<KubectlNode>[] {
  return filesWith(files, ({ kubernetesNodes }) => kubernetesNodes).map((file) => ({
    file,
    items: file.kubectl?.parts.find(({ kubernetesNodes }) => kubernetesNodes)?.kubernetesNodes ?? [],
  }));
}

/** Returns the listed Pods. Other namespaces count only if the cluster's own has none, as after an overlay changed it. */
export function podListsIn(files: readonly KubectlFile[], cluster: Cluster): List<ImportedNode>[] {
  const namespaces = new Set([
    cluster.kubernetes?.namespace,
    ...cluster.instances.map((one) => one.namespace),
  ]);
  const isOwn = ({ namespace }: Inventory) => namespace === '' || namespaces.has(namespace);
  const podFiles = filesWith(files, hasPods);
  const partsOf = ({ kubectl }: KubectlFile) => kubectl?.parts.filter(hasPods) ?? [];
  const hasOwn = podFiles.flatMap(partsOf).some(isOwn);
  return podFiles.map((file) => ({
    file,
    items: partsOf(file)
      .filter((part) => !hasOwn || isOwn(part))
      .flatMap(({ nodes = [], name = '', namespace = '' }) =>
        nodes.map((node) => ({ owner: { name, namespace }, ...node })),
      ),
  }));
}
