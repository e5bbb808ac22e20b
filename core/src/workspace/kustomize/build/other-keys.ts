/** Handles the keys of a kustomization that are not applied. Each is a gap, unless it is known to change nothing that is read. */

import type { MapNode, Pair, YamlNode } from '../../../base/text/tree/node';
import {
  asMap,
  asScalar,
  asSequence,
  entries,
  find,
  itemsAt,
  mapAt,
  resolve,
  scalarsWhere,
  textAt,
} from '../../../base/text/tree/walk';
import { isTemplate } from '../../../base/text/yaml/templates';
import { addGap, type Draft, type Entry, identitiesOf, type LayerPart } from './draft';
import { entryOf } from './files';
import { identityOf, isRead } from './identity';
import { fieldOf, listOf, scalarOf, textOf } from './keys';
import { reportMissingOriginal, reportMissingWorkload } from './no-target';
import { mapOf, pairOf, stringAt } from './nodes';
import { patternOf } from './select';

/** The keys that may add objects, or change what other keys do. */
const earlyKeys = [
  'generators',
  'helmCharts',
  'helmChartInflationGenerator',
  'configurations',
  'crds',
  'openapi',
];

/** The keys whose whole list may be a placeholder. */
const listKeys = [
  'resources',
  'bases',
  'components',
  'patches',
  'patchesStrategicMerge',
  'patchesJson6902',
  'labels',
];

/** Returns the pair of a key, unless its list or map is empty. */
function filled(edits: MapNode | undefined, key: string): Pair | undefined {
  const pair = fieldOf(edits, key);
  return (asSequence(pair?.value)?.items ?? asMap(pair?.value)?.pairs)?.length === 0 ? undefined : pair;
}

function addKeyGap(draft: Draft, pair: Pair | undefined): void {
  if (pair !== undefined) addGap(draft, pair.key, pair.key.text);
}

const readEntries = ({ entries }: Draft) =>
  entries.filter(({ root, isGenerated }) => !isGenerated && isRead(root));

/** Handles the keys that Kustomize reads before the components and the patches. */
export function runGenerators(draft: Draft, part: LayerPart): void {
  for (const key of earlyKeys) addKeyGap(draft, filled(part.edits, key));
  for (const pair of [...listKeys, 'images', 'replacements'].map((key) => fieldOf(part.edits, key)))
    if (asScalar(pair?.value)?.template) addKeyGap(draft, pair);
  generate(draft, part, 'configMapGenerator', 'ConfigMap');
  generate(draft, part, 'secretGenerator', 'Secret');
}

/** Adds the metadata of generated objects, so that patches find them. Source: Kustomize, `resWrangler.AbsorbAll`. */
function generate(draft: Draft, part: LayerPart, key: string, kind: string): void {
  const common = asMap(fieldOf(part.edits, 'generatorOptions')?.value);
  for (const item of listOf(part.edits, key).flatMap((one) => asMap(one) ?? [])) {
    const pair = (name: string, value: YamlNode) => pairOf(stringAt(item, name), value);
    const options = [common, asMap(fieldOf(item, 'options')?.value)];
    const metadata = [
      ...['name', 'namespace'].map((name) => pair(name, stringAt(item, textOf(item, name)))),
      ...['labels', 'annotations'].map((name) =>
        pair(
          name,
          mapOf(
            item,
            options.flatMap((map) => entries(mapAt(map, name))),
          ),
        ),
      ),
    ];
    const head = [pair('apiVersion', stringAt(item, 'v1')), pair('kind', stringAt(item, kind))];
    const root = mapOf(item, [...head, pair('metadata', mapOf(item, metadata))]);
    // TiDB Operator mounts this key as a component's settings.
    if (
      kind === 'ConfigMap' &&
      scalarsWhere(item, ({ text }) => /(?:^|\/)config-file(?:=|$)/.test(text)).length > 0
    )
      addKeyGap(draft, fieldOf(part.edits, key));
    if (!['merge', 'replace'].includes(textOf(item, 'behavior'))) {
      draft.entries.push({ isGenerated: true, ...entryOf(root, part) });
      continue;
    }
    const isOverwritten = (entry: Entry) =>
      identitiesOf(entry).some((one) => one.key === identityOf(root).key);
    if (!draft.entries.some(isOverwritten))
      reportMissingOriginal(draft, scalarOf(item, 'name') ?? item, root);
    if (readEntries(draft).some(isOverwritten)) addKeyGap(draft, fieldOf(part.edits, key));
  }
}

