/** Parses a patch that is written as a text inside another YAML file. */

import { remembered } from '../../../base/collections/remembered';
import { parseFile } from '../../../base/text/parse';
import { aliasTo } from '../../../base/text/tree/alias-copy';
import type { ParsedFile, Place, ScalarNode, YamlNode } from '../../../base/text/tree/node';
import { absolute } from '../../../base/text/tree/place';
import { scalarOffsets } from '../../../base/text/tree/scalar-offsets';

export function isJson(text: string): boolean {
  try {
    JSON.parse(text);
    return true;
  } catch {
    return false;
  }
}

/**
 * Parses the text of a scalar, which stands under `key`. All places of the result are in the scalar's block, and so move
 * with it.
 */
export const parseInline = remembered((scalar: ScalarNode, key: string): ParsedFile => {
  const { block } = scalar;
  // Kustomize trims the text under this key, so a block of text at its end loses the last line break.
  const text = key === 'patches' ? scalar.text.trimEnd() : scalar.text;
  const parsed = parseFile(/^\s*[[{]/.test(text) && isJson(text) ? 'patch.json' : 'patch.yaml', text);
  const offsets = scalarOffsets(scalar);
  const placeOf = (place: Place): Place => {
    const { from, to } = absolute(place);
    // The offset after a line break lies behind the next line's indentation.
    const [start, end] = [offsets?.[from], offsets?.[to > from && text[to - 1] === '\n' ? to - 1 : to]];
    return { block, from: start ?? scalar.from, to: end ?? scalar.to };
  };
  const moved = (node: YamlNode): YamlNode => {
    const place = placeOf(node);
    if (node.kind === 'scalar') {
      const isCut =
        /^(?:literal|folded)$/.test(node.style) && absolute(node).to >= text.length && !text.endsWith('\n');
      return { ...node, ...place, text: isCut ? node.text.replace(/\n$/, '') : node.text };
    }
    if (node.kind === 'alias') return aliasTo({ ...node, ...place }, node.target && moved(node.target));
    if (node.kind === 'sequence') return { ...node, ...place, items: node.items.map(moved) };
    const pairs = node.pairs.map((pair) => ({
      ...placeOf(pair),
      key: { ...pair.key, ...placeOf(pair.key) },
      value: pair.value && moved(pair.value),
    }));
    return { ...node, ...place, pairs };
  };
  return {
    path: block.path,
    text,
    documents: parsed.documents.map(({ root, place }) => ({
      root: root && moved(root),
      place: placeOf(place),
    })),
    problems: parsed.problems.map(({ code, at, args }) => ({ code, at: placeOf(at), args })),
    directives: [],
  };
});
