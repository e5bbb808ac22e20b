/** Runs the steps of a kustomization in Kustomize's order. Source: Kustomize, `KustTarget.accumulateTarget`. */

import { remembered } from '../../../base/collections/remembered';
import type { Pair, Place, ScalarNode } from '../../../base/text/tree/node';
import { firstDocumentPlace } from '../../../base/text/tree/place';
import { booleanOf } from '../../../base/text/tree/scalar';
import { asMap, asScalar, entries, firstToken, mapAt, scalarAt } from '../../../base/text/tree/walk';
import { hasTemplateControlFlow } from '../../../base/text/yaml/templates';
import {
  addGap,
  type Draft,
  dropDuplicates,
  type Entry,
  fail,
  failToRead,
  type LayerPart,
  newDraft,
} from './draft';
import { decodedEntryOf, localPath, objectsIn, readFile } from './files';
import { fieldOf, listOf, shapeFaults, textOf } from './keys';
import { isComponent, kustomizationIn, kustomizationsIn } from './kustomization';
import { messages } from './messages';
import { isNothing } from './nodes';
import { checkLabelFields, runGenerators, runLateKeys } from './other-keys';
import { applyPatches } from './patches';
import { addMetadata, addToNames, setNamespace } from './transformers';
import type { FileTree, Layer } from './types';

/** The most that one build may have. A kustomization counts each time that it is included. */
const buildLimits = { kustomizations: 1000, objects: 10_000, depth: 100 } as const;

/** The kustomizations that are being built, the outermost first. */
type Stack = readonly Layer[];

const draftsOf = remembered((_tree: FileTree) => new WeakMap<Layer, Draft>());

/** Returns what a kustomization gives to those that include it. The caller must not change it. */
export function draftOf(layer: Layer, tree: FileTree, stack: Stack = []): Draft {
  const known = draftsOf(tree).get(layer);
  if (known !== undefined) return known;
  const draft = newDraft(tree);
  // The patches of a component are for objects that it does not have.
  draft.isOpen = isComponent(layer);
  const part = { layer, edits: layer.root, includers: [layer], changers: [layer] };
  checkKustomization(draft, layer);
  accumulate(draft, [part], [...stack, layer]);
  if (!draft.isCut) draftsOf(tree).set(layer, draft);
  return draft;
}

/** Counts a kustomization, and reports what Kustomize refuses in its file. */
export function checkKustomization(draft: Draft, { path, root, folder }: Layer): void {
  draft.size += 1;
  const known = draft.tree.fileAt(path);
  const parsed = known && 'documents' in known ? known : undefined;
  const start: Place = { block: { path, text: parsed?.text ?? '', start: 0 }, from: 0, to: 0 };
  const at = root ? firstToken(root) : start;
  const before = draft.findings.size;
  const file = readFile(draft, path, parsed?.problems[0]?.at ?? at);
  if (file === undefined || draft.findings.size > before) return;
  if (hasTemplateControlFlow(file.text))
    addGap(draft, file.problems[0]?.at ?? firstDocumentPlace(file), path);
  else if (
    entries(root).every(({ key, value }) => /^(?:apiVersion|kind)$/.test(key.text) || isNothing(value))
  )
    failToRead(draft, at, messages.empty);
  for (const fault of root ? shapeFaults(root) : []) failToRead(draft, fault.at, fault.template, fault.args);
  const [first, second] = kustomizationsIn(folder, draft.tree);
  if (first && second) fail(draft, at, messages.twoKustomizations, { one: first.path, other: second.path });
}

/**
 * Applies a kustomization to a draft. Flux and Argo CD edit the kustomization's file, so their edits are a further part:
 * its lists follow the kustomization's, and its namespace, prefix and suffix replace the kustomization's.
 */
export function accumulate(draft: Draft, parts: readonly LayerPart[], stack: Stack): void {
  const named = (part: LayerPart, ...keys: string[]) =>
    keys.flatMap((key) => listOf(part.edits, key)).flatMap((item) => asScalar(item) ?? []);
  const last = (key: string, apply: (part: LayerPart, pair: Pair) => void) => {
    const part = parts.findLast(({ edits }) => textOf(edits, key) !== '');
    const pair = fieldOf(part?.edits, key);
    if (part && pair) apply(part, pair);
  };
  const namedAt = new Map<Entry, Place>();
  for (const part of parts) {
    for (const name of named(part, 'resources', 'bases')) {
      const count = draft.entries.length;
      const path = localPath(draft, name, part);
      if (path !== undefined) addResource(draft, part, path, name, stack);
      if (isRefused(draft, name)) return;
      for (const entry of draft.entries.slice(count)) namedAt.set(entry, name);
    }
  }
  for (const part of parts) runGenerators(draft, part);
  dropDuplicates(draft, (entry) => namedAt.get(entry) ?? nameOf(entry));
  for (const part of parts) {
    for (const name of named(part, 'components')) {
      addComponent(draft, part, name, stack);
      if (isRefused(draft, name)) return;
    }
  }
  for (const part of parts) applyPatches(draft, part, 'patchesStrategicMerge');
  for (const part of parts) applyPatches(draft, part, 'patches');
  last('namespace', (part, pair) => setNamespace(draft, part, pair));
  for (const key of ['namePrefix', 'nameSuffix'] as const)
    last(key, (part, pair) => addToNames(draft, part, pair, key));
  for (const part of parts) {
    for (const item of listOf(part.edits, 'labels').map(asMap)) {
      const hasSelectors = booleanOf(textOf(item, 'includeSelectors'), 'kubernetes');
      addMetadata(draft, part, fieldOf(item, 'pairs'), hasSelectors ? 'selectors' : 'labels');
      checkLabelFields(draft, item);
    }
  }
  for (const part of parts) addMetadata(draft, part, fieldOf(part.edits, 'commonLabels'), 'selectors');
  for (const part of parts) addMetadata(draft, part, fieldOf(part.edits, 'commonAnnotations'), 'annotations');
  for (const part of parts) applyPatches(draft, part, 'patchesJson6902');
  for (const part of parts) runLateKeys(draft, part);
  dropDuplicates(draft, nameOf);
}

