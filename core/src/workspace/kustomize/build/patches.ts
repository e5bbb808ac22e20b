/** Applies the patches of a kustomization to the objects that they match. Source: Kustomize, `PatchTransformer`. */

import type { MapNode, SequenceNode, YamlNode } from '../../../base/text/tree/node';
import { booleanOf } from '../../../base/text/tree/scalar';
import { asMap, find, firstToken, mapAt, scalarAt, textAt } from '../../../base/text/tree/walk';
import { isTemplate } from '../../../base/text/yaml/templates';
import {
  addGap,
  changed,
  type Draft,
  type Entry,
  fail,
  identitiesOf,
  type LayerPart,
  remembering,
} from './draft';
import { identityOf, isRead, titleOf } from './identity';
import { applyOperation } from './json-patch';
import { fieldOf, listOf, textOf } from './keys';
import { type BuildFault, messages } from './messages';
import { reportIdleTarget, reportMissingObject } from './no-target';
import { mapOf, withMapAt, withPair, withStringsIn } from './nodes';
import { withoutOldBooleans } from './quoting';
import { type PatchKey, readPatch } from './read-patch';
import { type Match, selectorOf } from './select';
import { selectorPath, withSharedLabels } from './shared-labels';
import { discards, mergeMaps } from './strategic-merge';

/** An item of a list of patches, while it is applied. */
interface Patching {
  readonly draft: Draft;
  readonly part: LayerPart;
  readonly key: PatchKey;
  readonly item: YamlNode;
  readonly target: MapNode | undefined;
}

/** Applies the patches that a part has under one key, in their order. */
export function applyPatches(draft: Draft, part: LayerPart, key: PatchKey): void {
  const items = listOf(part.edits, key);
  let emptyCount = 0;
  for (const item of items) {
    const target = key === 'patchesStrategicMerge' ? undefined : asMap(fieldOf(asMap(item), 'target')?.value);
    const patching = { draft, part, key, item, target };
    const content = readPatch(draft, item, key, part);
    if (content === undefined) continue;
    if (content === 'template') {
      const selects = target && selectorOf(target);
      matching(patching, (entry) => (selects?.(entry) === false ? false : undefined));
      continue;
    }
    if (key === 'patchesStrategicMerge' && content.length === 0 && ++emptyCount === items.length)
      fail(draft, item, messages.emptyPatch, { key });
    const misuse = misuseOf(patching, content);
    if (misuse !== undefined) fail(draft, firstToken(item), misuse, { key });
    else for (const root of content) applyDocument(patching, root);
  }
}

function misuseOf({ key, target }: Patching, documents: readonly YamlNode[]) {
  const isJson = documents[0]?.kind === 'sequence';
  if (key === 'patchesJson6902' && (!isJson || textOf(target, 'name') === ''))
    return messages.needsOperations;
  if (key === 'patchesStrategicMerge' && isJson) return messages.needsObject;
  if (isJson && target === undefined) return messages.needsTarget;
  return target !== undefined && documents.length > 1 ? messages.severalDocuments : undefined;
}

/** Returns the entries that pass a test. If it leaves one open that Regionwise reads, the patch is a gap. */
function matching({ draft, item, key }: Patching, test: (entry: Entry) => Match): Entry[] {
  const matches = draft.entries.map(test);
  const open = draft.entries.filter((_, index) => matches[index] === undefined);
  if (open.length > 0) draft.areOthersOpen = true;
  if (open.some(({ root }) => isRead(root))) addGap(draft, firstToken(item), key);
  return draft.entries.filter((_, index) => matches[index]);
}

/** Returns the test for a patch without a `target`. It names one object, by any identity that this has had. */
function namedBy(patch: MapNode): (entry: Entry) => Match {
  const wanted = identityOf(patch);
  return (entry) => {
    const identities = identitiesOf(entry);
    if (identities.some(({ key }) => key === wanted.key)) return true;
    const mayBeEqual = identities.some((identity) =>
      (['kind', 'name', 'namespace', 'group', 'version'] as const).every(
        (key) => identity[key] === wanted[key] || isTemplate(identity[key]) || isTemplate(wanted[key]),
      ),
    );
    return mayBeEqual ? undefined : false;
  };
}

