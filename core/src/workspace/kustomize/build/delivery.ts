/**
 * Renders a folder as Flux or Argo CD does. Sources: the `Generator` of fluxcd/pkg/kustomize, and `kustomize.Build`,
 * `findManifests` and `mergeSourceParameters` of Argo CD.
 */

import type { MapNode, Place, YamlNode } from '../../../base/text/tree/node';
import { booleanOf } from '../../../base/text/tree/scalar';
import {
  asMap,
  asScalar,
  find,
  firstToken,
  itemsAt,
  mapAt,
  scalarAt,
  textAt,
} from '../../../base/text/tree/walk';
import { isTemplate } from '../../../base/text/yaml/templates';
import { type GitOpsSource, isArgoOverride } from '../../../input/formats/gitops';
import { nameOf } from '../../paths';
import { accumulate, addResource, checkKustomization, isRefused } from './accumulate';
import { addGap, changed, type Draft, failToRead, type LayerPart, newDraft } from './draft';
import { decodedEntryOf, entryOf, objectsIn, readFile } from './files';
import { identityOf } from './identity';
import { fieldOf, textOf } from './keys';
import { kustomizationIn, pathFrom } from './kustomization';
import { messages } from './messages';
import { mapOf, pairOf, stringAt, withPair } from './nodes';
import { mergeMaps } from './strategic-merge';
import { addMetadata, withNamespace } from './transformers';
import type { FileTree, Layer } from './types';

/** A delivery while it is built. `at` is the place that names its folder. */
interface Delivering {
  readonly draft: Draft;
  readonly part: LayerPart;
  readonly at: Place;
}

/** Returns what an object of Flux or Argo CD deploys. */
export function deliver(layer: Layer, delivery: GitOpsSource, tree: FileTree): Draft {
  const draft = newDraft(tree);
  draft.sources.add(layer.path);
  const spec = mapAt(delivery.root, 'spec');
  const at = scalarAt(delivery.options ?? spec, 'path') ?? firstToken(delivery.root);
  const delivering = { draft, at, part: { layer, edits: undefined, includers: [layer], changers: [layer] } };
  if (delivery.tool === 'flux build') deliverByFlux(delivering, spec);
  else if (delivery.tool === 'argocd app manifests') deliverByArgo(delivering, delivery);
  else {
    addFiles(delivering, filesBelow(delivering), false);
    const renderers = find(spec, 'postRenderers');
    if (renderers && itemsAt(spec, 'postRenderers').length > 0) addGap(draft, renderers.key, 'postRenderers');
  }
  return draft;
}

const isOn = (map: MapNode | undefined, key: string) => booleanOf(textAt(map, key), 'kubernetes') === true;

/** Returns the YAML and JSON files below the folder, as paths from it. */
function filesBelow({ draft, part }: Delivering): string[] {
  const prefix = part.layer.folder && `${part.layer.folder}/`;
  return draft.tree.paths
    .filter((path) => path.startsWith(prefix) && !isArgoOverride(path))
    .map((path) => path.slice(prefix.length))
    .filter(
      (name) => /\.(?:ya?ml|json|jsonnet)$|(?:^|\/)Kustomization$/.test(name) && !/^(?:\.\.)?\//.test(name),
    )
    .sort();
}

/** Adds the objects in files that were found in the folder. Documents that are no objects, such as plans, are skipped. */
function addFiles({ draft, part, at }: Delivering, names: readonly string[], isKustomized: boolean): void {
  for (const path of names.map((name) => pathFrom(part.layer.folder, name))) {
    const file = draft.tree.fileAt(path) && readFile(draft, path, at);
    for (const source of file ? objectsIn(draft, file, false) : [])
      draft.entries.push((isKustomized ? decodedEntryOf : entryOf)(source, part));
    if (isRefused(draft, at)) return;
  }
}

/** Builds the folder's kustomization with the edits of the delivery. */
function kustomize({ draft, part }: Delivering, layer: Layer, edits: MapNode | undefined): void {
  checkKustomization(draft, layer);
  const own = { layer, edits: layer.root, includers: [layer, part.layer], changers: [layer] };
  accumulate(draft, [own, { ...part, edits }], [layer]);
}

/** Returns a map with only these keys. */
function only(map: MapNode, keys: string): MapNode {
  return mapOf(
    map,
    keys.split(' ').flatMap((key) => find(map, key) ?? []),
  );
}

const sharedKeys = 'namePrefix nameSuffix patches components ignoreMissingComponents images';

