/** Finds the edits with which a layer may change a cluster. The keys are those of `kustomization.yaml`. */

import { parseFile } from '../../base/text/parse';
import { LineIndex } from '../../base/text/tree/lines';
import type { MapNode, Place, YamlNode } from '../../base/text/tree/node';
import { absolute } from '../../base/text/tree/place';
import {
  asMap,
  asScalar,
  find,
  itemsAt,
  mapAt,
  scalarAt,
  scalarsWhere,
  textAt,
} from '../../base/text/tree/walk';
import { hasTemplateControlFlow } from '../../base/text/yaml/templates';
import type { Cluster } from '../../input/cluster/cluster';
import { filesOf, manifestsOf } from '../../input/cluster/described-in';
import type { ReadFile } from '../files';
import { resolvePath } from '../paths';
import { foldersMeant, isDelivered, type Layer, layersAbove, layersIn } from './layers';
import { mayMatch, maySelect, namedTarget, type PatchTarget, readTarget } from './targets';

export const editKeys = [
  'patches',
  'patchesStrategicMerge',
  'patchesJson6902',
  'replacements',
  'transformers',
];
export const ourKinds =
  /Tidb(?:Cluster|\.)|(?:PD|TiKV|TiDB|TiFlash|TiCDC|TiProxy|\.[*+])Group|core\.pingcap\.com/;

/** The kinds of Flux and Argo CD. A patch of such an object can give it further patches. */
const deliveringKinds = ['Kustomization', 'HelmRelease', 'Application', 'ApplicationSet'];

/** A layer with the files and lines of its edits. */
export interface EditingLayer {
  readonly layer: Layer;
  readonly places: readonly string[];
}

interface Search {
  readonly files: readonly ReadFile[];
  readonly objects: readonly MapNode[];
  /** True if the layer is known to include the cluster. Otherwise an edit must single the cluster out. */
  readonly isIncluded: boolean;
  readonly selects: (target: PatchTarget) => boolean;
}

/** Returns each layer that includes a cluster, or whose folder is not known, with the edits that may change the cluster. */
export function editingLayers(cluster: Cluster, files: readonly ReadFile[]): EditingLayer[] {
  if (layersIn(files).length === 0) return [];
  const counts = ({ delivery }: Layer) => !delivery || !isDelivered(cluster);
  const above = layersAbove(filesOf(cluster), files).filter(counts);
  const unplaced = layersIn(files).filter((layer) => layer.folder === undefined && counts(layer));
  const objects = manifestsOf(cluster);
  const hasOpenKeys = files.some(
    ({ parsed }) => parsed.path === cluster.path && hasTemplateControlFlow(parsed.text),
  );
  const editing = [...above, ...unplaced].map((layer) => {
    const isIncluded = layer.folder !== undefined;
    const { parts, unread } = withComponents(layer, files);
    const selects = (target: PatchTarget) => {
      const passed = [...above.flatMap((one) => withComponents(one, files).parts), ...parts];
      // The overlays in a folder that is not known may rename the objects.
      const isRewritten = (key: string) =>
        hasOpenKeys || setsKey(passed, key) || (!isIncluded && target.kind !== undefined);
      const isSpecific =
        target.kind ?? target.name ?? target.group ?? /[^!]=/.exec(target.labelSelector ?? '');
      return (
        (isIncluded || isSpecific !== null) && objects.some((one) => maySelect(target, one, isRewritten))
      );
    };
    const search = { files, objects, isIncluded, selects };
    return {
      layer,
      places: [...parts.flatMap((part) => placesIn(part, search)), ...(isIncluded ? unread : [])],
    };
  });
  // An object of Flux or Argo CD may itself pass layers, which patch its patches.
  const deliveryPaths = [...above, ...unplaced].flatMap(({ delivery, file }) =>
    delivery ? file.parsed.path : [],
  );
  const outer = deliveryPaths.length === 0 ? [] : layersAbove([...new Set(deliveryPaths)], files);
  return [
    ...editing,
    ...outer
      .filter((layer) => !above.includes(layer))
      .map((layer) => ({
        layer,
        places: withComponents(layer, files).parts.flatMap((part) =>
          placesIn(part, { files, objects: [], isIncluded: false, selects: () => false }),
        ),
      })),
  ];
}

/** Returns a layer with its components, and the folders of those that are not among the files. */
function withComponents(layer: Layer, files: readonly ReadFile[]): { parts: Layer[]; unread: string[] } {
  const parts = new Set([layer]);
  const unread: string[] = [];
  // The loop also visits the parts that it adds.
  for (const { edits, folder, file } of parts) {
    for (const item of edits.flatMap((map) => itemsAt(map, 'components'))) {
      const name = asScalar(item)?.text ?? '';
      const [path = name] =
        folder === undefined
          ? foldersMeant(name, file.parsed.path, files)
          : [resolvePath(folder && `${folder}/`, name)];
      const component = layersIn(files).find((one) => !one.delivery && one.folder === path);
      if (component === undefined) unread.push(path);
      else parts.add(component);
    }
  }
  return { parts: [...parts], unread };
}