/** Handles the keys that Kustomize applies after the patches. */
export function runLateKeys(draft: Draft, { edits }: LayerPart): void {
  for (const name of listOf(edits, 'replicas').flatMap((item) => scalarOf(asMap(item), 'name') ?? [])) {
    const isScaled = (entry: Entry) =>
      /^(?:Deployment|StatefulSet|ReplicaSet|ReplicationController)$/.test(identityOf(entry.root).kind) &&
      identitiesOf(entry).some((one) => one.name === name.text || isTemplate(one.name + name.text));
    if (!draft.entries.some(isScaled)) reportMissingWorkload(draft, name, name.text);
  }
  for (const key of ['images', 'imageTags']) {
    const items = listOf(edits, key);
    const images = items.length === 0 ? [] : readEntries(draft).flatMap(({ root }) => imagesIn(root));
    if (items.some((item) => images.some(namesImage(item)))) addKeyGap(draft, fieldOf(edits, key));
  }
  const replacements = listOf(edits, 'replacements').map(asMap);
  if (replacements.some((item) => mayReplace(draft, item))) addKeyGap(draft, fieldOf(edits, 'replacements'));
  // A replacement may rename an object of another kind, which a later patch then names.
  if (replacements.length > 0) draft.areOthersOpen = true;
  for (const key of ['transformers', 'vars']) addKeyGap(draft, filled(edits, key));
  // The other options only add annotations that say where an object is from.
  if (listOf(edits, 'buildMetadata').some((item) => asScalar(item)?.text === 'managedByLabel'))
    addKeyGap(draft, fieldOf(edits, 'buildMetadata'));
}

/** Records a gap if an item of `labels` has `fields` that may be those of an object which is read. */
export function checkLabelFields(draft: Draft, item: MapNode | undefined): void {
  if (listOf(item, 'fields').some((field) => maySelect(draft, asMap(field))))
    addKeyGap(draft, fieldOf(item, 'fields'));
}

function mayReplace(draft: Draft, item: MapNode | undefined): boolean {
  if (fieldOf(item, 'path') !== undefined) return readEntries(draft).length > 0;
  return listOf(item, 'targets').some((one) => maySelect(draft, asMap(fieldOf(asMap(one), 'select')?.value)));
}

/** Returns false if no object that is read has ever had the kind and the name in a selector. */
function maySelect(draft: Draft, selector: MapNode | undefined): boolean {
  const [kind, name] = [patternOf(textOf(selector, 'kind')), patternOf(textOf(selector, 'name'))];
  return readEntries(draft)
    .map(identitiesOf)
    .some(
      (all) => all.some((one) => kind(one.kind) !== false) && all.some((one) => name(one.name) !== false),
    );
}

/** Returns the images that Kustomize rewrites: those of containers and of volumes. Source: Kustomize, `imagetag`. */
function imagesIn(node: YamlNode | undefined): string[] {
  const value = resolve(node);
  if (value?.kind === 'sequence') return value.items.flatMap(imagesIn);
  if (value?.kind !== 'map') return [];
  const items = (key: string) => itemsAt(value, key).map(asMap);
  return [
    ...[...items('containers'), ...items('initContainers')].flatMap((one) => textAt(one, 'image') ?? []),
    ...items('volumes').flatMap((one) => textAt(asMap(find(one, 'image')?.value), 'reference') ?? []),
    ...entries(value).flatMap((pair) => imagesIn(pair.value)),
  ];
}

/** Returns the test whether an item of `images` may name an image. Argo CD writes the item as `OLD=NEW:TAG`. */
function namesImage(item: YamlNode): (image: string) => boolean {
  const withoutTag = (image: string) => image.replace(/@.*/s, '').replace(/:[^:/]*$/, '');
  const scalar = asScalar(item);
  const matches = patternOf(
    scalar ? withoutTag(scalar.text.replace(/=.*/s, '')) : textOf(asMap(item), 'name'),
  );
  return (image) =>
    [image, image.replace(/@.*/s, ''), withoutTag(image)].some((one) => matches(one) !== false);
}
