/**
 * Sets the namespace, names, labels and annotations of a build's objects. Sources: Kustomize's transformers of those
 * names, and their fields in `builtinpluginconsts`.
 */

import type { MapNode, Pair, ScalarNode } from '../../../base/text/tree/node';
import { asMap, asScalar, entries, find, mapAt, scalarAt, textAt } from '../../../base/text/tree/walk';
import { isTemplate } from '../../../base/text/yaml/templates';
import { addGap, changed, type Draft, dropDuplicates, type LayerPart, remembering } from './draft';
import { identityOf, isRead, noNamespace } from './identity';
import { isNothing, isString, pairOf, stringAt, withMapAt, withPair } from './nodes';
import { selectorPath, sharing, withSharedLabels } from './shared-labels';

/** Sets a key to the string in a pair of a kustomization. A map that already has that string stays as it is. */
function withString(map: MapNode, key: string, { key: at, value }: Pair): MapNode {
  const text = isNothing(value) ? '' : (asScalar(value)?.text ?? '');
  const old = scalarAt(map, key);
  if (old?.text === text && isString(old)) return map;
  const written = asScalar(value);
  const scalar = written && isString(written) ? written : stringAt(written ?? at, text);
  return withPair(map, key, pairOf(at.text === key ? at : stringAt(at, key), scalar));
}

/**
 * Returns whether a value has a placeholder that hides what it does, and records the gap. An ApplicationSet fills in its
 * placeholders before the build. Others stay in the result, where they are found like those of any manifest.
 */
function isUnknown(draft: Draft, { layer }: LayerPart, { key, value }: Pair, isName = false): boolean {
  const isGenerated = textAt(layer.delivery?.root, 'kind') === 'ApplicationSet';
  if (!(isName || isGenerated) || !isTemplate(`${key.text} ${asScalar(value)?.text}`)) return false;
  if (draft.entries.some(({ root }) => isRead(root))) addGap(draft, key, key.text);
  draft.areOthersOpen = true;
  return true;
}

/** Returns an object with the namespace in a pair, unless its kind has no namespaces. */
export function withNamespace(root: MapNode, pair: Pair): MapNode {
  if (identityOf(root).namespace === noNamespace) return root;
  return withMapAt(root, ['metadata'], (metadata) => withString(metadata, 'namespace', pair));
}

export function setNamespace(draft: Draft, part: LayerPart, pair: Pair): void {
  if (isUnknown(draft, part, pair)) return;
  draft.entries = draft.entries.map((entry) => {
    const { group, kind } = identityOf(entry.root);
    const root =
      group === '' && kind === 'Namespace'
        ? withMapAt(entry.root, ['metadata'], (metadata) => withString(metadata, 'name', pair))
        : withNamespace(entry.root, pair);
    return changed(remembering(entry), root, part);
  });
  dropDuplicates(draft, () => pair.value ?? pair.key);
}

/** Adds the value of `namePrefix` or `nameSuffix` to the names. */
export function addToNames(
  draft: Draft,
  part: LayerPart,
  pair: Pair,
  side: 'namePrefix' | 'nameSuffix',
): void {
  const affix: ScalarNode | undefined = asScalar(pair.value);
  if (affix === undefined || isUnknown(draft, part, pair, true)) return;
  draft.entries = draft.entries.map((entry) => {
    const { kind, name } = identityOf(entry.root);
    const old = find(mapAt(entry.root, 'metadata'), 'name');
    if (old === undefined || ['CustomResourceDefinition', 'APIService', 'Namespace'].includes(kind))
      return entry;
    const value = stringAt(affix, side === 'namePrefix' ? affix.text + name : name + affix.text);
    const named = pairOf(stringAt(pair.key, 'name'), value);
    const root = withMapAt(entry.root, ['metadata'], (metadata) => withPair(metadata, 'name', named));
    return changed(remembering(entry), root, part);
  });
}

/** Adds the labels or annotations in a pair's map. With `selectors`, a PodDisruptionBudget also selects by them. */
export function addMetadata(
  draft: Draft,
  part: LayerPart,
  owner: Pair | undefined,
  field: 'labels' | 'annotations' | 'selectors',
): void {
  if (owner === undefined || isUnknown(draft, part, owner, true)) return;
  const pairs = entries(asMap(owner.value)).filter((pair) => !isUnknown(draft, part, pair));
  if (pairs.length === 0) return;
  const added = (map: MapNode) => pairs.reduce((inner, pair) => withString(inner, pair.key.text, pair), map);
  draft.entries = draft.entries.map((entry) => {
    const { group, kind } = identityOf(entry.root);
    const root = withMapAt(
      entry.root,
      ['metadata', field === 'selectors' ? 'labels' : field],
      added,
      owner.key,
    );
    const hasSelector = field === 'selectors' && group === 'policy' && kind === 'PodDisruptionBudget';
    if (!hasSelector) return withSharedLabels(changed(entry, root, part), entry.root);
    const keys = pairs.map(({ key }) => key.text);
    return changed(sharing(entry, keys), withMapAt(root, selectorPath, added), part);
  });
}
