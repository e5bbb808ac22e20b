/**
 * Parses the value of a constraint option of an SQL placement policy. The value is YAML inside an SQL string: a list
 * `[+zone=z1, -disk=hdd]` for all replicas, or a dictionary `{"+zone=z1,+disk=ssd": 2}` with the number of replicas
 * for each key. A `PlacedWord` is a text with its place in the SQL file. Source: pingcap/tidb, pkg/ddl/placement,
 * NewConstraintsFromYaml, newRulesWithDictConstraints.
 */

import { parseFile } from '../../../base/text/parse';
import type { Place, ScalarNode } from '../../../base/text/tree/node';
import { absolute } from '../../../base/text/tree/place';
import { asMap, asScalar, asSequence } from '../../../base/text/tree/walk';
import type { PlacedWord } from '../../cluster/placement';
import type { Literal } from './literal';

export interface DictionaryEntry {
  /** The comma-separated parts of the key: constraints, and attributes such as `#evict-leader`. */
  readonly parts: readonly PlacedWord[];
  /** The whole key. */
  readonly key: PlacedWord;
  /** Undefined if the count is not an integer. */
  readonly count: { readonly value: number; readonly at: Place } | undefined;
  /** True if the count became part of the key, as in `+zone=z1:2`, because no space follows the colon. */
  readonly isCountInKey: boolean;
}

export type ConstraintText =
  | { readonly kind: 'list'; readonly items: readonly PlacedWord[] }
  | { readonly kind: 'dictionary'; readonly entries: readonly DictionaryEntry[] }
  /** The text is neither a list nor a dictionary, or is not YAML. */
  | { readonly kind: 'neither' };

export function readConstraintText(literal: Literal): ConstraintText {
  if (literal.text.trim() === '') return { kind: 'list', items: [] };
  // The text is not a file, so its path is empty.
  const { documents, problems } = parseFile('', literal.text);
  const root = documents[0]?.root;
  if (documents.length > 1 || problems.some(({ code }) => code !== 'yaml/duplicate-key'))
    return { kind: 'neither' };
  const sequence = asSequence(root);
  if (sequence !== undefined) {
    const items = sequence.items.map(asScalar);
    if (items.some((item) => item === undefined || endsPlainScalar(item))) return { kind: 'neither' };
    return {
      kind: 'list',
      items: items.flatMap((item) => (item === undefined ? [] : [placedWordOf(item, literal)])),
    };
  }
  const map = asMap(root);
  if (map === undefined || map.pairs.some(({ key }) => endsPlainScalar(key))) return { kind: 'neither' };
  const entries = map.pairs.map(({ key, value }): DictionaryEntry => {
    const scalar = asScalar(value);
    const number =
      scalar?.style === 'plain' && /^[+-]?\d{1,18}$/.test(scalar.text) ? Number(scalar.text) : undefined;
    return {
      key: placedWordOf(key, literal),
      parts: splitWord(placedWordOf(key, literal), ','),
      count:
        scalar === undefined || number === undefined
          ? undefined
          : { value: number, at: placedWordOf(scalar, literal).at },
      isCountInKey: key.style === 'plain' && number === undefined && /:\d+$/.test(key.text),
    };
  });
  return { kind: 'dictionary', entries };
}

/** TiDB's YAML library ends an unquoted item at a question mark, and then fails. */
function endsPlainScalar({ style, text }: ScalarNode): boolean {
  return style === 'plain' && text.includes('?');
}

/** Returns a YAML scalar's text with its place in the SQL file. If the scalar has escapes, the place includes its quotes. */
function placedWordOf(node: ScalarNode, literal: Literal): PlacedWord {
  const { from, to } = absolute(node);
  const quoteLength = node.style === 'plain' ? 0 : 1;
  const hasNoEscapes = to - from - 2 * quoteLength === node.text.length;
  return {
    text: node.text,
    at: hasNoEscapes ? literal.place(from + quoteLength, to - quoteLength) : literal.place(from, to),
  };
}

/** Splits a word at a separator, and trims the white space around each part. */
export function splitWord(word: PlacedWord, separator: string): PlacedWord[] {
  let from = 0;
  return word.text.split(separator).map((part) => {
    const trimmedPart = trimWord(sliceWord(word, from, from + part.length));
    from += part.length + separator.length;
    return trimmedPart;
  });
}

/**
 * Returns a part of a word. If escapes make the word's place longer than its text, the part gets the place of the
 * whole word.
 */
export function sliceWord({ text, at }: PlacedWord, from: number, to: number): PlacedWord {
  const isExact = at.to - at.from === text.length;
  return {
    text: text.slice(from, to),
    at: isExact ? { block: at.block, from: at.from + from, to: at.from + to } : at,
  };
}

/** Returns a word without the white space around it. */
export function trimWord(word: PlacedWord): PlacedWord {
  const from = word.text.length - word.text.trimStart().length;
  return sliceWord(word, from, from + word.text.trim().length);
}
