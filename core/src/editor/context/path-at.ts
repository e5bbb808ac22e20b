/** What stands at an offset of a file that was read: the keys that lead there, and the nodes. */

import type { MapNode, Pair, ParsedFile, Place, ScalarNode, YamlNode } from '../../base/text/tree/node';
import { absolute } from '../../base/text/tree/place';
import { resolve } from '../../base/text/tree/walk';
import { tomlOf } from '../../input/formats/operator/config/config';

export interface PathAt {
  /** Keys, and `[]` for an item of a list. */
  readonly path: readonly string[];
  /** The innermost pair. */
  readonly pair: Pair;
  /** The offset is in the key of the pair, else in its value or in an item of that. */
  readonly onKey: boolean;
  /** The scalar at the offset that is no key. */
  readonly scalar: ScalarNode | undefined;
  /** The maps on the way, the document's first. */
  readonly maps: readonly MapNode[];
}

/** Returns the way to an offset, or undefined if no pair holds it. */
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

/** Returns the steps from a node down to an offset. They lead into texts of TOML, but not through aliases. */
export function stepsTo(from: YamlNode | undefined, offset: number): Step[] {
  const content = contentOf(from);
  if (content?.kind === 'sequence') {
    const node = content.items.find((item) => holds(item, offset));
    return node === undefined ? [] : [{ node }, ...stepsTo(node, offset)];
  }
  if (content?.kind !== 'map') return [];
  // The last one counts: in TOML the place of a table may hold what stands before its end.
  const pair = content.pairs.findLast((candidate) => holds(candidate, offset));
  if (pair === undefined) return [];
  const node = holds(pair.key, offset) ? undefined : pair.value;
  return [{ map: content, pair, node }, ...stepsTo(node, offset)];
}

function contentOf(node: YamlNode | undefined): YamlNode | undefined {
  const found = node?.kind === 'alias' ? undefined : resolve(node);
  return found?.kind === 'scalar' && isToml(found) ? tomlOf(found).root : found;
}

/** Several lines, or what looks like a key of TOML: a configuration in a manifest. */
function isToml({ style, text }: ScalarNode): boolean {
  const isBlock = style === 'literal' || style === 'folded';
  return (isBlock || text.includes('\n')) && /^\s*(?:\[|[\w."-]+\s*=)/m.test(text);
}

export function holds(place: Place, offset: number): boolean {
  const { from, to } = absolute(place);
  return offset >= from && offset <= to;
}
