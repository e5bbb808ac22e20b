/** One statement out of a dump or a client's output, as a tree of its parentheses. */

import { readLiteral } from '../../formats/sql/literal';
import { tokensOf } from '../../formats/sql/tokens';

export interface Term {
  /** A word, number or symbol in upper case. Empty for what is quoted, so that it is never taken for a keyword. */
  readonly word: string;
  /** As written, with its quotes. */
  readonly text: string;
  /** Of `(`: the terms up to its `)`. */
  readonly inner?: readonly Term[];
}

export interface Statement {
  readonly terms: readonly Term[];
  readonly length: number;
  readonly hasSemicolon: boolean;
}

/** A client prints no `;` after a statement. Outside of parentheses, it goes on in a new line only with one of these. */
const continuing =
  /^(?:[(),;=]|(?:SUB)?PARTITIONS?|ENGINE|DEFAULT|CHAR(?:SET|ACTER)|COLLATE|COMMENT|AUTO_\w+|ROW_FORMAT|SHARD_ROW_ID_BITS|PRE_SPLIT_REGIONS|PLACEMENT|TTL\w*|ADD|MODIFY|CHANGE|ON|LIKE|AS)$/;

/** Reads the statement that the text starts with. Undefined if a parenthesis or a quote is never closed. */
export function readStatement(text: string): Statement | undefined {
  const top: Term[] = [];
  const open: Term[][] = [];
  let terms = top;
  let before = '';
  let length = 0;
  for (const { kind, from, to } of tokensOf(text)) {
    const source = text.slice(from, to);
    const isQuoted = kind === 'name' || kind === 'string';
    const word = isQuoted ? '' : kind === 'word' ? source.toUpperCase() : source;
    if (open.length > 0) {
      if (word === ';' || (word === 'TABLE' && before === 'CREATE')) return undefined;
    } else {
      if (word === ';') return { terms: top, length: to, hasSemicolon: true };
      const isNewLine = top.length > 2 && before !== ',' && text.slice(length, from).includes('\n');
      const endsCell =
        word === '|' || (source[0] === '"' && before !== '=' && top.some(({ inner }) => inner));
      if (endsCell || (isNewLine && !continuing.test(word))) break;
    }
    if (isQuoted && (source.length < 2 || text[to - 1] !== text[from])) return undefined;
    length = to;
    before = word;
    if (word === '(') {
      const inner: Term[] = [];
      terms.push({ word, text: source, inner });
      open.push(terms);
      terms = inner;
    } else if (word === ')') terms = open.pop() ?? top;
    else terms.push({ word, text: source });
  }
  return open.length > 0 ? undefined : { terms: top, length, hasSemicolon: false };
}

/** The name without its quotes. */
export function nameOf(term: Term | undefined): string {
  if (term === undefined) return '';
  const { word, text } = term;
  if (word !== '') return text;
  return /[\\`"']/.test(text.slice(1, -1))
    ? readLiteral({ path: '', text, start: 0 }, 0, text.length).text
    : text.slice(1, -1);
}

export function splitAtCommas(terms: readonly Term[]): Term[][] {
  const items: Term[][] = [[]];
  for (const term of terms) {
    if (term.word === ',') items.push([]);
    else items.at(-1)?.push(term);
  }
  return items;
}
