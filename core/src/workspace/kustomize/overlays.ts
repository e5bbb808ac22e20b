/**
 * Decides which layers are *overlays*, and which of them are deployed. A layer that only passes the manifests of its own
 * folder on is no overlay, so those manifests stay the files that are read and edited.
 */

import { groupBy } from '../../base/collections/maps';
import type { Finding } from '../../base/findings/finding';
import type { MapNode, Place } from '../../base/text/tree/node';
import { absolute } from '../../base/text/tree/place';
import { mapAt, textAt } from '../../base/text/tree/walk';
import type { GitOpsSource } from '../../input/formats/gitops';
import { deliveriesIn } from '../../input/formats/gitops';
import { planPath } from '../../input/formats/plan/edit';
import { commonFolder, folderOf, isInState, nameOf, sameFolder } from '../paths';
import { build } from './build/build';
import { isKustomization, referencesOf } from './build/kustomization';
import type { Build, BuiltObject, FileTree, Layer } from './build/types';
import { type SourceFile, treeOf } from './file-tree';
import { layersIn, topsAmong } from './layers';

export interface BuiltOverlay {
  readonly layer: Layer;
  readonly built: Build;
  /** The files that only this overlay has: its own, and the patches and resources that it lists in its folder. */
  readonly ownFiles: readonly string[];
  /** All files that its result depends on. */
  readonly sources: readonly string[];
  /** The objects that bear on a cluster, by the path of the file that they are written in. */
  readonly manifests: ReadonlyMap<string, readonly BuiltObject[]>;
  /** The paths of those manifests whose version in this overlay is deployed. For the others, it is a base. */
  readonly deployed: ReadonlySet<string>;
}

/** What the layers make of the files of a run. */
export interface Layering {
  readonly tree: FileTree;
  readonly overlays: readonly BuiltOverlay[];
  /** The layers that lead to a cluster, overlays or not. */
  readonly layers: readonly Layer[];
  /** The manifests that reach Kubernetes only through overlays. */
  readonly bases: ReadonlySet<string>;
  /** The files that describe no cluster by themselves: applied patches, and the manifests in an overlay's own folder. */
  readonly parts: ReadonlySet<string>;
  readonly unplaced: readonly GitOpsSource[];
}

/** Matches the names by which a text can be about a cluster. */
export const clusterWords = /TidbCluster|(?:PD|TiKV|TiDB|TiFlash|TiCDC|TiProxy)Group|\bpingcap\.com\b/;

/** Returns undefined if the files have no layer. */
export function layeringOf(files: readonly SourceFile[]): Layering | undefined {
  const layerFiles = files.filter(
    ({ path, parsed }) => isKustomization(path) || deliveriesIn(parsed).length > 0,
  );
  if (layerFiles.length === 0) return undefined;
  const tree = treeOf(files);
  const { placed, unplaced, patchedIn } = layersIn(
    layerFiles.map(({ parsed }) => parsed),
    tree,
  );
  const withState = new Set(files.flatMap(({ path }) => (isInState(path) ? folderOf(folderOf(path)) : [])));
  const layers = placed.filter((layer) => leadsToCluster(layer, tree));
  const overlays = new Set(
    layers.filter((layer) => isOverlay(layer, tree, withState.has(folderOf(layer.path)))),
  );
  // The outermost overlay of an object is the one that is deployed. Without one, its file is deployed as it is.
  const deployed = groupBy(
    topsAmong(layers, tree).flatMap((top) => build(top, tree).objects.filter(isOfCluster)),
    (object) => object.layers.findLast((layer) => overlays.has(layer)),
  );
  const all = [...overlays].map((layer): BuiltOverlay => {
    const built = build(layer, tree);
    const byFile = groupBy(built.objects, fileOf);
    const manifests = new Map([...byFile].filter(([, objects]) => objects.some(bearsOnCluster)));
    const hasState = withState.has(folderOf(layer.path));
    return {
      layer,
      built,
      ownFiles: ownFilesOf(layer, built),
      sources: [...new Set([...built.sources, ...(patchedIn.get(layer) ?? [])])],
      manifests,
      deployed: new Set(hasState ? manifests.keys() : deployed.get(layer)?.map(fileOf)),
    };
  });
  const asWritten = new Set(deployed.get(undefined)?.map(fileOf));
  const included = all.flatMap(({ built }) => clusterObjectsOf(built).map(fileOf));
  return {
    tree,
    overlays: all,
    layers,
    bases: new Set(included.filter((path) => !asWritten.has(path) && !withState.has(folderOf(path)))),
    parts: new Set(
      all.flatMap(({ built, ownFiles }) => [
        ...ownFiles,
        ...clusterObjectsOf(built).flatMap(({ patches }) => patches.map(({ root }) => root.block.path)),
      ]),
    ),
    unplaced,
  };
}

