/** Finds the keys and YAML nodes that lead to an offset in a parsed file. */

import type { MapNode, Pair, ParsedFile, Place, ScalarNode, YamlNode } from '../../base/text/tree/node';
import { absolute } from '../../base/text/tree/place';
import { resolve } from '../../base/text/tree/walk';
import { tomlOf } from '../../input/formats/operator/config/config';

export interface PathAt {
  /** The keys from the root, with `[]` for a list item. */
  readonly path: readonly string[];
  /** The innermost key-value pair that contains the offset. */
  readonly pair: Pair;
  /** True if the offset is in the key of `pair`, and false if it is in the value. */
  readonly onKey: boolean;
  /** The scalar value at the offset. Undefined on a key. */
  readonly scalar: ScalarNode | undefined;
  /** The maps along the path, starting with the document's root. */
  readonly maps: readonly MapNode[];
}

/** Returns the path to an offset, or undefined if no key-value pair contains the offset. */
export function pathAt(parsed: ParsedFile, offset: number): PathAt | undefined {
  const root = parsed.documents.find(({ root }) => root !== undefined && containsOffset(root, offset))?.root;
  const steps = stepsTo(root, offset);
  const pair = steps.findLast((step) => step.pair)?.pair;
  if (pair === undefined) return undefined;
  const lastNode = contentOf(steps.at(-1)?.node);
  return {
    path: steps.map((step) => step.pair?.key.text ?? '[]'),
    pair,
    onKey: containsOffset(pair.key, offset),
    scalar: lastNode?.kind === 'scalar' ? lastNode : undefined,
    maps: steps.flatMap(({ map }) => map ?? []),
  };
}

/** A step into a pair of a map, or into an item of a list. */
interface Step {
  readonly map?: MapNode;
  readonly pair?: Pair;
  /** The value or the item. Undefined if the offset is in the key. */
  readonly node: YamlNode | undefined;
}

/** Returns the steps from a node down to an offset. The steps enter embedded TOML, but do not follow aliases. */
export function stepsTo(startNode: YamlNode | undefined, offset: number): Step[] {
  const content = contentOf(startNode);
  if (content?.kind === 'sequence') {
    const node = content.items.find((item) => containsOffset(item, offset));
    return node === undefined ? [] : [{ node }, ...stepsTo(node, offset)];
  }
  if (content?.kind !== 'map') return [];
  // Take the last match, because the range of a TOML table may also cover pairs that are listed before it.
  const pair = content.pairs.findLast((candidate) => containsOffset(candidate, offset));
  if (pair === undefined) return [];
  const node = containsOffset(pair.key, offset) ? undefined : pair.value;
  return [{ map: content, pair, node }, ...stepsTo(node, offset)];
}

/**
 * Returns the YAML node to descend into: the parsed content of embedded TOML, nothing for an alias, or else the node
 * itself.
 */
function contentOf(node: YamlNode | undefined): YamlNode | undefined {
  const resolved = node?.kind === 'alias' ? undefined : resolve(node);
  return resolved?.kind === 'scalar' && isToml(resolved) ? tomlOf(resolved).root : resolved;
}

/** Returns true for a multi-line scalar that looks like TOML, such as a configuration in a manifest. */
function isToml({ style, text }: ScalarNode): boolean {
  const isBlockScalar = style === 'literal' || style === 'folded';
  return (isBlockScalar || text.includes('\n')) && /^\s*(?:\[|[\w."-]+\s*=)/m.test(text);
}

export function containsOffset(place: Place, offset: number): boolean {
  const { from, to } = absolute(place);
  return offset >= from && offset <= to;
}
