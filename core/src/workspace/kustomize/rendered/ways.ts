/** Lists the ways in which a layer's own files could give an object another value, from the most natural to the last resort. */

import type { SequenceNode, YamlNode } from '../../../base/text/tree/node';
import { asMap, asSequence, entries, find } from '../../../base/text/tree/walk';
import type { AppliedPatch, BuiltObject } from '../build/types';
import { unlessNull, type ValueChange } from './differences';
import { type EditDraft, withChangedNode } from './draft';
import { follow, itemStep, operationsAt, type Step, stepText } from './key-paths';
import { namesForPatch, withoutAffixes } from './names';
import { emptyPatch, withInlinePatch, withMergePatch } from './new-entries';
import { listNode, mapNode, nullNode, stringNode, withItem, withValue } from './new-nodes';
import { appliesAlone, ownedPatches, ownsResource } from './owned';

/** Yields the drafts to try. A way that cannot be written yields undefined. */
export type Ways = Generator<EditDraft | undefined>;

/** Yields the ways to settle one difference of an object. `objects` are all that the layer renders. */
export function* waysToChange(
  draft: EditDraft,
  object: BuiltObject,
  objects: readonly BuiltObject[],
  difference: ValueChange,
): Ways {
  const { path } = difference;
  const dotted = path.map(stepText).join('.');
  const newName =
    dotted === 'metadata.name' && difference.value?.kind === 'scalar' ? difference.value : undefined;
  const value = newName ? stringNode(withoutAffixes(newName.text, draft.layer)) : difference.value;
  // In a merge patch, these keys select the object. They cannot change it.
  const selects = /^(?:apiVersion|kind|metadata\.name(?:space)?)$/.test(dotted);
  const canMerge = !selects && !emptiesCommentedMap(object, difference);
  const patches = ownedPatches(draft, object, objects).filter(({ root }) => canMerge || root.kind !== 'map');
  const changed = (node: YamlNode, at: readonly Step[], to: YamlNode | undefined) =>
    withChangedNode(draft, node, (current) => withValue(current, at, to));

  for (const { root } of patches) {
    const spots = root.kind === 'map' ? spotInPatch(root, path) : spotsInOperations(root, path, value);
    for (const spot of spots) yield changed(root, spot, value);
  }
  if (ownsResource(draft, object))
    yield changed(object.source, positionsIn(object.source, path) ?? path, value);

  // A merge patch replaces a list of a custom resource whole, and removes a key with null.
  const keys = path.slice(
    0,
    [...path, undefined].findIndex((step) => typeof step !== 'string'),
  );
  const whole = follow(withValue(object.root, path, value), keys)?.value ?? nullNode;
  const lastOwn = (kind: AppliedPatch['root']['kind']) =>
    patches.find((patch) => patch.root.kind === kind && appliesAlone(patch, objects))?.root;
  const [mergePatch, jsonPatch] = [lastOwn('map'), lastOwn('sequence')];
  const emptyPatches = namesForPatch(object, draft.layer).map((name) => emptyPatch(object.root, name));
  if (mergePatch) yield changed(mergePatch, keys, whole);
  for (const empty of canMerge ? emptyPatches : [])
    yield withMergePatch(draft, withValue(empty, keys, whole), 'patch');

  const operation = mapNode({
    op: value === undefined ? 'remove' : unlessNull(follow(object.root, path)?.value) ? 'replace' : 'add',
    path: path.map((step) => `/${stepText(step).replaceAll('~', '~0').replaceAll('/', '~1')}`).join(''),
    value,
  });
  if (jsonPatch) yield withChangedNode(draft, jsonPatch, (list) => withItem(list, operation));
  // Kustomize applies `patchesJson6902` after `patches`, so only an entry there can override another.
  for (const key of find(draft.layer.root, 'patchesJson6902') ? ['patches', 'patchesJson6902'] : ['patches'])
    for (const empty of emptyPatches) yield withInlinePatch(draft, key, empty, listNode([operation]));
}

/** Yields the ways to drop an object. */
export function* waysToDelete(draft: EditDraft, object: BuiltObject): Ways {
  for (const name of namesForPatch(object, draft.layer)) {
    const patch = withValue(emptyPatch(object.root, name), ['$patch'], stringNode('delete'));
    yield withMergePatch(draft, patch, 'delete');
  }
}

/**
 * Returns whether a map loses its last key, and has a comment after its own key. Kustomize 5.8 fails with "could not find
 * expected ':'" if a merge patch does that.
 */
function emptiesCommentedMap({ root, source, patches }: BuiltObject, { path, value }: ValueChange): boolean {
  const parent = path.slice(0, -1);
  if (value !== undefined || entries(asMap(follow(root, parent)?.value)).length > 1) return false;
  return [source, ...patches.map((patch) => patch.root)].some((written) => {
    const key = follow(written, parent)?.pair?.key;
    return key !== undefined && /^:[ \t]+#/.test(key.block.text.slice(key.to));
  });
}

/** Returns a path with the positions that its items have in a tree, or undefined if the tree lacks one of them. */
function positionsIn(root: YamlNode | undefined, path: readonly Step[]): Step[] | undefined {
  const steps: Step[] = [];
  for (const step of path) {
    if (typeof step === 'string') steps.push(step);
    else {
      const [list, item] = [asSequence(follow(root, steps)?.value), follow(root, [...steps, step])?.value];
      if (list === undefined || item === undefined) return undefined;
      steps.push(itemStep(list, list.items.indexOf(item)));
    }
  }
  return steps;
}

/** Returns the path at which a merge patch writes a value, or the list item that should have it. */
function spotInPatch(root: YamlNode, path: readonly Step[]): Step[][] {
  const spot = positionsIn(root, path);
  const isInList = path.some((step) => typeof step !== 'string');
  return spot !== undefined && (isInList || follow(root, path) !== undefined) ? [spot] : [];
}

/** Returns the paths at which the operations of a JSON patch write a value, or the map that should have it. */
function spotsInOperations(
  patch: SequenceNode,
  path: readonly Step[],
  value: YamlNode | undefined,
): Step[][] {
  return operationsAt(patch, path).flatMap(({ node, rest }) => {
    const written = find(node, 'value')?.value;
    const inner = rest && written && positionsIn(written, rest);
    if (inner === undefined) return [];
    const step = itemStep(patch, patch.items.indexOf(node));
    if (value !== undefined || inner.length > 0) return [[step, 'value', ...inner]];
    // The whole operation goes, unless that would leave an empty patch.
    return patch.items.length > 1 ? [[step]] : [];
  });
}
