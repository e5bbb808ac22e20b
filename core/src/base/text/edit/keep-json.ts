/** Keeps a JSON file valid when it is edited. Edits are generated as YAML, so their keys and strings may lack quotes. */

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
export function withJsonQuotes(path: string, text: string, edits: readonly Edit[]): readonly Edit[] {
  const editedText = applyEdits(text, edits);
  if (isJson(editedText)) return edits;
  const quotingEdits = scalarsNeedingQuotes(parseFile('edited.yaml', editedText).documents[0]?.root).map(
    (scalar) => ({
      at: { block: { path, text: editedText, start: 0 }, ...absolute(scalar) },
      newText: doubleQuoted(scalar.text),
    }),
  );
  return composeEdits(path, text, [edits, quotingEdits]);
}

/** Returns the keys and scalars that JSON would not accept as they are written. */
function scalarsNeedingQuotes(node: YamlNode | undefined): ScalarNode[] {
  switch (node?.kind) {
    case 'map':
      return node.pairs.flatMap(({ key, value }) => [
        ...(key.style === 'double' ? [] : [key]),
        ...scalarsNeedingQuotes(value),
      ]);
    case 'sequence':
      return node.items.flatMap(scalarsNeedingQuotes);
    case 'scalar':
      return node.style === 'double' || (node.style === 'plain' && parseJsonValue(node.text) !== undefined)
        ? []
        : [node];
    default:
      return [];
  }
}
