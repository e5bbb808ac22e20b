/**
 * Finds what Kustomize would change in a cluster's manifests. Regionwise applies none of it, so answers name it.
 * The keys are those of `kustomization.yaml`.
 */

import { rememberedPair } from '../base/collections/remembered';
import { type Message, message, tr } from '../base/messages/message';
import { LineIndex } from '../base/text/tree/lines';
import type { MapNode, YamlNode } from '../base/text/tree/node';
import { absolute } from '../base/text/tree/place';
import { asMap, asScalar, itemsAt, mapAt, textAt } from '../base/text/tree/walk';
import type { Cluster } from '../input/cluster/cluster';
import { filesOf } from '../input/cluster/described-in';
import { isKustomization, isSameObject, pathsUnder } from './overlays';
import { folderOf, resolvePath, sameFolder } from './paths';
import type { FileEntry } from './record/entry';
import type { AnalysedFile, Workspace } from './workspace';

const messages = {
  patch: tr(
    '{path} is a patch of {name}, and this answer leaves it out. To include it, pipe in the merged manifest, as in `kubectl kustomize .<cli> | regionwise survive -`.</cli>',
  ),
  overlay: tr(
    'This answer describes the base of {name}, without the patches in {places}.<cli> To include them, pipe in the rendered manifests, as in `kubectl kustomize {folder} | regionwise survive -`.</cli>',
  ),
  base: tr(
    'This answer describes the base of {name}.<cli> For one of its overlays, pipe in the rendered manifests, as in `kubectl kustomize OVERLAY | regionwise survive -`.</cli>',
  ),
  onlyOverlay: tr(
    '{path} lists files for Kustomize, which Regionwise does not run.<cli> Pipe in the rendered manifests, as in `kubectl kustomize {folder} | regionwise survive -`.</cli>',
  ),
};

const editKeys = ['patches', 'patchesStrategicMerge', 'patchesJson6902', 'replacements', 'transformers'];
const ourKinds = /Tidb(?:Cluster|\.)|(?:PD|TiKV|TiDB|TiFlash|TiCDC|TiProxy|\.[*+])Group|^Cluster$|^\.[*+]/;

/** Returns a sentence for each overlay that may change the cluster, and for each patch that no overlay lists. */
export function unappliedPatches(cluster: Cluster, workspace: Workspace): Message[] {
  return leftOutPatches(cluster, workspace).map(({ reason }) => reason);
}

/** Returns the same as entries of the record of files. */
export const leftOutPatches = rememberedPair(
  (cluster: Cluster, { files, clusters }: Workspace): (FileEntry & { readonly reason: Message })[] => {
    if (cluster.kubernetes === undefined) return [];
    const { name } = cluster;
    const overlays = kustomizationsOf(cluster, files).map((file) => ({
      path: file.path,
      folder: folderOf(file.path) || '.',
      places: [...new Set(editsIn(file, cluster, files))],
    }));
    // A patch in an overlay of another cluster with the same name does not concern this one.
    const listed = files.flatMap(({ path, parsed }) =>
      overlays.length > 0 && isKustomization(path) && pathsUnder(parsed, 'resources', 'bases').length > 0
        ? pathsUnder(parsed, ...editKeys)
        : [],
    );
    const strays = clusters.filter(
      (part) =>
        part !== cluster &&
        part.kind === 'tidbcluster' &&
        part.fragment &&
        isSameObject(part, cluster) &&
        ![listed, ...overlays.map(({ places }) => places)].flat().includes(part.path),
    );
    return [
      ...overlays.flatMap(({ path, folder, places }) =>
        places.length === 0
          ? []
          : { path, reason: message(messages.overlay, { name, folder, places: places.join(', ') }) },
      ),
      ...strays.map(({ path }) => ({ path, reason: message(messages.patch, { path, name }) })),
    ].map((entry) => ({ ...entry, use: 'left-out' }));
  },
);

/** Returns true if the cluster is in a Kustomize folder named `base`, and no overlay of it is among the files. */
export function hasUnseenOverlays(cluster: Cluster, { files }: Workspace): boolean {
  if (!/(?:^|\/)bases?\/(?:[^/]+\/)?[^/]+$/.test(cluster.path)) return false;
  const [first, second] = kustomizationsOf(cluster, files);
  return first !== undefined && second === undefined && sameFolder(first.path, cluster.path);
}

