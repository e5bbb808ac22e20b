/** Parses one SQL statement into a tree of terms, nested by its parentheses. */

import { readLiteral } from '../../formats/sql/literal';
import { tokenFrom } from '../../formats/sql/tokens';

export interface SqlTerm {
  /** A word, number or symbol in upper case. Empty for a quoted term, so that it never matches a keyword. */
  readonly word: string;
  /** The term as written, with its quotes. */
  readonly text: string;
  /** For `(`, the terms up to the matching `)`. */
  readonly inner?: readonly SqlTerm[];
}

export interface ParsedStatement {
  readonly terms: readonly SqlTerm[];
  /** The offset after the statement and its delimiter. */
  readonly end: number;
  readonly hasDelimiter: boolean;
}

/** Matches a line that cannot continue a statement: another statement, or the output of a client or a shell. */
export const foreignLineStart =
  /(?:(?:CREATE|ALTER|DROP|RENAME) +TABLE\b|[^\t\n]{1,64}\tCREATE |CREATE +(?:UNIQUE +)?INDEX\b|DROP +INDEX +\S+ +ON\b|DELIMITER +\S+\s*$|(?:mysql|mariadb|tidb)(?: ?\[.{0,80}\])?> |\d+ rows? in set|Query OK|ERROR \d|\*{3}|\+--|\| |\x60{3}|Create Table:|GO\s*$)/imy;

/**
 * Matches the words that can start a table option, after the column list of CREATE TABLE. A line that starts with any
 * other word is treated as prose, and ends the statement even without a `;`.
 */
const optionStart =
  /^(?:[(),=]|(?:SUB)?PARTITIONS?|ENGINE|DEFAULT|CHAR(?:SET|ACTER)|COLLATE|COMMENT|\w+_\w+|PLACEMENT|TTL|TABLESPACE|STORAGE|COMPRESSION|ENCRYPTION|CHECKSUM|INTERVAL|FIRST|LAST|WITH|ON|IGNORE|REPLACE|AS|SELECT|BY)$/;
/** Matches the words after which a statement must continue, even on the next line. */
const needsMore = /^(?:[,=]|BY|AS|PARTITIONS|POLICY|SET|COLLATE|COMMENT)$/;

/**
 * Matches column attributes that are irrelevant to keys and indexes. They make up half of the tokens in a schema dump,
 * so skipping them saves time.
 */