function applyDocument(patching: Patching, root: MapNode | SequenceNode): void {
  const { draft, part, item, target } = patching;
  let matched: Entry[] = [];
  if (target !== undefined) {
    matched = matching(patching, selectorOf(target));
    if (matched.length === 0) reportIdleTarget(draft, target);
  } else if (root.kind === 'map') {
    const names = namedBy(root);
    matched = draft.entries.filter(names);
    // The patch fits only one object, so others that it might name matter only if it names none.
    if (matched.length === 0 && matching(patching, names).length === 0) reportMissingObject(draft, root);
    if (matched.length > 1) {
      fail(draft, scalarAt(mapAt(root, 'metadata'), 'name') ?? root, messages.ambiguous, {
        object: titleOf(root),
      });
      return;
    }
  }
  const chosen = new Set(matched);
  draft.entries = draft.entries.flatMap((old) => {
    if (!chosen.has(old)) return old;
    const entry = { ...old, patches: [...old.patches, { layer: part.layer, item, root }] };
    const faults: BuildFault[] = [];
    const result =
      root.kind === 'map' ? merged(patching, entry, root, faults) : operated(patching, entry, root, faults);
    // The lists of other kinds may merge by key, so only their labels and annotations are known.
    const fault = faults.find(
      ({ args }) =>
        isRead(old.root) ||
        (!draft.areOthersOpen && /^\/metadata\/(?:labels|annotations)/.test(`${args?.path}`)),
    );
    if (fault && !old.isGenerated && !draft.isOpen)
      fail(draft, fault.at, fault.template, { object: titleOf(old.root), ...fault.args });
    if (result === undefined)
      draft.deleted.push({ ...entry, changedBy: [...entry.changedBy, ...part.changers] });
    return result ?? [];
  });
}

/** Applies a strategic merge patch. Returns undefined if that deletes the object. Source: `Resource.ApplySmPatch`. */
function merged(
  { part, item, key, target }: Patching,
  old: Entry,
  written: MapNode,
  faults: BuildFault[],
): Entry | undefined {
  const options = key === 'patches' ? asMap(fieldOf(asMap(item), 'options')?.value) : undefined;
  const allows = (option: string) => booleanOf(textOf(options, option), 'kubernetes') === true;
  const [mayRename, mayChangeKind] = [allows('allowNameChange'), allows('allowKindChange')];
  const entry = mayRename || mayChangeKind ? remembering(old) : old;
  // Kustomize 5.8 computes the replacement of a whole object, and then does not use it.
  if (textAt(written, '$patch') === 'replace') return entry;
  let patch = withoutOldBooleans(written);
  // Kustomize copies these as strings, so `null` becomes a value there, and removes nothing.
  const isCopied = target !== undefined || key === 'patchesStrategicMerge';
  if (isCopied) patch = withStringsIn(patch, 'labels');
  if (isCopied || mayRename || mayChangeKind) patch = withStringsIn(patch, 'annotations');
  const result = mergeMaps(entry.root, patch, { rewritten: entry.rewritten, faults });
  if (result === undefined) return undefined;
  const restored = (map: MapNode, from: MapNode | undefined, keys: readonly string[]) =>
    keys.reduce((inner, one) => withPair(inner, one, find(from, one)), map);
  const metadata = mapAt(entry.root, 'metadata');
  const root = withMapAt(
    restored(result, entry.root, mayChangeKind ? ['apiVersion'] : ['apiVersion', 'kind']),
    ['metadata'],
    (map) => restored(map, metadata, mayRename ? ['namespace'] : ['name', 'namespace']),
    metadata,
  );
  // Kustomize keeps the former identities in annotations.
  const forgets = discards(patch, 'metadata', 'annotations');
  const unshares = discards(patch, 'metadata', 'labels') || discards(patch, ...selectorPath);
  const kept = { ...entry, ...(forgets && { former: [] }), ...(unshares && { sharedLabels: [] }) };
  return withSharedLabels(changed(kept, withStringsIn(root, 'annotations'), part), entry.root);
}

/** Applies the operations of a JSON patch. One that fails is skipped. */
function operated(
  { part, key }: Patching,
  old: Entry,
  operations: SequenceNode,
  faults: BuildFault[],
): Entry {
  const entry = key === 'patches' ? remembering(old) : old;
  // An object with former identities has annotations, so a patch may add one without creating their map.
  const start =
    entry.former.length > 0 && mapAt(entry.root, 'metadata', 'annotations') === undefined
      ? withMapAt(
          entry.root,
          ['metadata', 'annotations'],
          (map) => mapOf(map, []),
          firstToken(operations.items[0] ?? operations),
        )
      : entry.root;
  let result = start;
  for (const operation of operations.items) {
    const next = applyOperation(result, operation);
    if ('kind' in next) result = next;
    else faults.push(next);
  }
  const root = result === start ? entry.root : withStringsIn(result, 'annotations');
  const { kind, name } = identityOf(root);
  if (kind !== '' && name !== '') return changed({ ...entry, rewritten: root, sharedLabels: [] }, root, part);
  faults.push({ at: firstToken(operations.items[0] ?? operations), template: messages.noObject });
  return entry;
}
