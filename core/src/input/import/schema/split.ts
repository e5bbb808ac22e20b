/**
 * Splits a text into statements as the `mysql` client does. Anything between statements becomes a piece of the kind
 * `text`.
 */

import { endOfQuoted, matchLength, tokensOf } from '../../formats/sql/tokens';
import { sqlPrompt } from '../terminal/lines';
import { otherLine, type ReadTerms, readTerms } from './terms';

export type Piece = { readonly from: number; readonly to: number } & (
  | {
      /** A statement about tables, indexes, views, databases or placement. */ readonly kind: 'schema';
      readonly read: ReadTerms | undefined;
    }
  /** `routine` has statements in its body, and `other` is any other statement. `text` is not SQL. */
  | { readonly kind: 'routine' | 'other' | 'comment' | 'prompt' | 'text' }
);

/** Matches white space, empty statements, and the marks around code in a comment. */
const gap =
  /(?:[\s;]|\/\*(?:T!(?:\[[\w,]*\])?|M?!\d*)|\*\/|\\[Gg-](?: enable the sandbox mode)?|SET STATEMENT [\w=, ]{1,200} FOR ){1,999}/y;
const otherVerb =
  /(?:SELECT|INSERT|REPLACE|UPDATE|DELETE|SET|WITH|CALL|DO|PREPARE|EXECUTE|DEALLOCATE|TRUNCATE|LOAD|IMPORT|LOCK|UNLOCK|START|BEGIN|COMMIT|ROLLBACK|SAVEPOINT|GRANT|REVOKE|FLUSH|ANALYZE|OPTIMIZE|REPAIR|EXPLAIN|SHOW|SPLIT|ADMIN|BATCH|CHANGE)(?=[\s;(@*])/iy;
const modifiers =
  /^(?:OR|REPLACE|GLOBAL|TEMPORARY|UNIQUE|FULLTEXT|SPATIAL|VECTOR|COLUMNAR|ONLINE|OFFLINE|IGNORE|PLACEMENT|AGGREGATE)$/;
const schemaObjects = /^(?:TABLES?|INDEX|DATABASE|SCHEMA|VIEW|POLICY|RANGE)$/;
const routineObjects = /^(?:PROCEDURE|FUNCTION|TRIGGER|EVENT|PACKAGE)$/;
const otherObjects =
  /^(?:USER|ROLE|SEQUENCE|PREPARE|TABLESPACE|UNDO|LOGFILE|SERVER|RESOURCE|INSTANCE|BINDING|SESSION|STATS)$/;
/** Matches the start of an anonymous block, which MariaDB runs immediately. */
const block = /BEGIN NOT ATOMIC/iy;
/** Matches a column heading or a sentence that begins like a statement. */
const notStatement =
  /^Create (?:Table|Database)(?:\s*$|["\t]| *[:|])|^(?:Create|Alter|Drop|Rename) [a-z]+ [\w ]+\.(?:\s|$)/;
/** Matches the text before the statement in a row of `SHOW CREATE` that was pasted without its heading. */
const cellStart =
  /(?:[|\t>]|(?:^|[,;\t])"|(?:Table|Database|Policy):) {0,16}(?=CREATE (?:TABLE [^(]{1,200}\(|DATABASE |PLACEMENT POLICY ))/i;

/** Yields the pieces of a text, and never throws. An unclosed schema statement has no `read`, and is the last piece. */
export function* piecesOf(text: string): Generator<Piece> {
  let delimiter = ';';
  let lineEnd = -1;
  for (let from = 0; from < text.length; ) {
    const skipped = matchLength(gap, text, from) || (text.startsWith(delimiter, from) ? delimiter.length : 0);
    if (skipped > 0) {
      from += skipped;
      continue;
    }
    if (lineEnd < from) lineEnd = endOf('\n', text, from);
    const line = text.slice(from, Math.min(lineEnd, from + 400));
    const newDelimiter = /^DELIMITER +(\S{1,15})/i.exec(line)?.[1];
    delimiter = newDelimiter ?? delimiter;
    const piece: Piece =
      newDelimiter === undefined
        ? pieceAt({ text, from, line, lineEnd, delimiter })
        : { kind: 'other', from, to: lineEnd };
    yield piece;
    from = Math.max(piece.to, from + 1);
  }
}

interface Position {
  readonly text: string;
  readonly from: number;
  /** The rest of the line after `from`, up to 400 characters. */
  readonly line: string;
  readonly lineEnd: number;
  readonly delimiter: string;
}

function pieceAt(position: Position): Piece {
  const { text, from, line, lineEnd, delimiter } = position;
  if (/^(?:--|#)/.test(line)) return { kind: 'comment', from, to: lineEnd };
  if (line.startsWith('/*')) return { kind: 'comment', from, to: endOf('*/', text, from + 2) + 2 };
  const prompt = sqlPrompt.exec(line)?.[0];
  if (prompt !== undefined) return { kind: 'prompt', from, to: from + prompt.length };
  if (/^USE[\s`]/i.test(line)) {
    // The client accepts USE without a delimiter.
    const read = readTerms(line, 0, delimiter);
    if (read?.terms.length === 2) return { kind: 'schema', from, to: from + read.end, read };
  }
  const isDefinition = /^(?:CREATE|ALTER|DROP|RENAME)\b/i.test(line) && !notStatement.test(line);
  const object = isDefinition ? objectAt(text, from) : '';
  if (schemaObjects.test(object)) {
    // `mysql -B` prints a statement in one line, with its line breaks escaped.
    if (/^[^(']*\(\\n/.test(line)) return inCell(unescaped(text.slice(from, lineEnd)), from, lineEnd);
    const read = readTerms(text, from, delimiter);
    return { kind: 'schema', from, to: read?.end ?? text.length, read };
  }
  if ((routineObjects.test(object) && !/^DROP/i.test(line)) || matchLength(block, text, from) > 0)
    return { kind: 'routine', from, to: endOfRoutine(position) };
  if (routineObjects.test(object) || otherObjects.test(object) || matchLength(otherVerb, text, from) > 0)
    return { kind: 'other', from, to: endOfOther(position) };
  const cell = cellStart.exec(line);
  if (cell === null) return { kind: 'text', from, to: lineEnd };
  const start = from + cell.index + cell[0].length;
  if (!cell[0].includes('"')) return { kind: 'text', from, to: start };
  const to = endOfQuoted(text, text.lastIndexOf('"', start), '"');
  return inCell(unescaped(text.slice(start, to - 1).replaceAll('""', '"')), start, to);
}

function inCell(statement: string, from: number, to: number): Piece {
  const read = readTerms(statement, 0);
  return { kind: 'schema', from, to, read };
}

/** Returns the kind of object that a CREATE, ALTER, DROP or RENAME affects, such as `TABLE`. */
function objectAt(text: string, from: number): string {
  if (text.startsWith('CREATE TABLE ', from) || text.startsWith('DROP TABLE ', from)) return 'TABLE';
  let [count, hasOptions] = [0, false];
  for (const token of tokensOf(text, from)) {
    const word = text.slice(token.from, Math.min(token.to, token.from + 16)).toUpperCase();
    if (++count === 1 || modifiers.test(word)) continue;
    hasOptions ||= word === 'DEFINER' || word === 'ALGORITHM' || word === 'SQL';
    if (!hasOptions || word === 'VIEW' || routineObjects.test(word) || count > 40) return word;
  }
  return '';
}

/**
 * The pattern of a quote or a comment. It excludes an apostrophe as in “it's”, because a sentence may begin with an
 * SQL word.
 */
const quoteOrComment = String.raw`(?<![a-zI])'|'(?!(?:s|t|re|ve|ll|m|d) )|["\x60#]|--(?=\s)|/\*(?![TM]?!)|\\.`;
const marksOf = (delimiters: readonly string[]) =>
  new RegExp(`(${delimiters.map((one) => one.replace(/\W/g, '\\$&')).join('|')})|${quoteOrComment}|\\n`, 'g');
const usualMarks = marksOf([';']);

/** Returns the end of a statement without tokenizing it, because a dump may have hundreds of megabytes of rows. */
function endOfOther({ text, from, delimiter }: Position, isBody = false): number {
  const marks = delimiter === ';' ? usualMarks : marksOf(isBody ? [delimiter] : [delimiter, ';']);
  marks.lastIndex = from;
  for (let mark = marks.exec(text); mark !== null; mark = marks.exec(text)) {
    const { 0: found, 1: end, index } = mark;
    if (end !== undefined || found === '\\G' || found === '\\g') return marks.lastIndex;
    if (found === '\n') {
      if (matchLength(isBody ? /DELIMITER /iy : otherLine, text, index + 1) > 0) return index;
    } else if (found === '#' || found === '--') marks.lastIndex = endOf('\n', text, index);
    else if (found === '/*') marks.lastIndex = endOf('*/', text, index + 2) + 2;
    else if (found.length === 1) {
      marks.lastIndex = endOfQuoted(text, index, found);
      // A quote that is never closed must not hide the statements after it.
      if (marks.lastIndex === text.length && !text.endsWith(found)) return endOf('\n', text, index);
    }
  }
  return text.length;
}

/**
 * Returns the end of a routine. Migration tools allow a body without DELIMITER, which ends at the END of its first
 * BEGIN.
 */
function endOfRoutine(position: Position): number {
  const { text, from, delimiter } = position;
  if (delimiter !== ';') return endOfOther(position, true);
  let [depth, before] = [0, ''];
  // The fallback if the depth never returns to zero, as when a column is named `begin`.
  let likelyEnd: number | undefined;
  for (const token of tokensOf(text, from)) {
    const word = text.slice(token.from, Math.min(token.to, token.from + 16)).toUpperCase();
    if (word === ';' && depth <= 0) return token.to;
    if (word === ';' && before === 'END') likelyEnd = token.to;
    // Routines do not nest, so the next routine ends this one.
    if (token.from > from && isRoutine(word, text, token.from)) return likelyEnd ?? token.from;
    if (before === 'END' && /^(?:IF|LOOP|WHILE|REPEAT|FOR)$/.test(word)) depth++;
    else if (before !== '.' && before !== 'END' && (word === 'BEGIN' || word === 'CASE')) depth++;
    else if (before !== '.' && word === 'END') depth--;
    before = word;
  }
  return likelyEnd ?? endOfOther(position);
}

function isRoutine(word: string, text: string, from: number): boolean {
  if (word === 'BEGIN') return matchLength(block, text, from) > 0;
  return word === 'CREATE' && routineObjects.test(objectAt(text, from));
}

function unescaped(line: string): string {
  return line.replace(/\\([nt\\])/g, (_, letter: string) => ({ n: '\n', t: '\t' })[letter] ?? letter);
}

function endOf(mark: string, text: string, from: number): number {
  const at = text.indexOf(mark, from);
  return at < 0 ? text.length : at;
}
