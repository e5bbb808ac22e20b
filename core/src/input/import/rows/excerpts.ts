/** Takes the rows out of a file, so that no other reader sees or quotes them, and keeps the first rows of each table. */

import type { SqlTableName } from '../../cluster/tiflash-statements';
import { looksLikeHistory } from '../history/csv/layout';
import { hasKnownOutput } from '../read';
import { isMigration } from '../schema/order';
import { type Bytes, utf8Of } from './bytes';

/** The first rows of one table in one file. */
export interface RowExcerpt {
  /** The table that INSERT names. Undefined for CSV and TSV. */
  readonly name?: SqlTableName;
  /** The start of a CSV or TSV, or what follows VALUES in each INSERT. `columns` is the list before VALUES. */
  readonly runs: { text: Bytes; readonly line: number; readonly columns?: Bytes | undefined }[];
  /** True if the file has more rows, so that the last run may end inside a row. */
  isCut: boolean;
}

export interface SplitFile {
  readonly path: string;
  /** The text without its rows. */
  readonly text: string;
  readonly excerpts: readonly RowExcerpt[];
  /** The whole text, if it may be a history. It is one unless its rows belong to a table of the schema. */
  readonly history?: string;
  /** The line from which the file was not read, because it is too long or a quote is never closed. */
  readonly unreadFrom?: number | undefined;
}

/** The most characters that are kept of one table, and of all tables together. */
export const excerptLimits = { table: 2 * 2 ** 20, all: 16 * 2 ** 20 };

