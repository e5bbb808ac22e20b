/** Finds the keys and nodes that lead to an offset in a parsed file. */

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
  const root = parsed.documents.find(({ root }) => root !== undefined && holds(root, offset))?.root;
  const steps = stepsTo(root, offset);
  const pair = steps.findLast((step) => step.pair)?.pair;
  if (pair === undefined) return undefined;
  const last = contentOf(steps.at(-1)?.node);
  return {
    path: steps.map((step) => step.pair?.key.text ?? '[]'),
    pair,
    onKey: holds(pair.key, offset),
    scalar: last?.kind === 'scalar' ? last : undefined,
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
export function stepsTo(from: YamlNode | undefined, offset: number): Step[] {
  const content = contentOf(from);
  if (content?.kind === 'sequence') {
    const node = content.items.find((item) => holds(item, offset));
    return node === undefined ? [] : [{ node }, ...stepsTo(node, offset)];
  }
  if (content?.kind !== 'map') return [];
  // Take the last match, because the range of a TOML table may also cover pairs that are listed before it.
  const pair = content.pairs.findLast((candidate) => holds(candidate, offset));
  if (pair === undefined) return [];
  const node = holds(pair.key, offset) ? undefined : pair.value;
  return [{ map: content, pair, node }, ...stepsTo(node, offset)];
}

function contentOf(node: YamlNode | undefined): YamlNode | undefined {
  const found = node?.kind === 'alias' ? undefined : resolve(node);
  return found?.kind === 'scalar' && isToml(found) ? tomlOf(found).root : found;
}

/** Returns true for a multi-line scalar that looks like TOML, such as a configuration in a manifest. */
function isToml({ style, text }: ScalarNode): boolean {
  const isBlock = style === 'literal' || style === 'folded';
  return (isBlock || text.includes('\n')) && /^\s*(?:\[|[\w."-]+\s*=)/m.test(text);
}

export function holds(place: Place, offset: number): boolean {
  const { from, to } = absolute(place);
  return offset >= from && offset <= to;
}