export function fileOf({ source }: BuiltObject): string {
  return source.block.path;
}

function isOfCluster({ root }: BuiltObject): boolean {
  return /^(?:core\.)?pingcap\.com\//.test(textAt(root, 'apiVersion') ?? '');
}

function bearsOnCluster(object: BuiltObject): boolean {
  const kind = textAt(object.root, 'kind');
  return (
    isOfCluster(object) ||
    kind === 'StorageClass' ||
    kind === 'PodDisruptionBudget' ||
    (kind === 'ConfigMap' && textAt(mapAt(object.root, 'data'), 'config-file') !== undefined)
  );
}

function clusterObjectsOf({ objects, deleted }: Build): BuiltObject[] {
  return [...objects, ...deleted].filter(isOfCluster);
}

/** A manifest with the label that Flux adds last was saved after it had passed all layers. */
export function isDelivered(root: MapNode): boolean {
  return textAt(mapAt(root, 'metadata', 'labels'), 'kustomize.toolkit.fluxcd.io/name') !== undefined;
}

/** A kustomization whose base is missing or remote counts too, if one of its files is about a cluster. */
function leadsToCluster(layer: Layer, tree: FileTree): boolean {
  const built = build(layer, tree);
  const objects = clusterObjectsOf(built);
  if (objects.length > 0) return !layer.delivery || !objects.every(({ source }) => isDelivered(source));
  const mentionsCluster = (path: string) => {
    const file = tree.fileAt(path);
    return file !== undefined && 'text' in file && clusterWords.test(file.text);
  };
  return !layer.delivery && troublesOf(built).length > 0 && ownFilesOf(layer, built).some(mentionsCluster);
}

export function errorsOf({ findings }: Build): Finding[] {
  return findings.filter(({ severity }) => severity === 'error');
}

function troublesOf(built: Build): string[] {
  const keyOf = (at: Place) => `${absolute(at).from} ${at.block.path}`;
  return [...errorsOf(built), ...built.gaps].map(({ at }) => keyOf(at));
}

function isOverlay(layer: Layer, tree: FileTree, hasState: boolean): boolean {
  const built = build(layer, tree);
  const objects = clusterObjectsOf(built);
  const home = commonFolder([layer.path]);
  const inner = new Set(objects.flatMap(({ layers }) => layers).filter((one) => one !== layer));
  const innerTroubles = new Set([...inner].flatMap((one) => troublesOf(build(one, tree))));
  const isMadeItsOwn = (object: BuiltObject) => {
    const path = fileOf(object);
    const below = object.layers.at(-2);
    // A list of all applications of a Kubernetes cluster leaves each to its own overlay.
    const listsOverlay =
      below !== undefined &&
      !sameFolder(below.path, path) &&
      object.changedBy.includes(below) &&
      referencesOf(layer).filter(({ kind }) => kind === 'resource').length > 1;
    return (
      object.changedBy.includes(layer) ||
      (!layer.delivery && !isWithin(below?.path ?? path, home) && (!listsOverlay || hasState)) ||
      (!sameFolder(path, layer.path) && tree.fileAt(planPath(home + nameOf(path))) !== undefined)
    );
  };
  return (
    troublesOf(built).some((key) => !innerTroubles.has(key)) ||
    built.deleted.some((object) => isOfCluster(object) && object.layers.at(-1) === layer) ||
    objects.some(isMadeItsOwn)
  );
}

/** `folder` is empty or ends with `/`. */
function isWithin(path: string, folder: string): boolean {
  return path.startsWith(folder) && !path.startsWith('../', folder.length);
}

function ownFilesOf(layer: Layer, { sources }: Build): string[] {
  const listed = layer.delivery ? [] : referencesOf(layer).map(({ path }) => path);
  const home = commonFolder([layer.path]);
  return [layer.path, ...listed.filter((path) => sources.includes(path) && isWithin(path, home))];
}