const header =
  /^\ufeff?(?:(?:"[^"\r\n]{1,64}"|[\p{L}_][\p{L}\w$]{0,63})(?:[,;\t|](?![\r\n])|(?=[\r\n]))){2,}[\r\n]/u;

/** Returns whether a file that starts with `head` is a CSV or TSV of rows, and not the result of a known query. */
export function isDelimitedRows(path: string, head: string): boolean {
  const start = head.slice(0, 65_536);
  const isNamedSo = /\.[ct]sv(?:\.gz)?$/i.test(path) && !/^.*CREATE TABLE/.test(start);
  return (isNamedSo || header.test(start) || looksLikeHistory(start)) && !hasKnownOutput(start);
}

export function delimitedFile(path: string, text: string, maxLength = excerptLimits.table): SplitFile {
  return {
    path,
    text: '',
    excerpts: [
      { runs: [{ text: copyOf(text.slice(0, maxLength)), line: 1 }], isCut: text.length > maxLength },
    ],
  };
}

/** Splits a file whose whole text is at hand, unless it is split already. */
export function splitRows(file: Pick<SplitFile, 'path' | 'text'> | SplitFile): SplitFile {
  if ('excerpts' in file) return file;
  const { path, text } = file;
  const isDelimited = isDelimitedRows(path, text);
  if (!isDelimited && !/\bVALUES?\s*\(/i.test(text)) return { path, text, excerpts: [] };
  const split = withRowsAsBytes(isDelimited ? delimitedFile(path, text) : new InsertSplitter(path).end(text));
  return isDelimited && looksLikeHistory(text) ? { ...split, history: text } : split;
}

/** Returns the file with its excerpts as the bytes of UTF-8. */
function withRowsAsBytes(file: SplitFile): SplitFile {
  const excerpts = file.excerpts.map(({ name, runs, isCut }) => ({
    ...(name && { name: { database: name.database && utf8Of(name.database), table: utf8Of(name.table) } }),
    runs: runs.map(({ text, line, columns }) => ({
      text: utf8Of(text),
      line,
      columns: columns && utf8Of(columns),
    })),
    isCut,
  }));
  return { ...file, excerpts };
}

const identifier = '(?:`[^`\\n]{1,200}`|"[^"\\n]{1,200}"|[\\w$\\x80-\\uffff]{1,200})';
/** Matches an INSERT up to its rows, or a line that sets the database or the delimiter. */
const landmark = new RegExp(
  String.raw`(?:INSERT|REPLACE)(?<=[\r\n;\ufeff][ \t]{0,40}\w{6,7})(?:\s+(?:IGNORE|DELAYED|INTO)\b){0,3}\s+(?:(${identifier})\.)?(${identifier})\s*(?:\(((?:\x60[^\x60\n]{1,200}\x60|[^()\x60]){0,8000})\)\s*)?VALUES?(?=\s*\()` +
    String.raw`|[\r\n](?:USE +(${identifier})|-- Host: .{0,300}?Database: (.*)|DELIMITER +(\S+))`,
  'gi',
);
/** Matches a line that cannot continue an INSERT whose `;` is missing. */
const nextStatement =
  /(?:CREATE|ALTER|DROP|RENAME) +(?:TABLE|INDEX|UNIQUE)|INSERT +INTO|DELIMITER |mysql>|MariaDB \[/iy;
/** Matches a stretch of rows that cannot end the statement, with whole strings only. */
const plainRows = /(?:[^'";\n#/*-]+|'[^'\\]*(?:\\.[^'\\]*){0,999}'|\n\(|-\d){0,999}/sy;
/** The characters at the end of a chunk that wait for the next chunk, so that no landmark is cut. */
const lookahead = 16_384;
/** Blank lines stand for the rows, so that later lines keep their numbers. This limits their memory. */
const maxBlankLines = 200_000;
/** The memory that a run takes beside its text, in bytes. */
const runBytes = 100;

export const unquoted = (name: string) => name.replace(/^[`"]|[`"]$/g, '');

/** Copies a slice, which would otherwise keep its whole chunk in memory. */
const copyOf = (slice: string) => ` ${slice}`.slice(1);

/** Splits SQL of any length, which arrives in chunks. */
export class InsertSplitter {
  /** The text so far, without rows. */
  text = '';
  hasSchema = false;
  private readonly tables = new Map<string, RowExcerpt & { length: number }>();
  private maxTableLength = excerptLimits.table;
  private keptLength = 0;
  /** The unread text, after one character that has been read. */
  private pending = '\n';
  private line = 1;
  private removedLines = 0;
  private blankLines = 0;
  private database: string | undefined;
  private isInRoutine = false;
  private isAfterInsert = false;
  /** The INSERT that is being read. `closer` ends the string or comment that is open in it. */
  private insert: { table: RowExcerpt & { length: number }; line: number; closer: string } | undefined;

  constructor(
    private readonly path: string,
    private readonly maxLength = excerptLimits.all,
  ) {}

  push(chunk: string, isLast = false): void {
    const text = this.pending + chunk;
    const limit = text.length - (isLast ? 0 : lookahead);
    let at = 1;
    while (at < limit)
      at = this.insert ? this.readRows(text, at, limit, this.insert) : this.readOther(text, at, limit);
    this.pending = text.slice(at - 1);
  }

  /** Returns the file. Without `lastChunk`, the rest of the file counts as unread. */
  end(lastChunk?: string): SplitFile {
    if (lastChunk !== undefined) this.push(lastChunk, true);
    const unreadFrom =
      lastChunk === undefined ? this.line : this.insert?.closer.trim() ? this.insert.line : undefined;
    if (this.insert && unreadFrom !== undefined) this.insert.table.isCut = true;
    // The rows of a migration are seeds, which say nothing about the table of today.
    return {
      path: this.path,
      text: this.text,
      excerpts: isMigration(this.path) ? [] : [...this.tables.values()],
      unreadFrom,
    };
  }

  private readOther(text: string, from: number, limit: number): number {
    landmark.lastIndex = from - 1;
    const match = landmark.exec(text);
    if (match === null || match.index >= limit) {
      this.keepOther(text.slice(from, limit));
      return limit;
    }
    const [start, database = this.database, table, columns, used, dumped, delimiter] = match;
    const to = match.index + start.length;
    if (table === undefined || this.isInRoutine) {
      this.database = used ?? dumped ?? this.database;
      if (delimiter !== undefined) this.isInRoutine = delimiter !== ';';
      this.keepOther(text.slice(from, to));
      return to;
    }
    this.keepOther(text.slice(from, match.index));
    // A statement without effect stands for the INSERTs, since one may be the body of a trigger.
    if (!this.isAfterInsert) this.text += 'DO 0;';
    this.isAfterInsert = true;
    this.removedLines += this.countLines(start);
    const key = `${database}.${table}`;
    let excerpt = this.tables.get(key);
    if (excerpt === undefined) {
      const name = {
        database: database ? copyOf(unquoted(database)) : undefined,
        table: copyOf(unquoted(table)),
      };
      excerpt = { name, runs: [], isCut: false, length: 0 };
      this.tables.set(copyOf(key), excerpt);
    }
    if (!excerpt.isCut) {
      const lastColumns = excerpt.runs.at(-1)?.columns;
      excerpt.runs.push({
        text: '',
        line: this.line,
        columns: columns === lastColumns ? lastColumns : columns && copyOf(columns),
      });
      excerpt.length += runBytes;
      this.keptLength += runBytes;
    }
    this.insert = { table: excerpt, line: this.line, closer: '' };
    return to;
  }

  private keepOther(text: string): void {
    const lines = this.countLines(text);
    if (this.isAfterInsert && /^[\s\0]*$/.test(text)) {
      this.removedLines += lines;
      return;
    }
    const blanks = Math.min(this.removedLines, Math.max(1, maxBlankLines - this.blankLines));
    this.text += '\n'.repeat(blanks) + copyOf(text);
    this.hasSchema ||= /CREATE TABLE/i.test(text);
    this.blankLines += blanks;
    this.removedLines = 0;
    this.isAfterInsert = false;
  }

  private readRows(
    text: string,
    from: number,
    limit: number,
    insert: NonNullable<InsertSplitter['insert']>,
  ): number {
    let at = from;
    while (at < limit && this.insert) {
      if (insert.closer !== '') {
        const isClosed = text.startsWith(insert.closer, at);
        at += isClosed ? insert.closer.length : text[at] === '\\' ? 2 : 1;
        if (isClosed) insert.closer = '';
        continue;
      }
      plainRows.lastIndex = at;
      plainRows.test(text);
      at = plainRows.lastIndex;
      if (at >= limit) break;
      const [char, pair] = [text[at], text.slice(at, at + 2)];
      nextStatement.lastIndex = at + 1;
      if (char === ';' || pair === '*/' || (char === '\n' && nextStatement.test(text)))
        this.insert = undefined;
      else if (char === "'" || char === '"') insert.closer = char;
      else if (char === '#' || pair === '--') insert.closer = '\n';
      else if (pair === '/*') insert.closer = '*/';
      if (pair !== '*/') at++;
    }
    const rows = text.slice(from, at);
    this.removedLines += this.countLines(rows);
    const run = insert.table.runs.at(-1);
    if (insert.table.isCut || run === undefined) return at;
    run.text += copyOf(rows);
    insert.table.length += rows.length;
    this.keptLength += rows.length;
    this.trim(insert.table);
    // If there are many tables, each keeps fewer rows.
    while (this.keptLength > this.maxLength) {
      this.maxTableLength = Math.floor(this.maxTableLength / 2);
      for (const table of this.tables.values()) this.trim(table);
    }
    return at;
  }

  private trim(table: RowExcerpt & { length: number }): void {
    for (let run = table.runs.at(-1); run && table.length > this.maxTableLength; run = table.runs.at(-1)) {
      const excess = table.length - this.maxTableLength;
      const removed = excess < run.text.length ? excess : run.text.length + runBytes;
      if (excess < run.text.length) run.text = copyOf(run.text.slice(0, -excess));
      else table.runs.pop();
      table.length -= removed;
      this.keptLength -= removed;
      table.isCut = true;
    }
  }

  private countLines(text: string): number {
    const count = lineBreaksIn(text);
    this.line += count;
    return count;
  }
}

export function lineBreaksIn(text: string): number {
  let count = 0;
  for (let at = text.indexOf('\n'); at >= 0; at = text.indexOf('\n', at + 1)) count++;
  return count;
}