const plainAttributes =
  /(?: (?:NOT NULL|DEFAULT NULL|(?:DEFAULT|COMMENT) '[^'\\]*'|CHARACTER SET \w+)(?=[\s,)])){1,9}/y;

/**
 * Reads the statement at `from`. It ends at `;`, at `delimiter`, or where other text begins. Returns undefined if a
 * parenthesis or a quote is never closed.
 */
export function readTerms(text: string, from: number, delimiter = ';'): ParsedStatement | undefined {
  const topLevel: SqlTerm[] = [];
  const enclosingLists: SqlTerm[][] = [];
  let terms = topLevel;
  let previousWord = '';
  let end = from;
  // Set when the column list of a CREATE TABLE opens. Only table options can follow that list.
  let isInOptions = false;
  for (let token = tokenFrom(text, from); token !== undefined; token = tokenFrom(text, end)) {
    const isQuoted = token.kind === 'name' || token.kind === 'string';
    const source = text.slice(token.from, token.to);
    const word = isQuoted ? '' : token.kind === 'word' ? source.toUpperCase() : source;
    // Inside parentheses, a `;` or another CREATE TABLE shows that a parenthesis was never closed.
    if (enclosingLists.length > 0) {
      if (word === ';' || (word === 'TABLE' && previousWord === 'CREATE')) return undefined;
    } else {
      if (word === ';') return { terms: topLevel, end: token.to, hasDelimiter: true };
      // A custom delimiter may be attached to a word, as in `END$$`.
      const delimiterOffset =
        isQuoted || delimiter === ';'
          ? -1
          : text.slice(token.from, token.to + delimiter.length - 1).indexOf(delimiter);
      if (delimiterOffset > 0)
        topLevel.push({ word: word.slice(0, delimiterOffset), text: source.slice(0, delimiterOffset) });
      if (delimiterOffset >= 0)
        return { terms: topLevel, end: token.from + delimiterOffset + delimiter.length, hasDelimiter: true };
      // A backslash starts a client command such as `\G`. A single `|` is the border of a result table.
      if (word === '\\' || (word === '|' && text[token.to] !== '|' && previousWord !== '|')) break;
      // The first token of a line may show that the statement ended without a delimiter.
      if (topLevel.length > 1 && token.from > end && text.slice(end, token.from).includes('\n')) {
        foreignLineStart.lastIndex = token.from;
        if (foreignLineStart.test(text)) break;
        const isOption = optionStart.test(word) || /^\s*=/.test(text.slice(token.to, token.to + 9));
        if (isInOptions && !isOption && !needsMore.test(previousWord)) break;
      }
      if (word === 'SELECT') isInOptions = false;
      else if (word === '(' && topLevel[0]?.word === 'CREATE' && topLevel.length < 12)
        isInOptions = isTableHead(topLevel);
    }
    if (isQuoted && (source.length < 2 || text[token.to - 1] !== text[token.from])) return undefined;
    end = token.to;
    previousWord = word;
    if (word === '(') {
      const inner: SqlTerm[] = [];
      terms.push({ word, text: source, inner });
      enclosingLists.push(terms);
      terms = inner;
    } else if (word === ')') terms = enclosingLists.pop() ?? topLevel;
    else terms.push({ word, text: source });
    // In the list of columns, skip the attributes that affect no key.
    if (enclosingLists.length === 1 && text[end] === ' ') {
      plainAttributes.lastIndex = end;
      if (plainAttributes.test(text)) end = plainAttributes.lastIndex;
    }
  }
  return enclosingLists.length > 0 ? undefined : { terms: topLevel, end, hasDelimiter: false };
}

/** Returns whether the terms before a `(` are `CREATE TABLE name`, so that the parentheses list the columns. */
function isTableHead(terms: readonly SqlTerm[]): boolean {
  return (
    terms.some(({ word }) => word === 'TABLE') &&
    !terms.some(({ word }) => word === 'SELECT' || word === 'AS')
  );
}

/** Returns a term's name without its quotes. */
export function unquotedName(term: SqlTerm | undefined): string {
  if (term === undefined) return '';
  const { word, text } = term;
  if (word !== '') return text;
  const unquoted = text.slice(1, -1);
  return /[\\`"']/.test(unquoted) ? readLiteral({ path: '', text, start: 0 }, 0, text.length).text : unquoted;
}

export function splitAtCommas(terms: readonly SqlTerm[]): SqlTerm[][] {
  const items: SqlTerm[][] = [];
  let from = 0;
  for (let index = 0; index <= terms.length; index++) {
    if (index < terms.length && terms[index]?.word !== ',') continue;
    items.push(terms.slice(from, index));
    from = index + 1;
  }
  return items;
}

/** Reads terms from left to right. */
export class TermReader {
  private position = 0;

  constructor(private readonly terms: readonly SqlTerm[]) {}

  /**
   * Returns the next keyword without consuming it, after skipping `ahead` terms. Returns '' for a quoted name or at the
   * end.
   */
  word(ahead = 0): string {
    return this.terms[this.position + ahead]?.word ?? '';
  }

  /** Consumes these words if they come next in this order, and returns whether they did. */
  take(...words: readonly string[]): boolean {
    if (!words.every((word, ahead) => this.word(ahead) === word)) return false;
    this.position += words.length;
    return true;
  }

  /** Consumes one of these words if it comes next, and returns it. */
  takeOne(...words: readonly string[]): string | undefined {
    return words.includes(this.word()) ? this.next()?.word : undefined;
  }

  next(): SqlTerm | undefined {
    return this.terms[this.position++];
  }

  name(): string {
    return unquotedName(this.next());
  }

  rest(): readonly SqlTerm[] {
    return this.terms.slice(this.position);
  }
}
