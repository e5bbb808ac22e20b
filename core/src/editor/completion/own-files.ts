/** Completes keys and values in Regionwise's own file formats, based on their schemas. */

import { type Language, translate } from '../../base/messages/message';
import { dimensions } from '../../base/units/dimension';
import { childOf, type KeyNode, type ValueType } from '../../input/formats/schema/key-spec';
import { cursorAt } from '../cursor/find';
import { type Completion, completionOf, valueOffer } from './offer';

/** Returns the completions at an offset of a plan or a scenario. Offsets count from the start of the file. */
export function completionsAt(text: string, offset: number, tree: KeyNode, language: Language): Completion[] {
  const cursor = cursorAt(text, offset);
  if (cursor === undefined) return [];
  let node: KeyNode | undefined = tree;
  for (const step of cursor.path) node = childOf(node, step);
  if (node === undefined) return [];
  const range = { from: cursor.from, to: offset };
  if (cursor.side === 'key') {
    return [...node.children]
      .filter(([key]) => !cursor.present.includes(key))
      .map(([key, child]) => ({
        ...range,
        label: key,
        kind: 'key',
        newText: `${key}: `,
        detail: child.spec?.example ?? '',
        documentation: translate(child.spec?.description, language) ?? '',
      }));
  }
  const { spec } = node;
  if (spec === undefined) return [];
  const documentation = translate(spec.description, language);
  return valuesOf(spec.type, cursor.typed, spec.example).map((value) =>
    completionOf({ ...valueOffer(value), documentation }, range),
  );
}

/** Returns the values for a type: its allowed words, the units after a typed number, or else the example. */
function valuesOf(type: ValueType, typed: string, example: string | undefined): readonly string[] {
  const given = example === undefined ? [] : [example];
  switch (type.kind) {
    case 'word':
    case 'word-or-map':
      return type.words;
    case 'boolean':
      return ['true', 'false'];
    case 'quantity': {
      const number = /^[0-9][0-9_.]*(?:e[0-9]+)?/i.exec(typed)?.[0];
      if (number === undefined)
        return [
          ...(example === undefined ? [dimensions[type.dimension].example] : given),
          ...(type.words ?? []),
        ];
      const units = [type.dimension, ...(type.or === undefined ? [] : [type.or])].flatMap(
        (dimension) => dimensions[dimension].units,
      );
      return units.map((unit) => (/^[A-Za-z%]/.test(unit) ? `${number} ${unit}` : `${number}${unit}`));
    }
    case 'integer':
    case 'text':
    case 'formula':
    case 'comparison':
    case 'any':
      return given;
    case 'map':
    case 'list':
      return [];
  }
}
