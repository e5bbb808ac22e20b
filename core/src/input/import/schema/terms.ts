/** Parses one statement into a tree of terms, nested by its parentheses. */

import { readLiteral } from '../../formats/sql/literal';
import { tokenFrom } from '../../formats/sql/tokens';

export interface Term {
  /** A word, number or symbol in upper case. Empty for a quoted term, so that it never matches a keyword. */
  readonly word: string;
  /** The term as written, with its quotes. */
  readonly text: string;
  /** For `(`, the terms up to the matching `)`. */
  readonly inner?: readonly Term[];
}

export interface ReadTerms {
  readonly terms: readonly Term[];
  /** The offset after the statement and its delimiter. */
  readonly end: number;
  readonly hasDelimiter: boolean;
}

/** Matches a line that cannot continue a statement: another statement, or the output of a client or a shell. */
export const otherLine =
  /(?:(?:CREATE|ALTER|DROP|RENAME) +TABLE\b|CREATE +(?:UNIQUE +)?INDEX\b|DROP +INDEX +\S+ +ON\b|DELIMITER +\S+\s*$|(?:mysql|mariadb|tidb)(?: ?\[.{0,80}\])?> |\d+ rows? in set|Query OK|ERROR \d|\*{3}|\+--|\| |\x60{3}|Create Table:|GO\s*$)/imy;

/** Matches the words that can start a line of CREATE TABLE after its columns. Without `;`, any other line is prose. */
const optionStart =
  /^(?:[(),=]|(?:SUB)?PARTITIONS?|ENGINE|DEFAULT|CHAR(?:SET|ACTER)|COLLATE|COMMENT|\w+_\w+|PLACEMENT|TTL|TABLESPACE|STORAGE|COMPRESSION|ENCRYPTION|CHECKSUM|INTERVAL|FIRST|LAST|WITH|ON|IGNORE|REPLACE|AS|SELECT|BY)$/;
const needsMore = /^(?:[,=]|BY|AS|PARTITIONS|POLICY|SET|COLLATE|COMMENT)$/;

/** Matches the column attributes that affect no key. They are half of a dump's tokens, so skipping them saves time. */
const plainAttributes =
  /(?: (?:NOT NULL|DEFAULT NULL|(?:DEFAULT|COMMENT) '[^'\\]*'|(?:CHARACTER SET|COLLATE) \w+)(?=[\s,)])){1,9}/y;

/**
 * Reads the statement at `from`. It ends at `;`, at `delimiter`, or where other text begins. Undefined if a parenthesis
 * or a quote is never closed.
 */
export function readTerms(text: string, from: number, delimiter = ';'): ReadTerms | undefined {
  const top: Term[] = [];
  const open: Term[][] = [];
  let terms = top;
  let before = '';
  let end = from;
  let isInOptions = false;
  for (let token = tokenFrom(text, from); token !== undefined; token = tokenFrom(text, end)) {
    const isQuoted = token.kind === 'name' || token.kind === 'string';
    const source = text.slice(token.from, token.to);
    const word = isQuoted ? '' : token.kind === 'word' ? source.toUpperCase() : source;
    if (open.length > 0) {
      if (word === ';' || (word === 'TABLE' && before === 'CREATE')) return undefined;
    } else {
      if (word === ';') return { terms: top, end: token.to, hasDelimiter: true };
      // A delimiter such as `$$` may be the end of a word.
      const inWord =
        isQuoted || delimiter === ';'
          ? -1
          : text.slice(token.from, token.to + delimiter.length - 1).indexOf(delimiter);
      if (inWord > 0) top.push({ word: word.slice(0, inWord), text: source.slice(0, inWord) });
      if (inWord >= 0) return { terms: top, end: token.from + inWord + delimiter.length, hasDelimiter: true };
      if (word === '\\' || (word === '|' && text[token.to] !== '|' && before !== '|')) break;
      if (top.length > 1 && token.from > end && text.slice(end, token.from).includes('\n')) {
        otherLine.lastIndex = token.from;
        if (otherLine.test(text)) break;
        const isOption = optionStart.test(word) || /^\s*=/.test(text.slice(token.to, token.to + 9));
        if (isInOptions && !isOption && !needsMore.test(before)) break;
      }
      if (word === 'SELECT') isInOptions = false;
      else if (word === '(' && top[0]?.word === 'CREATE' && top.length < 12) isInOptions = isTableHead(top);
    }
    if (isQuoted && (source.length < 2 || text[token.to - 1] !== text[token.from])) return undefined;
    end = token.to;
    before = word;
    if (word === '(') {
      const inner: Term[] = [];
      terms.push({ word, text: source, inner });
      open.push(terms);
      terms = inner;
    } else if (word === ')') terms = open.pop() ?? top;
    else terms.push({ word, text: source });
    if (open.length === 1 && text[end] === ' ') {
      plainAttributes.lastIndex = end;
      if (plainAttributes.test(text)) end = plainAttributes.lastIndex;
    }
  }
  return open.length > 0 ? undefined : { terms: top, end, hasDelimiter: false };
}

function isTableHead(terms: readonly Term[]): boolean {
  return (
    terms.some(({ word }) => word === 'TABLE') &&
    !terms.some(({ word }) => word === 'SELECT' || word === 'AS')
  );
}

/** Returns a term's name without its quotes. */
export function nameOf(term: Term | undefined): string {
  if (term === undefined) return '';
  const { word, text } = term;
  if (word !== '') return text;
  const inner = text.slice(1, -1);
  return /[\\`"']/.test(inner) ? readLiteral({ path: '', text, start: 0 }, 0, text.length).text : inner;
}

export function splitAtCommas(terms: readonly Term[]): Term[][] {
  const items: Term[][] = [];
  let from = 0;
  for (let at = 0; at <= terms.length; at++) {
    if (at < terms.length && terms[at]?.word !== ',') continue;
    items.push(terms.slice(from, at));
    from = at + 1;
  }
  return items;
}

/** Reads terms from left to right. */
export class Cursor {
  private at = 0;

  constructor(private readonly terms: readonly Term[]) {}

  /** Returns the keyword `ahead` terms further on, or '' for a quoted name and at the end. */
  word(ahead = 0): string {
    return this.terms[this.at + ahead]?.word ?? '';
  }

  /** Consumes these words if they come next in this order, and returns whether they did. */
  take(...words: readonly string[]): boolean {
    if (!words.every((word, ahead) => this.word(ahead) === word)) return false;
    this.at += words.length;
    return true;
  }

  /** Consumes one of these words if it comes next, and returns it. */
  takeOne(...words: readonly string[]): string | undefined {
    return words.includes(this.word()) ? this.next()?.word : undefined;
  }

  next(): Term | undefined {
    return this.terms[this.at++];
  }

  name(): string {
    return nameOf(this.next());
  }

  rest(): readonly Term[] {
    return this.terms.slice(this.at);
  }
}
