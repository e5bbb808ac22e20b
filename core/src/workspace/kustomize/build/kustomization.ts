/** Finds kustomizations, and the files and folders that they name. */

import { cached } from '../../../base/collections/maps';
import { remembered } from '../../../base/collections/remembered';
import type { MapNode, ParsedFile, ScalarNode, YamlNode } from '../../../base/text/tree/node';
import { asMap, asScalar } from '../../../base/text/tree/walk';
import { isTemplate } from '../../../base/text/yaml/templates';
import { deliveriesIn } from '../../../input/formats/gitops';
import { folderOf, nameOf, resolvePath } from '../../paths';
import { listOf, scalarOf, textOf } from './keys';
import type { FileTree, Layer } from './types';

export const kustomizationNames: readonly string[] = [
  'kustomization.yaml',
  'kustomization.yml',
  'Kustomization',
];

/** Returns whether a file has the name of a kustomization. */
export function isKustomization(path: string): boolean {
  return kustomizationNames.includes(nameOf(path));
}

/** Returns the path that a name has from a folder, without a final `/`. */
export function pathFrom(folder: string, name: string): string {
  return resolvePath(folder && `${folder}/`, name).replace(/(?<=.)\/$/, '');
}

const layerOf = remembered((parsed: ParsedFile): Layer | undefined => {
  const { path, documents } = parsed;
  // Many repositories keep Flux's Kustomization in a file of Kustomize's name.
  if (deliveriesIn(parsed).length > 0) return undefined;
  return { path, root: asMap(documents.find(({ root }) => root)?.root), folder: folderOf(path) };
});

const layersByFolder = remembered((_tree: FileTree) => new Map<string, readonly Layer[]>());

/** Returns all kustomizations of a folder. Kustomize refuses more than one. */
export function kustomizationsIn(folder: string, tree: FileTree): readonly Layer[] {
  return cached(layersByFolder(tree), folder, () =>
    kustomizationNames.flatMap((name) => {
      const path = pathFrom(folder, name);
      const file = tree.fileAt(path);
      if (file === undefined) return [];
      return ('documents' in file ? layerOf(file) : { path, root: undefined, folder }) ?? [];
    }),
  );
}

/** Returns the kustomization of a folder, which is the same object for the same tree. An unreadable one has no root. */
export function kustomizationIn(folder: string, tree: FileTree): Layer | undefined {
  return kustomizationsIn(folder, tree)[0];
}

/** Returns whether a kustomization is a component, which changes the objects of the kustomization that uses it. */
export function isComponent({ root, delivery }: Layer): boolean {
  return delivery === undefined && textOf(root, 'kind') === 'Component';
}

/** Returns whether a name is a URL or a Git repository. Source: Kustomize, `git.NewRepoSpecFromURL`. */
export function isRemote(name: string): boolean {
  return /^(?:[a-z][\w+.-]*:\/\/|git::|[\w.-]+@[\w.-]+[:/]|github\.com[/:])/i.test(name);
}

/** Returns the scalar that names the file of a patch, unless the patch is inline. */
export function patchFileOf(item: YamlNode): ScalarNode | undefined {
  const scalar = asScalar(item);
  if (scalar !== undefined) return /\n|:\s|^\s*\{(?!\{)/.test(scalar.text) ? undefined : scalar;
  const path = scalarOf(asMap(item), 'path');
  return path?.text ? path : undefined;
}

export interface Reference {
  readonly path: string;
  readonly kind: 'resource' | 'component' | 'patch';
}

/**
 * Returns the local files and folders that a build of a layer reads. A resource is a file or a folder. A delivery has its
 * own folder as a resource, and may read all files below that.
 */
export const referencesOf = remembered(({ root, folder, delivery }: Layer): readonly Reference[] => {
  const maps: readonly (MapNode | undefined)[] = delivery?.edits ?? [root];
  const named = (kind: Reference['kind'], ...keys: string[]) =>
    maps
      .flatMap((map) => keys.flatMap((key) => listOf(map, key)))
      .flatMap((item) => (kind === 'patch' ? patchFileOf(item) : asScalar(item))?.text || [])
      .filter((name) => !isRemote(name) && !isTemplate(name))
      .map((name) => ({ path: pathFrom(folder, name), kind }));
  return [
    ...(delivery ? [{ path: folder, kind: 'resource' as const }] : named('resource', 'resources', 'bases')),
    ...named('component', 'components'),
    ...named('patch', 'patchesStrategicMerge', 'patches', 'patchesJson6902'),
  ];
});