const nameOf = ({ root }: Entry): Place => scalarAt(mapAt(root, 'metadata'), 'name') ?? root;

/** Returns whether a build is too large to go on, and reports that once. */
export function isRefused(draft: Draft, at: Place, depth = 0): boolean {
  if (draft.size === Infinity) return true;
  const { kustomizations, objects } = buildLimits;
  if (draft.size <= kustomizations && draft.entries.length <= objects && depth < buildLimits.depth)
    return false;
  failToRead(draft, at, messages.tooLarge, buildLimits);
  draft.size = Infinity;
  draft.entries = draft.entries.slice(0, objects);
  return true;
}

/** Returns whether a kustomization may be included, and reports why not. Source: Kustomize, `errIfArgEqualOrHigher`. */
function mayInclude(
  draft: Draft,
  { layer: owner }: LayerPart,
  layer: Layer,
  at: Place,
  stack: Stack,
): boolean {
  if (stack.includes(layer) || stack.length >= buildLimits.depth) {
    draft.isCut = true;
    if (!isRefused(draft, at, stack.length)) failToRead(draft, at, messages.cycle, { path: layer.path });
    return false;
  }
  const above = layer.folder && `${layer.folder}/`;
  const isAbove = owner.folder.startsWith(above) && !/^(?:\.\.|\/|$)/.test(owner.folder.slice(above.length));
  if (isAbove) fail(draft, at, messages.parent, { path: layer.path });
  return true;
}

/** Adds the objects of a file, or of the kustomization in a folder. */
export function addResource(draft: Draft, part: LayerPart, path: string, at: Place, stack: Stack): void {
  const layer = kustomizationIn(path, draft.tree);
  if (layer === undefined) {
    const file = readFile(draft, path, at);
    for (const source of file ? objectsIn(draft, file, true) : [])
      draft.entries.push(decodedEntryOf(source, part));
    return;
  }
  if (isComponent(layer)) {
    draft.sources.add(layer.path);
    failToRead(draft, at, messages.isComponent, { path: layer.path });
    return;
  }
  if (!mayInclude(draft, part, layer, at, stack)) return;
  const inner = draftOf(layer, draft.tree, stack);
  const included = (entry: Entry) => ({ ...entry, layers: [...entry.layers, ...part.includers] });
  for (const entry of inner.entries) draft.entries.push(included(entry));
  for (const entry of inner.deleted.slice(0, buildLimits.objects - draft.deleted.length))
    draft.deleted.push(included(entry));
  for (const source of inner.sources) draft.sources.add(source);
  for (const gap of inner.gaps) draft.gaps.add(gap);
  for (const finding of inner.findings) draft.findings.add(finding);
  draft.isOpen ||= inner.isOpen;
  draft.areOthersOpen ||= inner.areOthersOpen;
  draft.isCut ||= inner.isCut;
  draft.size += inner.size;
}

function addComponent(draft: Draft, owner: LayerPart, name: ScalarNode, stack: Stack): void {
  const path = localPath(draft, name, owner);
  if (path === undefined) return;
  const layer = kustomizationIn(path, draft.tree);
  if (layer === undefined) {
    const isOptional =
      owner.layer.delivery && booleanOf(textOf(owner.edits, 'ignoreMissingComponents'), 'kubernetes');
    if (!isOptional && readFile(draft, path, name)) failToRead(draft, name, messages.noComponent, { path });
    return;
  }
  draft.sources.add(layer.path);
  if (layer.root && !isComponent(layer)) failToRead(draft, name, messages.noComponent, { path: layer.path });
  else if (mayInclude(draft, owner, layer, name, stack)) {
    checkKustomization(draft, layer);
    const part = {
      layer,
      edits: layer.root,
      includers: [layer, ...owner.includers],
      changers: [layer, ...owner.changers],
    };
    accumulate(draft, [part], [...stack, layer]);
  }
}
