/**
 * Reads the SQL statements of a schema dump, a migration or `SHOW CREATE TABLE`. `schema.ts` applies them. A piece
 * here is one part of the text: a statement, a comment, a prompt or a line that is not SQL.
 */

import { message, type Template } from '../../../base/messages/message';
import type { InventoryResult } from '../inventory';
import type { TerminalLine } from '../terminal/lines';
import { changesOf } from './changes';
import { messages } from './messages';
import type { SqlStatement, StatementEffect } from './script';
import { piecesOf, type SqlPiece } from './split';
import { unquotedName } from './terms';

interface Options {
  /** The current database at the start. */
  readonly database?: string | undefined;
  /**
   * By default, the text must change a table, a database or a view. This option accepts other SQL too:
   * - `changes`: SQL that changes anything, such as placement statements or INSERT.
   * - `always`: any SQL, even if it has only queries and comments.
   */
  readonly anySql?: 'changes' | 'always';
}

/**
 * Matches the comments with which goose, dbmate, sql-migrate, MyBatis and Play mark the up and down halves of a
 * migration.
 */
const directionComment = /^(?:--|#) *(?:\+goose |\+migrate |migrate:|--- !|\/\/ ?@)(up|down|undo)/i;
const changesTables = /\b(?:(?:CREATE|ALTER|DROP|RENAME)\s+TABLE|(?:CREATE|DROP)\s+(?:\w+\s+)?INDEX)\b/i;
/** Matches the error that the client prints if the server rejects a statement. */
const serverError = /\s*ERROR \d+ /y;

/** Reads DDL. Returns undefined if the lines affect no table, database or view. A truncated statement gives a problem. */
export function readDdl(lines: readonly TerminalLine[], options: Options = {}): InventoryResult {
  // Remove the client's continuation prompts.
  const joined = lines.map((line) => line.text).join('\n');
  const text = joined.includes('> ') ? joined.replace(/^ +[-'"`]> /gm, '') : joined;
  const hasHeader = text.includes(' dump ') && /^-- (?:MySQL|MariaDB) dump /m.test(text);
  const lacksEnd = hasHeader && !/^-- Dump completed/m.test(text);
  const reader = new ScriptReader(text, options.database);
  const statements: SqlStatement[] = [];
  let [lineIndex, lineEnd] = [0, text.indexOf('\n')];
  for (const piece of piecesOf(text)) {
    // Advance to the line in which the piece starts.
    for (; lineEnd >= 0 && lineEnd < piece.from; lineIndex++) lineEnd = text.indexOf('\n', lineEnd + 1);
    const line = (lines[lineIndex] ?? lines.at(-1))?.number ?? 1;
    const start = text.slice(piece.from, Math.min(piece.to, piece.from + 100));
    // If a dump lacks its closing comment, a last statement without a delimiter is truncated.
    const isTruncated =
      lacksEnd &&
      piece.kind === 'schema' &&
      !piece.read?.hasDelimiter &&
      /^\s*\S*$/.test(text.slice(piece.to));
    const changes = isTruncated ? undefined : reader.read(piece);
    if (changes === undefined)
      return { ok: false, problem: message(messages.notClosed, { start: shortenStatement(start) }), line };
    if (changes.length > 0) statements.push({ line, start, changes });
  }
  const isAcceptedSql =
    !reader.hasNonSql &&
    (options.anySql === 'always' || (options.anySql === 'changes' && reader.hasNonQuery));
  const isRelevant = (change: StatementEffect) =>
    options.anySql === undefined ? isSchemaChange(change) : change.kind !== 'unread';
  if (!hasHeader && !isAcceptedSql && !statements.some(({ changes }) => changes.some(isRelevant)))
    return undefined;
  const isDump = hasHeader || text.includes('-- phpMyAdmin SQL Dump');
  const warnings = lacksEnd ? [message(messages.noEnd)] : [];
  return { ok: true, result: [{ script: { statements, isDump, database: reader.database }, warnings }] };
}

/** Returns the start of a statement on one line, up to its first parenthesis. */
export function shortenStatement(start: string): string {
  return start
    .replace(/[(;].*|`|\*\//gs, '')
    .replace(/\s+/g, ' ')
    .slice(0, 80)
    .trim();
}

/**
 * Returns whether a change shows that its file is a schema. Placement statements do not: a file with only those is read
 * with a topology instead.
 */
function isSchemaChange(change: StatementEffect): boolean {
  if (change.kind === 'alterTable')
    return change.clauses.some(({ kind }) => kind !== 'policy' && kind !== 'tiflash' && kind !== 'unknown');
  return /^(?:create|drop|rename)/.test(change.kind);
}

/** Returns the lower-case name of the procedure that a statement defines or calls. */
function procedureIn(source: string): string {
  const pattern = /(?:^CALL|\bPROCEDURE(?: IF NOT EXISTS)?)\s+(?:[`\w$]+\.)?`?([^\s`(;]+)/i;
  return pattern.exec(source.slice(0, 300))?.[1]?.toLowerCase() ?? '';
}

/** Reads the statements of a text in order, and keeps the state that affects later statements. */
class ScriptReader {
  /** True if some of the text is not SQL. */
  hasNonSql = false;
  /** True if some statement is more than a query or a USE. */
  hasNonQuery = false;
  /** True inside the down half of a migration, whose statements are ignored. */
  private isInDownMigration = false;
  /** True if a string literal with SQL that changes tables has been seen since the last EXECUTE. */
  private hasDynamicSql = false;
  /** The procedures whose bodies change tables, in lower case. */
  private readonly tableChangingProcedures = new Set<string>();

  constructor(
    private readonly text: string,
    public database: string | undefined,
  ) {}

  /** Returns the changes of one piece, or undefined if the statement is truncated. */
  read(piece: SqlPiece): readonly StatementEffect[] | undefined {
    const source = this.text.slice(piece.from, piece.to);
    if (piece.kind === 'comment' || piece.kind === 'prompt') {
      // The header of a dump and the prompt of a client name the current database.
      const databaseMatch = /^-- Host: .{0,300}?Database: (.*)|^\w+ \[([^\]()]+)\]>/.exec(source);
      if (databaseMatch !== null) this.database = (databaseMatch[1] ?? databaseMatch[2])?.trim() || undefined;
      const direction = directionComment.exec(source)?.[1];
      if (direction !== undefined) this.isInDownMigration = direction.toLowerCase() !== 'up';
      return [];
    }
    if (piece.kind === 'text') this.hasNonSql = true;
    else this.hasNonQuery ||= !/^(?:SELECT|SHOW|EXPLAIN|WITH|USE)/i.test(source);
    if (piece.kind !== 'schema') {
      const reason = this.isInDownMigration ? undefined : this.reasonToWarn(piece.kind, source);
      return reason === undefined ? [] : [{ kind: 'unread', reason: message(reason) }];
    }
    // A schema statement that is never closed has no parsed form.
    if (piece.read === undefined) return undefined;
    serverError.lastIndex = piece.to;
    const { terms, hasDelimiter } = piece.read;
    if (this.isInDownMigration || (hasDelimiter && serverError.test(this.text))) return [];
    if (terms[0]?.word !== 'USE') return changesOf(terms, this.database);
    this.database = unquotedName(terms[1]);
    return [];
  }

  /**
   * Returns a warning for a piece that may change tables but cannot be applied, such as a `source` command or dynamic
   * SQL. Also records the procedures and strings that change tables, for a later CALL or EXECUTE.
   */
  private reasonToWarn(kind: SqlPiece['kind'], source: string): Template | undefined {
    if (kind === 'text') {
      if (/^(?:source|\\\.) +\S+\s*$/i.test(source)) return messages.sourceCommand;
      return /^(?:CREATE|ALTER|DROP|RENAME|FLASHBACK|RECOVER|create|alter|drop|rename) /.test(source)
        ? messages.notUnderstood
        : undefined;
    }
    if (kind === 'routine') {
      if (!changesTables.test(source)) return undefined;
      this.tableChangingProcedures.add(procedureIn(source));
      return /^BEGIN/i.test(source) ? messages.dynamic : undefined;
    }
    if (/^CALL/i.test(source))
      return this.tableChangingProcedures.has(procedureIn(source)) || changesTables.test(source)
        ? messages.dynamic
        : undefined;
    this.hasDynamicSql ||= /^(?:SET|SELECT|PREPARE|EXECUTE)/i.test(source) && changesTables.test(source);
    if (!this.hasDynamicSql || !/^EXECUTE/i.test(source)) return undefined;
    this.hasDynamicSql = false;
    return messages.dynamic;
  }
}