/** Returns whether one of the layers sets a key such as `namePrefix`, or a label or an annotation of that name. */
function setsKey(layers: readonly Layer[], key: string): boolean {
  const keys = ['labels', 'commonLabels', 'commonAnnotations', 'commonMetadata'];
  const hasKey = (node: YamlNode | undefined) => scalarsWhere(node, ({ text }) => text === key).length > 0;
  return layers.some(({ edits }) =>
    edits.some(
      (map) =>
        find(map, key) !== undefined ||
        // A transformer in a file of its own may set anything.
        find(map, 'transformers') !== undefined ||
        keys.some((one) => hasKey(find(map, one)?.value)),
    ),
  );
}

/** Returns the files and lines of a layer's own edits that may change the cluster. */
function placesIn(layer: Layer, search: Search): string[] {
  const { path, text } = layer.file.parsed;
  const lineOf = (place: Place) => `${path}:${new LineIndex(text).position(absolute(place).from).line + 1}`;
  const items = (...keys: string[]) => layer.edits.flatMap((map) => keys.flatMap((key) => itemsAt(map, key)));
  // The `templatePatch` of an ApplicationSet is a text that may add any edit.
  const templatePatch = scalarAt(mapAt(layer.delivery?.root, 'spec'), 'templatePatch');
  return [
    ...items(...editKeys).flatMap((item) => {
      const edit = readEdit(item, layer, search.files);
      return mayChange(edit, search) ? (edit.path ?? lineOf(item)) : [];
    }),
    ...items('images').flatMap((item) =>
      search.isIncluded && namesImage(item, search.objects) ? lineOf(item) : [],
    ),
    ...(templatePatch && ourKinds.test(templatePatch.text) ? [lineOf(templatePatch)] : []),
  ];
}

interface Edit {
  readonly targets: readonly PatchTarget[];
  /** The file that has the patch, unless it is inline. */
  readonly path: string | undefined;
  /** The text of the patch. It is undefined for a file that is missing, and may be about the cluster. */
  readonly content: string | undefined;
}

function readEdit(item: YamlNode, { file, delivery }: Layer, files: readonly ReadFile[]): Edit {
  const map = asMap(item);
  const text = asScalar(item)?.text ?? textAt(map, 'path') ?? textAt(map, 'patch') ?? '';
  const targets = [mapAt(map, 'target'), ...itemsAt(map, 'targets').map((one) => mapAt(asMap(one), 'select'))]
    .filter((target) => target !== undefined)
    .map(readTarget);
  // Flux's `patchesStrategicMerge` lists the patches as objects.
  if (map && find(map, 'kind')) return { targets: [namedTarget(map)], path: undefined, content: '' };
  if (delivery || !/^[^\n:]+$/.test(text)) return { targets, path: undefined, content: text };
  const path = resolvePath(file.parsed.path, text);
  // The search of a folder skips only files that do not mention TiDB. Any other missing file may be about it.
  const wasSkipped = !text.startsWith('../') && (file.inFolder || !text.replace('./', '').includes('/'));
  const content = files.find(({ parsed }) => parsed.path === path)?.parsed.text;
  return { targets, path, content: content ?? (wasSkipped ? '' : undefined) };
}

/** Returns false if an edit is known to change only other objects. */
function mayChange({ targets, content }: Edit, { selects, isIncluded }: Search): boolean {
  const mentionsUs = content !== undefined && ourKinds.test(content);
  const isNested = ({ kind }: PatchTarget) =>
    mentionsUs && kind !== undefined && deliveringKinds.some((one) => mayMatch(kind, one));
  if (targets.length > 0) return targets.some((target) => isNested(target) || selects(target));
  if (!mentionsUs) return content === undefined && isIncluded;
  return parseFile('patch.yaml', content).documents.some(({ root }) => {
    const map = asMap(root);
    const target = map ? namedTarget(map) : {};
    // Anything but a patch of TiDB Operator's objects is a transformer or a list of replacements that names them.
    const isPatch = ourKinds.test(`${target.group} ${target.kind}`);
    if (isPatch) return selects(target);
    return (
      isNested(target) || (isIncluded && scalarsWhere(root, ({ text }) => ourKinds.test(text)).length > 0)
    );
  });
}

/** Returns whether an item of `images` names an image of these objects. Argo CD writes it as `OLD=NEW:TAG`. */
function namesImage(item: YamlNode, objects: readonly MapNode[]): boolean {
  const withoutTag = (image: string) => image.replace(/(?::[^:/@]*)?(?:@.*)?$/, '');
  const name = withoutTag((asScalar(item)?.text ?? textAt(asMap(item), 'name') ?? '').replace(/=.*/, ''));
  const isImage = ({ text }: { text: string }) => text.startsWith(name) && withoutTag(text) === name;
  return name.includes('/') && objects.some((root) => scalarsWhere(root, isImage).length > 0);
}
