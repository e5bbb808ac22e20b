/**
 * Applies a strategic merge patch to an object without a schema, whose lists are therefore replaced whole. Source:
 * kyaml, `merge2.Merger` and `walk.Walker`.
 */

import type { MapNode, Pair, YamlNode } from '../../../base/text/tree/node';
import { asMap, entries, find, mapAt, resolve, scalarAt } from '../../../base/text/tree/walk';
import { type BuildFault, messages } from './messages';
import { isNothing, mapOf, mapPairs, withPair, withValue } from './nodes';
import { isRewritten, mergedScalar, passedScalar } from './quoting';

/** The state of one merge. */
export interface Merge {
  /** The result of the last JSON patch of the object, if it has had one. */
  readonly rewritten?: MapNode | undefined;
  /** Receives the parts of the patch at which Kustomize fails. They are not applied. */
  readonly faults: BuildFault[];
}

/** Returns the patched map, or undefined if the patch deletes it. A pair that the patch mentions has the patch's key. */
export function mergeMaps(old: MapNode | undefined, patch: MapNode, merge: Merge): MapNode | undefined {
  const directive = scalarAt(patch, '$patch');
  if (directive?.text === 'delete') return undefined;
  const isKnown = directive?.text === 'replace' || directive?.text === 'merge';
  const own = isKnown ? withPair(patch, '$patch', undefined) : patch;
  if (old === undefined || directive?.text === 'replace')
    return mapPairs(own, (pair) => mergePair(undefined, pair, merge));
  if (directive !== undefined && !isKnown) {
    merge.faults.push({ at: directive, template: messages.directive });
    return old;
  }
  const [known, patched] = [pairsByKey(old), pairsByKey(own)];
  const pairs = [
    ...[...known].map(([key, pair]) => {
      const change = patched.get(key);
      return change ? mergePair(pair, change, merge) : passedPair(pair, merge);
    }),
    ...[...patched].map(([key, pair]) => (known.has(key) ? undefined : mergePair(undefined, pair, merge))),
  ];
  return mapOf(
    old,
    pairs.filter((pair) => pair !== undefined),
  );
}

function pairsByKey(map: MapNode): Map<string, Pair> {
  return new Map(entries(map).map((pair) => [pair.key.text, pair]));
}

function mergePair(old: Pair | undefined, patch: Pair, merge: Merge): Pair | undefined {
  const before = isNothing(old?.value) ? undefined : resolve(old?.value);
  const change = resolve(patch.value);
  if (change === undefined || isNothing(change)) return undefined;
  // A placeholder may stand for a value of any shape.
  const isOpen = [before, change].some((node) => node?.kind === 'scalar' && node.template);
  if (before !== undefined && before.kind !== change.kind && !isOpen) {
    merge.faults.push({
      at: patch.key,
      template: messages.shapes[before.kind],
      args: { key: patch.key.text },
    });
    return old;
  }
  let value: YamlNode | undefined = change;
  if (change.kind === 'map') value = mergeMaps(before?.kind === 'map' ? before : undefined, change, merge);
  if (change.kind === 'scalar' && before?.kind === 'scalar')
    value = mergedScalar(before, change, merge.rewritten);
  return value && withValue(patch, value);
}

/** Returns a pair that the patch does not mention. Every merge drops the keys that have nothing after their colon. */
function passedPair(pair: Pair, merge: Merge): Pair | undefined {
  const value = resolve(pair.value);
  if (value?.kind === 'map')
    return withValue(
      pair,
      mapPairs(value, (inner) => passedPair(inner, merge)),
    );
  const isEmpty = value === undefined || (value.kind === 'scalar' && value.text === '' && isNothing(value));
  if (isEmpty) return isRewritten(pair.key, merge.rewritten) ? pair : undefined;
  return value.kind === 'scalar' ? withValue(pair, passedScalar(value)) : pair;
}

/** Returns whether a patch replaces or removes the whole map at a path of keys, or a map above it. */
export function discards(patch: MapNode, ...path: readonly string[]): boolean {
  return path.some((key, index) => {
    const pair = find(mapAt(patch, ...path.slice(0, index)), key);
    const directive = scalarAt(asMap(pair?.value), '$patch')?.text;
    return pair !== undefined && (isNothing(pair.value) || directive === 'replace' || directive === 'delete');
  });
}
