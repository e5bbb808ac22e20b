/**
 * Follows a side effect of Kustomize. Where it adds a label to both a PodDisruptionBudget and its selector, the two share
 * one value, so a later change of one also changes the other. Source: Kustomize, `filtersutil.SetEntry`.
 */

import type { MapNode } from '../../../base/text/tree/node';
import { find, mapAt, textAt } from '../../../base/text/tree/walk';
import type { Entry } from './draft';
import { withMapAt, withPair } from './nodes';

export const selectorPath = ['spec', 'selector', 'matchLabels'];
const labelsPath = ['metadata', 'labels'];

/** Returns an entry that knows which of these keys will be shared once they are added. */
export function sharing(entry: Entry, keys: readonly string[]): Entry {
  const [labels, selector] = [mapAt(entry.root, ...labelsPath), mapAt(entry.root, ...selectorPath)];
  const added = keys.filter((key) => selector && !find(selector, key) && !find(labels, key));
  return { ...entry, sharedLabels: [...(entry.sharedLabels ?? []), ...added] };
}

/** Returns an entry whose shared labels are equal again. `before` is its root before the last change. */
export function withSharedLabels(entry: Entry, before: MapNode): Entry {
  if (entry.sharedLabels === undefined) return entry;
  const [labels, selector] = [mapAt(entry.root, ...labelsPath), mapAt(entry.root, ...selectorPath)];
  const sharedLabels = entry.sharedLabels.filter((key) => find(labels, key) && find(selector, key));
  let { root } = entry;
  for (const key of sharedLabels.filter((one) => textAt(labels, one) !== textAt(selector, one))) {
    const isFromLabels = textAt(selector, key) === textAt(mapAt(before, ...selectorPath), key);
    const pair = find(isFromLabels ? labels : selector, key);
    root = withMapAt(root, isFromLabels ? selectorPath : labelsPath, (map) => withPair(map, key, pair));
  }
  return { ...entry, root, sharedLabels };
}
