/**
 * Applies a JSON patch (RFC 6902) as Kustomize's library does, which is more lenient than the RFC: `replace` adds a
 * missing key, a missing key reads as null, and a negative index counts from the end. Source: evanphx/json-patch v4.
 */

import { limits } from '../../../base/text/tree/limits';
import type { MapNode, ScalarNode, YamlNode } from '../../../base/text/tree/node';
import { resolveScalar } from '../../../base/text/tree/scalar';
import { asMap, entries, find, resolve, scalarAt } from '../../../base/text/tree/walk';
import { type BuildFault, messages } from './messages';
import { extentOf, isNothing, isString, pairOf, stringAt, withPair } from './nodes';

/** The value of a key that is missing or empty is undefined. */
type Value = YamlNode | undefined;
type Change = 'add' | 'replace' | 'remove';

/** Returns the object after one operation, or why the operation fails. */
export function applyOperation(root: MapNode, item: YamlNode): MapNode | BuildFault {
  const operation = asMap(item);
  const [op, path, from] = ['op', 'path', 'from'].map((key) => scalarAt(operation, key));
  const value = find(operation, 'value')?.value;
  if (op === undefined || path === undefined) return { at: op ?? item, template: messages.operation };
  const changed = (map: MapNode, at: ScalarNode, change: Change, to?: Value) =>
    asMap(changeAt(map, stepsOf(at), change, to, at)) ?? missing(map, at);
  switch (op.text) {
    case 'add':
    case 'remove':
      return changed(root, path, op.text, value);
    case 'replace':
      return (path.text === '' ? asMap(value) : undefined) ?? changed(root, path, 'replace', value);
    case 'test': {
      const found = path.text === '' ? { value: root } : valueAt(root, stepsOf(path));
      if (found === undefined) return missing(root, path);
      return isEqual(found.value, value)
        ? root
        : { at: path, template: messages.test, args: { path: path.text } };
    }
    case 'copy':
    case 'move': {
      if (from === undefined) return { at: op, template: messages.operation };
      const found = valueAt(root, stepsOf(from));
      if (found === undefined) return missing(root, from);
      const rest = op.text === 'move' ? changed(root, from, 'remove') : root;
      const result = 'kind' in rest ? changed(rest, path, 'add', found.value) : rest;
      if (!('kind' in result)) return result;
      // Each copy can double the object.
      const { count, depth } = extentOf(result);
      return count > limits.expandedNodes || depth > limits.depth
        ? { at: op, template: messages.copies }
        : result;
    }
    default:
      return { at: op, template: messages.operation };
  }
}

/** Returns the keys and indexes of a path. The library ignores what stands before the first `/`. */
function stepsOf({ text }: ScalarNode): string[] {
  const steps = text.split('/').slice(1);
  return steps.length > limits.depth
    ? []
    : steps.map((step) => step.replaceAll('~1', '/').replaceAll('~0', '~'));
}

/** Returns the fault that names the shortest part of a path which the object lacks. */
function missing(root: MapNode, at: ScalarNode): BuildFault {
  const steps = stepsOf(at);
  const index = steps.findIndex((_, last) => isNothing(valueAt(root, steps.slice(0, last + 1))?.value));
  const path = index < 0 ? at.text : at.text.split('/', index + 2).join('/');
  return { at, template: messages.noPath, args: { path } };
}

/** Returns the position that a step names among `count` positions, or undefined if there is none. */
function indexOf(step: string, count: number): number | undefined {
  const index = /^[-+]?\d+$/.test(step) ? Number(step) : count;
  return index >= count || index < -count ? undefined : (index + count) % count;
}

function valueAt(node: Value, [step, ...rest]: readonly string[]): { readonly value: Value } | undefined {
  const parent = resolve(node);
  if (step === undefined || parent === undefined || parent.kind === 'scalar') return undefined;
  const value =
    parent.kind === 'map'
      ? find(parent, step)?.value
      : parent.items[indexOf(step, parent.items.length) ?? -1];
  if (parent.kind === 'sequence' && value === undefined) return undefined;
  return rest.length === 0 ? { value } : valueAt(value, rest);
}

/** Returns a node with a change below it, or undefined if the path does not exist. The written key has the place `at`. */
function changeAt(
  node: Value,
  steps: readonly string[],
  change: Change,
  value: Value,
  at: ScalarNode,
): Value {
  const [step, ...rest] = steps;
  const parent = resolve(node);
  if (step === undefined || parent === undefined || parent.kind === 'scalar') return undefined;
  if (parent.kind === 'map') {
    const pair = find(parent, step);
    if (rest.length > 0) {
      const inner = changeAt(pair?.value, rest, change, value, at);
      return pair && inner && withPair(parent, step, { ...pair, value: inner });
    }
    if (change === 'remove') return pair && withPair(parent, step, undefined);
    return withPair(parent, step, pairOf(stringAt(at, step), value));
  }
  const { items } = parent;
  const isInsertion = rest.length === 0 && change === 'add';
  const index =
    isInsertion && step === '-' ? items.length : indexOf(step, items.length + Number(isInsertion));
  if (index === undefined) return undefined;
  if (rest.length === 0 && change === 'remove') return { ...parent, items: items.toSpliced(index, 1) };
  const nothing: ScalarNode = { ...stringAt(at, 'null'), style: 'plain' };
  const item = rest.length > 0 ? changeAt(items[index], rest, change, value, at) : (value ?? nothing);
  return item && { ...parent, items: items.toSpliced(index, isInsertion ? 0 : 1, item) };
}

function isEqual(oneNode: Value, otherNode: Value): boolean {
  if (isNothing(oneNode) || isNothing(otherNode)) return isNothing(oneNode) && isNothing(otherNode);
  const [one, other] = [resolve(oneNode), resolve(otherNode)];
  if (one?.kind === 'scalar' && other?.kind === 'scalar') return jsonOf(one) === jsonOf(other);
  if (one?.kind === 'sequence' && other?.kind === 'sequence')
    return (
      one.items.length === other.items.length &&
      one.items.every((item, index) => isEqual(item, other.items[index]))
    );
  return (
    one?.kind === 'map' &&
    other?.kind === 'map' &&
    entries(one).length === entries(other).length &&
    entries(one).every(({ key, value }) => {
      const pair = find(other, key.text);
      return pair !== undefined && isEqual(value, pair.value);
    })
  );
}

function jsonOf(scalar: ScalarNode): unknown {
  const resolved = resolveScalar(scalar, 'kubernetes');
  return isString(scalar) || resolved.type === 'null' ? scalar.text : resolved.value;
}
