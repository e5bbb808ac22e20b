/**
 * Splits a text into statements as the `mysql` client does. A piece here is a range of the text: a statement, a
 * comment, a prompt, or other text between statements.
 */

import { endOfQuoted, matchLength, tokensOf } from '../../formats/sql/tokens';
import { sqlPrompt } from '../terminal/lines';
import { foreignLineStart, type ParsedStatement, readTerms } from './terms';

export type SqlPiece = { readonly from: number; readonly to: number } & (
  | {
      /** A statement about tables, indexes, views, databases or placement. */
      readonly kind: 'schema';
      readonly read: ParsedStatement | undefined;
    }
  /** A `routine` is a procedure, a trigger or the like. `other` is any other statement, and `text` is not SQL. */
  | { readonly kind: 'routine' | 'other' | 'comment' | 'prompt' | 'text' }
);

/**
 * Matches what is skipped between pieces: white space, empty statements, the opening and closing of a comment that
 * holds code, client commands such as `\G`, and MariaDB's prefix SET STATEMENT.
 */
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
const anonymousBlock = /BEGIN NOT ATOMIC/iy;
/** Matches a column heading or a sentence that begins like a statement. */
const notStatement =
  /^Create (?:Table|Database)(?:\s*$|["\t]| *[:|])|^(?:Create|Alter|Drop|Rename) [a-z]+ [\w ]+\.(?:\s|$)/;
/** Matches the text before the statement in a row of `SHOW CREATE` that was pasted without its column titles. */
const cellStart =
  /(?:[|\t>]|(?:^|[,;\t])"|(?:Table|Database|Policy):) {0,16}(?=CREATE (?:TABLE [^(]{1,200}\(|DATABASE |PLACEMENT POLICY ))/i;

/**
 * Yields the pieces of a text, and never throws. For a schema statement, `read` is the parsed form. An unterminated
 * schema statement takes the rest of the text, and its `read` is undefined.
 */
export function* piecesOf(text: string): Generator<SqlPiece> {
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
    const piece: SqlPiece =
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

function pieceAt(position: Position): SqlPiece {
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
  const object = isDefinition ? objectKindAt(text, from) : '';
  if (schemaObjects.test(object)) {
    // `mysql -B` prints a statement in one line, with its line breaks escaped.
    if (/^[^(']*\(\\n/.test(line)) return pieceFromCell(unescaped(text.slice(from, lineEnd)), from, lineEnd);
    const read = readTerms(text, from, delimiter);
    return { kind: 'schema', from, to: read?.end ?? text.length, read };
  }
  if ((routineObjects.test(object) && !/^DROP/i.test(line)) || matchLength(anonymousBlock, text, from) > 0)
    return { kind: 'routine', from, to: endOfRoutine(position) };
  if (routineObjects.test(object) || otherObjects.test(object) || matchLength(otherVerb, text, from) > 0)
    return { kind: 'other', from, to: endOfStatement(position) };
  // The line is not a statement, but it may be a row of `SHOW CREATE` output with a statement in one cell. An unquoted
  // cell is read as the next piece.
  const cell = cellStart.exec(line);
  if (cell === null) return { kind: 'text', from, to: lineEnd };
  const start = from + cell.index + cell[0].length;
  if (!cell[0].includes('"')) return { kind: 'text', from, to: start };
  const to = endOfQuoted(text, text.lastIndexOf('"', start), '"');
  return pieceFromCell(unescaped(text.slice(start, to - 1).replaceAll('""', '"')), start, to);
}

function pieceFromCell(statement: string, from: number, to: number): SqlPiece {
  const read = readTerms(statement, 0);
  return { kind: 'schema', from, to, read };
}

/** Returns the kind of object that a CREATE, ALTER, DROP or RENAME affects, such as `TABLE`. */
function objectKindAt(text: string, from: number): string {
  if (text.startsWith('CREATE TABLE ', from) || text.startsWith('DROP TABLE ', from)) return 'TABLE';
  let [tokenCount, hasOptions] = [0, false];
  for (const token of tokensOf(text, from)) {
    const word = text.slice(token.from, Math.min(token.to, token.from + 16)).toUpperCase();
    // Skip the verb and its modifiers. After an option such as DEFINER, also skip all words up to VIEW or a routine.
    if (++tokenCount === 1 || modifiers.test(word)) continue;
    hasOptions ||= word === 'DEFINER' || word === 'ALGORITHM' || word === 'SQL';
    if (!hasOptions || word === 'VIEW' || routineObjects.test(word) || tokenCount > 40) return word;
  }
  return '';
}

/**
 * The pattern of a quote, the start of a comment, or an escaped character. It excludes an apostrophe as in “it's”,
 * because a sentence that begins with an SQL word is scanned like a statement.
 */
const quoteOrComment = String.raw`(?<![a-zI])'|'(?!(?:s|t|re|ve|ll|m|d) )|["\x60#]|--(?=\s)|/\*(?![TM]?!)|\\.`;
/**
 * Returns the pattern used to scan for the end of a statement. It matches a delimiter (group 1), a quote, a comment or
 * a line break.
 */
const boundaryPattern = (delimiters: readonly string[]) =>
  new RegExp(
    `(${delimiters.map((delimiter) => delimiter.replace(/\W/g, '\\$&')).join('|')})|${quoteOrComment}|\\n`,
    'g',
  );
const defaultBoundaries = boundaryPattern([';']);

/**
 * Returns the end of a statement without tokenizing it, because a dump may have hundreds of megabytes of rows. A
 * statement ends at the current delimiter or at `;`. The body of a routine ends only at the current delimiter.
 */
function endOfStatement({ text, from, delimiter }: Position, isRoutineBody = false): number {
  const pattern =
    delimiter === ';' ? defaultBoundaries : boundaryPattern(isRoutineBody ? [delimiter] : [delimiter, ';']);
  pattern.lastIndex = from;
  for (let match = pattern.exec(text); match !== null; match = pattern.exec(text)) {
    const { 0: matchedText, 1: matchedDelimiter, index } = match;
    if (matchedDelimiter !== undefined || matchedText === '\\G' || matchedText === '\\g')
      return pattern.lastIndex;
    if (matchedText === '\n') {
      // A statement without a delimiter ends before a line that cannot continue it.
      if (matchLength(isRoutineBody ? /DELIMITER /iy : foreignLineStart, text, index + 1) > 0) return index;
    } else if (matchedText === '#' || matchedText === '--') pattern.lastIndex = endOf('\n', text, index);
    else if (matchedText === '/*') pattern.lastIndex = endOf('*/', text, index + 2) + 2;
    else if (matchedText.length === 1) {
      pattern.lastIndex = endOfQuoted(text, index, matchedText);
      // A quote that is never closed must not hide the statements after it.
      if (pattern.lastIndex === text.length && !text.endsWith(matchedText)) return endOf('\n', text, index);
    }
  }
  return text.length;
}

/**
 * Returns the end of a routine. Migration tools allow a routine without a DELIMITER command before it. Such a routine
 * ends at the END that closes its first BEGIN.
 */
function endOfRoutine(position: Position): number {
  const { text, from, delimiter } = position;
  if (delimiter !== ';') return endOfStatement(position, true);
  let [depth, previousWord] = [0, ''];
  // The fallback if the depth never returns to zero, as when a column is named `begin`.
  let likelyEnd: number | undefined;
  for (const token of tokensOf(text, from)) {
    const word = text.slice(token.from, Math.min(token.to, token.from + 16)).toUpperCase();
    if (word === ';' && depth <= 0) return token.to;
    if (word === ';' && previousWord === 'END') likelyEnd = token.to;
    // Routines do not nest, so the next routine ends this one.
    if (token.from > from && startsRoutine(word, text, token.from)) return likelyEnd ?? token.from;
    // END IF, END LOOP and the like do not close a BEGIN or a CASE. Their END has already lowered `depth`, so undo
    // that.
    if (previousWord === 'END' && /^(?:IF|LOOP|WHILE|REPEAT|FOR)$/.test(word)) depth++;
    else if (previousWord !== '.' && previousWord !== 'END' && (word === 'BEGIN' || word === 'CASE')) depth++;
    else if (previousWord !== '.' && word === 'END') depth--;
    previousWord = word;
  }
  return likelyEnd ?? endOfStatement(position);
}

function startsRoutine(word: string, text: string, from: number): boolean {
  if (word === 'BEGIN') return matchLength(anonymousBlock, text, from) > 0;
  return word === 'CREATE' && routineObjects.test(objectKindAt(text, from));
}

function unescaped(line: string): string {
  return line.replace(/\\([nt\\])/g, (_, letter: string) => ({ n: '\n', t: '\t' })[letter] ?? letter);
}

/** Returns the offset of the next `terminator`, or the end of the text. */
function endOf(terminator: string, text: string, from: number): number {
  const offset = text.indexOf(terminator, from);
  return offset < 0 ? text.length : offset;
}
