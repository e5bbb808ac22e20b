/** Keeps a JSON file valid JSON. Edits are written as YAML, so their keys and strings may need double quotes. */

import { parseJsonValue } from '../json/value';
import { parseFile } from '../parse';
import type { Edit, ScalarNode, YamlNode } from '../tree/node';
import { absolute } from '../tree/place';
import { composeEdits } from './compose-edits';
import { applyEdits } from './edit';
import { doubleQuoted } from './render';

/** Returns whether a text is a JSON object or array, whatever the name of its file. */
export function isJson(text: string): boolean {
  return /^\s*[[{]/.test(text) && parseJsonValue(text.trimStart()) !== undefined;
}

/** Returns edits to the JSON `text` that have the same effect as `edits`, with quotes around every new key and string. */
export function inJson(path: string, text: string, edits: readonly Edit[]): readonly Edit[] {
  const edited = applyEdits(text, edits);
  if (isJson(edited)) return edits;
  const quoted = unquoted(parseFile('edited.yaml', edited).documents[0]?.root).map((scalar) => ({
    at: { block: { path, text: edited, start: 0 }, ...absolute(scalar) },
    newText: doubleQuoted(scalar.text),
  }));
  return composeEdits(path, text, [edits, quoted]);
}

/** Returns the keys and scalars that JSON would not accept as they are written. */
function unquoted(node: YamlNode | undefined): ScalarNode[] {
  switch (node?.kind) {
    case 'map':
      return node.pairs.flatMap(({ key, value }) => [
        ...(key.style === 'double' ? [] : [key]),
        ...unquoted(value),
      ]);
    case 'sequence':
      return node.items.flatMap(unquoted);
    case 'scalar':
      return node.style === 'double' || (node.style === 'plain' && parseJsonValue(node.text) !== undefined)
        ? []
        : [node];
    default:
      return [];
  }
}
