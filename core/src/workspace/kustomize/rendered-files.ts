/**
 * Gives each manifest of an overlay a *rendered file*, which exists only in memory. Readers, rules and edits treat it like
 * any manifest. `writtenPlaces` leads from its text back to the user's files.
 */

import { renderedPath } from '../../base/text/rendered-path';
import { LineIndex } from '../../base/text/tree/lines';
import type { MapNode, ParsedFile, Place } from '../../base/text/tree/node';
import { absolute, sourceOf } from '../../base/text/tree/place';
import { asScalar, entries, mapAt, textAt } from '../../base/text/tree/walk';
import type { Cluster, DocumentKind } from '../../input/cluster/cluster';
import { filesOf } from '../../input/cluster/described-in';
import type { ReadFile } from '../files';
import { folderOf, nameOf } from '../paths';
import { build } from './build/build';
import type { BuiltObject } from './build/types';
import { type BuiltOverlay, fileOf, type Layering } from './overlays';
import { originsOf } from './rendered/origins';
import { printObjects } from './rendered/print';

/** What a rendered file was made from. */
export interface Rendering {
  readonly overlay: BuiltOverlay;
  /** The objects of its documents. */
  readonly objects: readonly BuiltObject[];
  /** The paths of the same manifest in the overlays below, the nearest first, and last that of the user's file. */
  readonly bases: readonly string[];
  readonly isDeployed: boolean;
}

interface RenderedText extends Rendering {
  readonly path: string;
  readonly text: string;
}

interface MaybeRendered {
  readonly path: string;
  readonly parsed: ParsedFile;
  readonly rendering?: Rendering | undefined;
}

/** Returns the rendered files of all overlays. */
export function renderedTexts({ overlays, tree }: Layering): RenderedText[] {
  const taken = new Set<string>();
  const pathsByLayer = new Map(overlays.map((overlay) => [overlay.layer, pathsFor(overlay, taken)]));
  return overlays.flatMap((overlay) =>
    [...overlay.manifests].map(([source, objects]) => {
      const inner = (objects[0]?.layers ?? []).slice(0, -1).reverse();
      const written = tree.fileAt(source);
      // Comments such as `version=…` state facts of the cluster. The others are about lines or files.
      const comments = (written && 'text' in written ? written.directives : [])
        .filter(({ name }) => name !== 'base' && !name.startsWith('disable'))
        .map((directive) => `# regionwise: ${sourceOf(directive).replace(/^#\s*regionwise:\s*/, '')}\n`);
      return {
        path: pathsByLayer.get(overlay.layer)?.get(source) ?? source,
        text: comments.join('') + printObjects(objects.map(({ root }) => root)),
        overlay,
        objects,
        bases: [...inner.flatMap((layer) => pathsByLayer.get(layer)?.get(source) ?? []), source],
        isDeployed: overlay.deployed.has(source),
      };
    }),
  );
}

/** Returns the paths of an overlay's rendered files by those of its manifests. Namesakes get their folder's name too. */
function pathsFor({ layer, manifests, ownFiles }: BuiltOverlay, taken: Set<string>): Map<string, string> {
  const sources = [...manifests.keys()];
  const names = sources.map(nameOf);
  // One folder may have several objects of Flux or Argo CD.
  const objectName = (textAt(mapAt(layer.delivery?.root, 'metadata'), 'name') ?? '').replace(/[^\w.-]/g, '');
  const home = folderOf(layer.path);
  let key = layer.delivery ? objectName || 'source' : '';
  for (let number = 2; taken.has(`${key} ${home}`); number++) key = `${objectName}-${number}`;
  taken.add(`${key} ${home}`);
  return new Map(
    sources.map((source) => {
      const name = nameOf(source);
      const isUnique = names.indexOf(name) === names.lastIndexOf(name);
      const folders = folderOf(source).split('/');
      const own = folders.filter((one) => !/^\.*$/.test(one) && !layer.folder.split('/').includes(one));
      const written = ownFiles.includes(source) && folderOf(source) === home ? source : layer.path;
      return [source, renderedPath(written, key, isUnique ? name : [...own, name].join('-'))];
    }),
  );
}

