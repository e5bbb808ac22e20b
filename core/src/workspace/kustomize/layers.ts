/**
 * Finds the *layers* above a cluster's manifests: the kustomizations, and the objects of Flux and Argo CD, through which
 * they pass before Kubernetes gets them.
 */

import { remembered } from '../../base/collections/remembered';
import type { MapNode } from '../../base/text/tree/node';
import { asMap, mapAt, textAt } from '../../base/text/tree/walk';
import { isTemplate } from '../../base/text/yaml/templates';
import type { Cluster } from '../../input/cluster/cluster';
import { filesOf, manifestsOf } from '../../input/cluster/described-in';
import { deliveriesIn, type GitOpsSource, renderCommand } from '../../input/formats/gitops';
import type { ReadFile } from '../files';
import { isKustomization, pathsUnder } from '../overlays';
import { folderOf, resolvePath, sameFolder } from '../paths';

export interface Layer {
  readonly file: ReadFile;
  /** The maps with the keys of a kustomization. */
  readonly edits: readonly MapNode[];
  /** The folder that the layer renders. It is undefined if that is not among the files. */
  readonly folder: string | undefined;
  /** Set for an object of Flux or Argo CD. */
  readonly delivery?: GitOpsSource;
}

/** Returns all layers among the files. An object has one for each folder that its path may mean. */
export const layersIn = remembered((files: readonly ReadFile[]): readonly Layer[] =>
  files.flatMap((file): Layer[] => {
    const { path, documents } = file.parsed;
    const deliveries = deliveriesIn(file.parsed);
    // Many repositories keep Flux's Kustomization in a file of Kustomize's name.
    if (isKustomization(path) && deliveries.length === 0)
      return [{ file, edits: [asMap(documents[0]?.root) ?? []].flat(), folder: folderOf(path) }];
    return deliveries.flatMap((delivery) => {
      const folders = foldersMeant(delivery.source, path, files);
      const layer = { file, edits: delivery.edits, delivery };
      return (folders.length > 0 ? folders : [undefined]).map((folder) => ({ folder, ...layer }));
    });
  }),
);

const foldersOf = remembered((files: readonly ReadFile[]): readonly string[] => {
  const folders = new Set(files.map(({ parsed }) => folderOf(parsed.path)));
  // The loop also visits the folders that it adds.
  for (const folder of folders) folders.add(folderOf(folder));
  return [...folders].filter((folder) => folder !== '');
});

/**
 * Returns the folders that a path from the root of a repository may mean. That root is not known, so the ends of the
 * paths are compared. The root itself, or a path with a placeholder, could mean any folder, and gives none.
 */
export function foldersMeant(source: string, from: string, files: readonly ReadFile[]): string[] {
  const wanted = resolvePath('', source.replace(/^\/+/, '')).replace(/^(?:\.\.\/)+/, '');
  if (wanted === '' || isTemplate(source)) return [];
  const inside = foldersOf(files).filter((folder) => `/${folder}`.endsWith(`/${wanted}`));
  const inOwnRepository = inside.filter((folder) => from.startsWith(folder.slice(0, -wanted.length)));
  if (inside.length > 0) return inOwnRepository.length > 0 ? inOwnRepository : inside;
  // The working folder may lie below the root.
  return foldersOf(files)
    .filter((folder) => wanted.endsWith(`/${folder.replace(/^(?:\.\.\/)+/, '')}`))
    .sort((one, other) => other.length - one.length)
    .slice(0, 1);
}

/** Returns the layers that include one of these files, directly or through other layers. */
export function layersAbove(paths: readonly string[], files: readonly ReadFile[]): Layer[] {
  const layers = layersIn(files);
  const kustomizations = layers
    .filter(({ delivery }) => !delivery)
    .map((layer) => ({ layer, includes: pathsUnder(layer.file.parsed, 'resources', 'bases', 'components') }));
  const unlistedFolders = paths.flatMap((path) =>
    kustomizations.some(({ layer }) => sameFolder(layer.file.parsed.path, path)) ? [] : folderOf(path),
  );
  const found = new Set<Layer>();
  // The loop also visits the folders that it adds.
  const reached = new Set([...paths, ...unlistedFolders]);
  for (const path of reached) {
    for (const { layer } of kustomizations.filter(({ includes }) => includes.includes(path))) {
      found.add(layer);
      reached.add(folderOf(layer.file.parsed.path));
    }
  }
  // Of a folder without a kustomization, all that lies below it is deployed.
  const renders = (folder: string) =>
    reached.has(folder) ||
    (kustomizations.every(({ layer }) => layer.folder !== folder) &&
      [...reached].some((path) => path.startsWith(`${folder}/`)));
  return [...layers.filter(({ delivery, folder }) => delivery && folder && renders(folder)), ...found];
}

/** Returns true if a cluster's manifests have the label that Flux adds last, and so have passed all layers. */
export function isDelivered(cluster: Cluster): boolean {
  return manifestsOf(cluster).every((root) =>
    textAt(mapAt(root, 'metadata', 'labels'), 'kustomize.toolkit.fluxcd.io/name'),
  );
}

/** Returns the command that prints a layer's result. */
export function commandOf({ delivery, folder }: Layer): string {
  return delivery ? renderCommand(delivery, folder) : `kubectl kustomize ${folder || '.'}`;
}

/** Returns the Kustomization of Flux that fills in the variables of a cluster's manifests. */
export function substitutingLayer(cluster: Cluster, files: readonly ReadFile[]): Layer | undefined {
  return layersAbove(filesOf(cluster), files).find(({ delivery }) =>
    mapAt(delivery?.root, 'spec', 'postBuild'),
  );
}
