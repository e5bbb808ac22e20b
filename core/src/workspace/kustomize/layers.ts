/** Finds the *layers* among some files: the kustomizations, and the objects of Flux and Argo CD. */

import { remembered } from '../../base/collections/remembered';
import type { ParsedFile } from '../../base/text/tree/node';
import { mapAt } from '../../base/text/tree/walk';
import { isTemplate } from '../../base/text/yaml/templates';
import { deliveriesIn, deliveriesOf, type GitOpsSource, renderCommand } from '../../input/formats/gitops';
import { folderOf, resolvePath } from '../paths';
import { build } from './build/build';
import { isComponent, isKustomization, kustomizationIn } from './build/kustomization';
import type { FileTree, Layer } from './build/types';

export interface Layers {
  /** Components are not among them, because they render nothing by themselves. */
  readonly placed: readonly Layer[];
  /** The objects of Flux and Argo CD whose folder is not among the files. */
  readonly unplaced: readonly GitOpsSource[];
  /** For an object of Flux or Argo CD that other layers patch, the files of those layers. */
  readonly patchedIn: ReadonlyMap<Layer, readonly string[]>;
}

/** Returns all layers. An object has one for each folder that its path may mean, and for each way in which it is patched. */
export function layersIn(files: readonly ParsedFile[], tree: FileTree): Layers {
  const folders = new Set(files.flatMap(({ path }) => (isKustomization(path) ? folderOf(path) : [])));
  const kustomizations = [...folders]
    .flatMap((folder) => kustomizationIn(folder, tree) ?? [])
    .filter((layer) => !isComponent(layer));
  const layersOf = (delivery: GitOpsSource, path: string): Layer[] =>
    foldersOfDelivery(delivery, path, foldersIn(tree)).map((folder) => ({
      path,
      root: delivery.root,
      folder,
      delivery,
    }));
  const written = files.flatMap((file) =>
    deliveriesIn(file).map((delivery) => ({ delivery, layers: layersOf(delivery, file.path) })),
  );
  const outer = written.length === 0 ? [] : [...kustomizations, ...written.flatMap(({ layers }) => layers)];
  const patchedIn = new Map<Layer, readonly string[]>();
  const unplaced: GitOpsSource[] = [];
  const [patched, unchanged] = [new Set<unknown>(), new Set<unknown>()];
  for (const top of topsAmong(outer, tree)) {
    const { objects, sources } = build(top, tree);
    for (const { root, source, changedBy } of objects) {
      const deliveries = mapAt(root, 'spec') === mapAt(source, 'spec') ? [] : deliveriesOf(root);
      (deliveries.length > 0 ? patched : unchanged).add(source);
      for (const delivery of deliveries) {
        const layers = layersOf(delivery, changedBy.at(-1)?.path ?? top.path);
        for (const layer of layers) patchedIn.set(layer, sources);
        if (layers.length === 0) unplaced.push(delivery);
      }
    }
  }
  // An Application applies the overrides in its folder. They stand alone only if it is not among the files.
  const isApplied = ({ folder, delivery }: Layer) =>
    delivery?.isOwnFolder &&
    outer.some(
      (one) => one.folder === folder && one.delivery?.tool === delivery.tool && !one.delivery.isOwnFolder,
    );
  const asWritten = written.filter(
    ({ delivery: { root }, layers }) =>
      (unchanged.has(root) || !patched.has(root)) && !layers.some(isApplied),
  );
  return {
    placed: [...kustomizations, ...asWritten.flatMap(({ layers }) => layers), ...patchedIn.keys()],
    unplaced: [
      ...asWritten.flatMap(({ delivery, layers }) => (layers.length > 0 ? [] : delivery)),
      ...unplaced,
    ],
    patchedIn,
  };
}

/** Returns the layers that no other one includes. */
export function topsAmong(layers: readonly Layer[], tree: FileTree): Layer[] {
  const included = new Set(
    layers.flatMap((layer) => {
      const { objects, deleted } = build(layer, tree);
      return [...objects, ...deleted].flatMap((object) => object.layers.filter((inner) => inner !== layer));
    }),
  );
  return layers.filter((layer) => !included.has(layer));
}

const foldersIn = remembered(({ paths }: FileTree) => foldersOf(paths));

/** Returns the folders of some files, with all folders above them. */
export function foldersOf(paths: readonly string[]): string[] {
  const folders = new Set(paths.map(folderOf));
  // The loop also visits the folders that it adds.
  for (const folder of folders) folders.add(folderOf(folder));
  return [...folders].filter((folder) => folder !== '');
}

/**
 * Returns those of the `folders` that an object in the file `from` may deploy. Its path begins at the root of a repository.
 * That root is not known, so the ends of the paths are compared. The root itself, or a path with a placeholder, could mean
 * any folder, and gives none.
 */
export function foldersOfDelivery(
  { source, isOwnFolder }: GitOpsSource,
  from: string,
  folders: readonly string[],
): string[] {
  if (isOwnFolder) return [folderOf(from)];
  const wanted = resolvePath('', source.replace(/^\/+/, '')).replace(/^(?:\.\.\/)+/, '');
  if (wanted === '' || isTemplate(source)) return [];
  const inside = folders.filter((folder) => `/${folder}`.endsWith(`/${wanted}`));
  const inOwnRepository = inside.filter((folder) => from.startsWith(folder.slice(0, -wanted.length)));
  if (inside.length > 0) return inOwnRepository.length > 0 ? inOwnRepository : inside;
  // The working folder may lie below the root.
  return folders
    .filter((folder) => wanted.endsWith(`/${folder.replace(/^(?:\.\.\/)+/, '')}`))
    .sort((one, other) => other.length - one.length)
    .slice(0, 1);
}

/** Returns the command that prints a layer's result. */
export function commandOf({ delivery, folder }: Layer): string {
  return delivery ? renderCommand(delivery, folder || '.') : `kubectl kustomize ${folder || '.'}`;
}