/** Tells each cluster whether it is an overlay's, a base, or only a part of an overlay, and what deploys it. */
export function withOverlayFacts(
  read: Cluster,
  { bases, parts, layers, tree }: Layering,
  files: readonly MaybeRendered[],
): Cluster {
  const paths = filesOf(read);
  const renderings = paths.flatMap((path) => renderingAt(path, files) ?? []);
  const [first] = renderings;
  const isOwn = (object: BuiltObject) =>
    first ? object.layers.includes(first.overlay.layer) : paths.includes(fileOf(object));
  const deployer = layers.find((layer) => layer.delivery && build(layer, tree).objects.some(isOwn));
  const cluster = deployer?.delivery ? { ...read, deployedBy: deployer.delivery.root } : read;
  if (first === undefined) {
    if (cluster.kubernetes && parts.has(cluster.path)) return { ...cluster, fragment: true, isPatch: true };
    return bases.has(cluster.path) ? { ...cluster, isBase: true } : cluster;
  }
  const { layer, ownFiles } = first.overlay;
  const folder = folderOf(layer.path) || '.';
  return {
    ...cluster,
    overlay: { path: layer.path, folder, ownFiles, bases: renderings.flatMap((one) => one.bases) },
    ...(!first.isDeployed && { isBase: true }),
  };
}

/** Returns the kind of a file. No reader takes a kustomization or a JSON patch, but those of a cluster are checked. */
export function kindOf({ parsed: { path }, read }: ReadFile, layering: Layering | undefined): DocumentKind {
  const isChecked = layering?.parts.has(path) || layering?.layers.some((layer) => layer.path === path);
  return read.kind === 'none' && isChecked ? 'kustomization' : read.kind;
}

export function renderingAt(path: string, files: readonly MaybeRendered[]): Rendering | undefined {
  return path.includes('#') ? files.find((file) => file.path === path)?.rendering : undefined;
}

/**
 * Returns where the user wrote what a place covers. A place in a user's file is its own answer. Further places are those
 * of the same key in the other files of the overlay.
 */
export function writtenPlaces(at: Place, files: readonly MaybeRendered[]): readonly [Place, ...Place[]] {
  const { path } = at.block;
  const file = path.includes('#') ? files.find((one) => one.path === path) : undefined;
  if (file?.rendering === undefined) return [at];
  const { objects } = file.rendering;
  const [first = objects[0]?.source ?? at, ...others] = originsOf(at, file.parsed, objects);
  return [first, ...others];
}

/** Returns the user's file and its line, counted from 1, that wrote what a place covers. */
export function writtenLine(place: Place, files: readonly MaybeRendered[]): { path: string; line: number } {
  const [at] = writtenPlaces(place, files);
  const { path } = at.block;
  const { text = '', whole } = files.find((file) => file.path === path)?.parsed ?? {};
  return { path, line: new LineIndex(text, whole).position(absolute(at).from).line + 1 };
}

/**
 * Returns whether an overlay has changed no more than names, labels and others' annotations in the objects of its base.
 * `base` is empty for a user's file.
 */
export function keepsContent({ objects }: Rendering, base: readonly Rendering[]): boolean {
  const before = new Map(
    base.flatMap((one) => one.objects.map(({ source, root }) => [source, root] as const)),
  );
  // TiDB Operator takes orders from its annotations, such as which Pods to leave out.
  const orders = (root: MapNode) =>
    entries(mapAt(root, 'metadata', 'annotations'))
      .flatMap(({ key, value }) =>
        key.text.includes('pingcap.com/') ? [key.text, asScalar(value)?.text] : [],
      )
      .join();
  return objects.every(({ source, root }) => {
    const old = before.get(source) ?? source;
    return (
      ['spec', 'data'].every((key) => mapAt(root, key) === mapAt(old, key)) && orders(root) === orders(old)
    );
  });
}