/** Returns the warnings that an answer describes only a base, with the command that renders the rest. */
export function baseNotes(cluster: Cluster, workspace: Workspace): Message[] {
  const patches = unappliedPatches(cluster, workspace);
  return patches.length === 0 && hasUnseenOverlays(cluster, workspace)
    ? [message(messages.base, { name: cluster.name })]
    : patches;
}

/** Returns the advice for files that have a kustomization but no whole cluster. One that names TiDB is preferred. */
export function renderAdvice(files: readonly AnalysedFile[]): Message | undefined {
  const all = files.filter(({ path }) => isKustomization(path));
  const file =
    all.find(({ parsed }) => ourKinds.test(parsed.text)) ?? all.find(({ inSubfolder }) => !inSubfolder);
  return file && message(messages.onlyOverlay, { path: file.path, folder: folderOf(file.path) || '.' });
}

/** Returns the kustomizations that include a file of the cluster, directly or through others. */
function kustomizationsOf(cluster: Cluster, files: readonly AnalysedFile[]): AnalysedFile[] {
  const all = files
    .filter(({ path }) => isKustomization(path))
    .map((file) => ({ file, includes: pathsUnder(file.parsed, 'resources', 'bases', 'components') }));
  const unlistedFolders = filesOf(cluster).flatMap((path) =>
    all.some(({ file }) => sameFolder(file.path, path)) ? [] : folderOf(path),
  );
  const found = new Set<AnalysedFile>();
  // The loop also visits the folders that it adds.
  const reached = new Set([...filesOf(cluster), ...unlistedFolders]);
  for (const path of reached) {
    for (const { file } of all.filter(({ includes }) => includes.includes(path))) {
      found.add(file);
      reached.add(folderOf(file.path));
    }
  }
  return [...found];
}

/** Returns the files and lines with which a kustomization and its components may change the cluster. */
function editsIn(overlay: AnalysedFile, cluster: Cluster, files: readonly AnalysedFile[]): string[] {
  const places: string[] = [];
  const parts = new Set([overlay]);
  for (const part of parts) {
    const root = asMap(part.parsed.documents[0]?.root);
    for (const key of editKeys)
      places.push(...itemsAt(root, key).flatMap((item) => placeOfEdit(item, part, cluster, files) ?? []));
    for (const folder of pathsUnder(part.parsed, 'components')) {
      const component = files.find(({ path }) => isKustomization(path) && folderOf(path) === folder);
      if (component === undefined) places.push(folder);
      else parts.add(component);
    }
  }
  return places;
}

/** Returns the file or the line of one edit, unless it is known to change only other objects. */
function placeOfEdit(
  item: YamlNode,
  owner: AnalysedFile,
  cluster: Cluster,
  files: readonly AnalysedFile[],
): string | undefined {
  const map = asMap(item);
  const text = asScalar(item)?.text ?? textAt(map, 'path') ?? textAt(map, 'patch') ?? '';
  const path = /^[^\n:]+$/.test(text) ? resolvePath(owner.path, text) : undefined;
  const targets = [
    mapAt(map, 'target'),
    ...itemsAt(map, 'targets').map((one) => mapAt(asMap(one), 'select')),
  ].filter((target) => target !== undefined);
  const content = path === undefined ? text : files.find((file) => file.path === path)?.parsed.text;
  // The search of a folder skips only files that do not mention TiDB. Any other missing file may be about it.
  const wasSkipped = !text.startsWith('../') && (owner.inFolder || !text.replace('./', '').includes('/'));
  const applies =
    targets.length > 0
      ? targets.some((target) => maySelect(target, cluster))
      : content === undefined
        ? !wasSkipped
        : ourKinds.test(content) || content.includes('core.pingcap.com');
  if (!applies) return undefined;
  return path ?? `${owner.path}:${new LineIndex(owner.parsed.text).position(absolute(item).from).line + 1}`;
}

/** Returns whether a selector may match the cluster. With our kind, any name may, because overlays rename objects. */
function maySelect(target: MapNode, { name, kind: format }: Cluster): boolean {
  const [group, kind, wanted] = ['group', 'kind', 'name'].map((key) => textAt(target, key));
  if (group !== undefined && !/pingcap|\*/.test(group)) return false;
  if (kind !== undefined) return ourKinds.test(kind);
  // The objects of TiDB Operator v2 have names of their own.
  return wanted === undefined || wanted.includes(name) || /[*+|[]/.test(wanted) || format !== 'tidbcluster';
}