function deliverByFlux(delivering: Delivering, spec: MapNode | undefined): void {
  const { draft, part, at } = delivering;
  const { folder } = part.layer;
  const namespace = find(spec, 'targetNamespace');
  const edits =
    spec &&
    withPair(
      only(spec, `${sharedKeys} patchesStrategicMerge patchesJson6902`),
      'namespace',
      namespace && pairOf(stringAt(namespace.key, 'namespace'), namespace.value),
    );
  const own = kustomizationIn(folder, draft.tree);
  if (own !== undefined) kustomize(delivering, own, edits);
  else {
    // Flux lists all YAML files, but a folder with a kustomization as a whole.
    const included = new Set<string>();
    // The tree need not have the files that nothing names.
    draft.areOthersOpen = true;
    for (const name of filesBelow(delivering)) {
      const folders = [...name.matchAll(/\//g)].map(({ index }) => pathFrom(folder, name.slice(0, index)));
      const inner = folders.find((path) => kustomizationIn(path, draft.tree));
      if (inner === undefined && /\.ya?ml$/.test(name)) addFiles(delivering, [name], true);
      if (inner !== undefined && !included.has(inner)) addResource(draft, part, inner, at, []);
      if (inner !== undefined) included.add(inner);
      if (isRefused(draft, at)) return;
    }
    accumulate(draft, [{ ...part, edits }], []);
  }
  for (const key of ['labels', 'annotations'] as const)
    addMetadata(draft, part, fieldOf(mapAt(spec, 'commonMetadata'), key), key);
}

function deliverByArgo(delivering: Delivering, delivery: GitOpsSource): void {
  const { draft, part, at } = delivering;
  const { folder } = part.layer;
  const options = overridden(delivering, delivery);
  const own = kustomizationIn(folder, draft.tree);
  const [edits, directory] = [mapAt(options, 'kustomize'), mapAt(options, 'directory')];
  const isChart = fieldOf(options, 'helm') || (!own && draft.tree.fileAt(pathFrom(folder, 'Chart.yaml')));
  // Argo CD drops a `directory` that has only defaults.
  const isPlain =
    isOn(directory, 'recurse') || ['include', 'exclude'].some((key) => textOf(directory, key) !== '');
  if (isChart) addFiles(delivering, filesBelow(delivering), false);
  else if (own !== undefined && !isPlain) kustomize(delivering, own, edits && argoEdits(edits));
  else {
    if (edits?.pairs.length) failToRead(draft, at, messages.noKustomization, { path: folder || '.' });
    addFiles(delivering, filesBelow(delivering).filter(argoFilter(delivering, directory)), false);
  }
  const plugin = fieldOf(options, 'plugin');
  if (plugin !== undefined) addGap(draft, plugin.key, 'plugin');
  const generated = find(mapAt(delivery.root, 'spec'), 'templatePatch');
  if (generated && mayChangeSource(asScalar(generated.value)?.text ?? ''))
    addGap(draft, generated.key, 'templatePatch');
  for (const pair of [fieldOf(options, 'kustomize'), fieldOf(options, 'directory')])
    if (pair && asMap(pair.value) === undefined) addGap(draft, pair.key, pair.key.text);
  const namespace = fieldOf(delivery.destination, 'namespace');
  if (namespace === undefined || isTemplate(textOf(delivery.destination, 'namespace'))) return;
  draft.entries = draft.entries.map((entry) =>
    textOf(mapAt(entry.root, 'metadata'), 'namespace') === ''
      ? changed(entry, withNamespace(entry.root, namespace), part)
      : entry,
  );
}

/** Returns false if a `templatePatch` leaves the source and the destination alone, whatever its placeholders hold. */
function mayChangeSource(text: string): boolean {
  const writesKeys = /(?:^|spec:) *\{\{-? *(?![ -]|(?:if|else|end|range|with)\b)/m;
  return /source|destination|toYaml|toJson/i.test(text) || writesKeys.test(text);
}

/** Returns the options of an Application's source, after the files in its folder have overridden them. */
function overridden(
  { draft, part, at }: Delivering,
  { root, options, isOwnFolder }: GitOpsSource,
): MapNode | undefined {
  const { folder, path: ownPath } = part.layer;
  const names = [
    '.argocd-source.yaml',
    isOwnFolder ? nameOf(ownPath) : `.argocd-source-${identityOf(root).name}.yaml`,
  ];
  let result = isOwnFolder ? undefined : options;
  for (const path of new Set(names.map((name) => pathFrom(folder, name)))) {
    const override = draft.tree.fileAt(path) && asMap(readFile(draft, path, at)?.documents[0]?.root);
    if (override !== undefined) result = mergeMaps(result, override, { faults: [] });
  }
  return result;
}

/** Returns Argo CD's `kustomize` with the keys of a kustomization. */
function argoEdits(edits: MapNode): MapNode {
  const map = only(edits, `${sharedKeys} namespace replicas commonLabels commonAnnotations`);
  const labels = find(edits, 'commonLabels');
  if (labels === undefined || !isOn(edits, 'labelWithoutSelector')) return map;
  const item = mapOf(labels, [pairOf(stringAt(labels.key, 'pairs'), labels.value)]);
  const { block, from, to } = labels;
  const list: YamlNode = { kind: 'sequence', flow: false, items: [item], block, from, to };
  return withPair(map, 'commonLabels', pairOf(stringAt(labels.key, 'labels'), list));
}

/** Returns the test whether Argo CD reads a file of a plain folder. A file that it renders first is a gap. */
function argoFilter({ draft, at }: Delivering, directory: MapNode | undefined): (name: string) => boolean {
  const [includes, excludes] = ['include', 'exclude'].map((key) => {
    const pair = fieldOf(directory, key);
    const expression = globOf(textOf(directory, key));
    if (pair && textOf(directory, key) !== '' && expression === undefined) addGap(draft, pair.key, key);
    return expression;
  });
  return (name) => {
    if (name.includes('/') && !isOn(directory, 'recurse')) return false;
    if (includes?.test(name) === false || excludes?.test(name)) return false;
    if (name.endsWith('.jsonnet')) addGap(draft, at, name);
    return /\.(?:ya?ml|json)$/.test(name);
  };
}

/** Returns the expression for a simple pattern such as `{*.yaml,db/*}`, in which `*` also matches `/`. */
function globOf(pattern: string): RegExp | undefined {
  const [, before = '', choices = '', after = ''] =
    /^([\w./*?-]*)(?:\{([\w./*?,-]*)\}([\w./*?-]*))?$/.exec(pattern) ?? [];
  const globs = choices.split(',').map((choice) => (before + choice + after).replace(/\*+/g, '*'));
  if (globs.some((glob) => glob === '' || glob.split('*').length > 4)) return undefined;
  const sources = globs.map((glob) => glob.replaceAll('.', '\\.').replaceAll('?', '.').replaceAll('*', '.*'));
  return new RegExp(`^(?:${sources.join('|')})$`);
}
