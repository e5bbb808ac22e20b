/** Lists the values of a plan that could not be read, so that no answer takes them for absent. */

import type { Finding } from '../../../base/findings/finding';
import { limits } from '../../../base/text/tree/limits';
import { LineIndex } from '../../../base/text/tree/lines';
import type { ParsedFile, Place, YamlNode } from '../../../base/text/tree/node';
import { absolute } from '../../../base/text/tree/place';
import { inheritedField } from './key-facts';
import { rightPlaceFinder } from './misplaced';
import type { UnreadValue } from './plan';
import { planCodes } from './reader';

/** Returns the value at each of `findings`, which are the reader's findings on single keys and values. */
export function unreadValues({ text, documents }: ParsedFile, findings: readonly Finding[]): UnreadValue[] {
  if (findings.length === 0) return [];
  const lines = new LineIndex(text);
  const rightPlacesOf = rightPlaceFinder(documents[0]?.root);
  return findings.map(({ at, code, message }, index) => {
    const offset = absolute(at).from;
    const keys = keysAt(documents[0]?.root, offset);
    const intendedKey = code === planCodes.unknownKey ? message.args.near : undefined;
    const written = (typeof intendedKey === 'string' ? [...keys.slice(0, -1), intendedKey] : keys).join('.');
    // A misplaced key withdraws the same ✓ as an unreadable value in its right place.
    const places = index < limits.fileProblems ? rightPlacesOf(at) : [];
    const decides = (key: string) => inheritedField(key, 'decides') !== undefined;
    return {
      key:
        [...(intendedKey ? [written] : []), ...places.map((path) => path.replaceAll('[]', ''))].find(
          decides,
        ) ?? written,
      line: lines.position(offset).line + 1,
      isAmbiguous: code === planCodes.ambiguous,
      why: message,
    };
  });
}

/** Returns the keys that lead from `node` to an offset of the file. Lists add no key. */
function keysAt(node: YamlNode | undefined, offset: number): string[] {
  const startsBefore = (place: Place) => absolute(place).from <= offset;
  if (node?.kind === 'sequence') return keysAt(node.items.findLast(startsBefore), offset);
  const pair = node?.kind === 'map' ? node.pairs.findLast(({ key }) => startsBefore(key)) : undefined;
  return pair === undefined ? [] : [pair.key.text, ...keysAt(pair.value, offset)];
}
