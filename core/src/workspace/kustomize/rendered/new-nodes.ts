/** Makes YAML nodes that stand in no file. They describe what a file should hold. */

import { stringText } from '../../../base/text/edit/render';
import type { MapNode, Pair, Place, ScalarNode, SequenceNode, YamlNode } from '../../../base/text/tree/node';
import { asMap, asSequence, entries, find } from '../../../base/text/tree/walk';
import type { Step } from './key-paths';

const nowhere: Place = { block: { path: '', text: '', start: 0 }, from: 0, to: 0 };

export const nullNode: ScalarNode = { ...nowhere, kind: 'scalar', style: 'plain', text: 'null' };

export function stringNode(text: string): ScalarNode {
  const isWord = stringText(text) === text || text === '$patch';
  return { ...nowhere, kind: 'scalar', style: isWord ? 'plain' : 'double', text };
}

export function listNode(items: readonly YamlNode[]): SequenceNode {
  return { ...nowhere, kind: 'sequence', flow: false, items };
}

/** Returns a map of the fields that have a value. */
export function mapNode(fields: Readonly<Record<string, YamlNode | string | undefined>>): MapNode {
  return mapOfPairs(
    Object.entries(fields).flatMap(([key, value]) =>
      value === undefined ? [] : newPair(key, typeof value === 'string' ? stringNode(value) : value),
    ),
  );
}

const mapOfPairs = (pairs: readonly Pair[]): MapNode => ({ ...nowhere, kind: 'map', flow: false, pairs });
const newPair = (key: string, value: YamlNode): Pair => ({ ...nowhere, key: stringNode(key), value });

/** Returns a copy of a tree with a value at a path, and creates missing maps. An undefined value removes its key or item. */
export function withValue(
  node: YamlNode | undefined,
  path: readonly Step[],
  value: YamlNode | undefined,
): YamlNode {
  const [step, ...rest] = path;
  if (step === undefined) return value ?? nullNode;
  if (typeof step !== 'string') {
    const items = asSequence(node)?.items ?? [];
    const replacement =
      rest.length === 0 && value === undefined ? [] : [withValue(items[step.index], rest, value)];
    return listNode(items.toSpliced(step.index, 1, ...replacement));
  }
  const pairs = entries(asMap(node));
  const old = find(asMap(node), step);
  if (rest.length === 0 && value === undefined) return mapOfPairs(pairs.filter((pair) => pair !== old));
  const inner = withValue(old?.value, rest, value);
  return mapOfPairs(
    old
      ? pairs.map((pair) => (pair === old ? { ...pair, value: inner } : pair))
      : [...pairs, newPair(step, inner)],
  );
}

/** Returns a list with one more item. Anything but a list counts as empty. */
export function withItem(list: YamlNode | undefined, item: YamlNode): SequenceNode {
  return listNode([...(asSequence(list)?.items ?? []), item]);
}
