/** Reads the statements of a dump, a migration or `SHOW CREATE TABLE`. `schema.ts` applies them. */

import { message, type Template } from '../../../base/messages/message';
import type { Read } from '../inventory';
import type { Line } from '../terminal/lines';
import { changesOf } from './changes';
import { messages } from './messages';
import type { Change, Statement } from './script';
import { type Piece, piecesOf } from './split';
import { nameOf } from './terms';

interface Options {
  /** The current database at the start. */
  readonly database?: string | undefined;
  /**
   * If set, also accepts placement statements alone and SQL that changes no table. `always` accepts even queries and
   * comments.
   */
  readonly anySql?: 'changes' | 'always';
}

/**
 * Matches the comments with which goose, dbmate, sql-migrate, MyBatis and Play mark the up and down halves of a
 * migration.
 */
const direction = /^(?:--|#) *(?:\+goose |\+migrate |migrate:|--- !|\/\/ ?@)(up|down|undo)/i;
const changesTables = /\b(?:(?:CREATE|ALTER|DROP|RENAME)\s+TABLE|(?:CREATE|DROP)\s+(?:\w+\s+)?INDEX)\b/i;
/** Matches the error that the client prints if the server rejects a statement. */
const serverError = /\s*ERROR \d+ /y;

/** Reads DDL. Returns undefined if the lines affect no table, database or view. A truncated statement gives a problem. */
export function readDdl(lines: readonly Line[], options: Options = {}): Read {
  // Remove the client's continuation prompts.
  const joined = lines.map((line) => line.text).join('\n');
  const text = joined.includes('> ') ? joined.replace(/^ +[-'"`]> /gm, '') : joined;
  const hasHeader = text.includes(' dump ') && /^-- (?:MySQL|MariaDB) dump /m.test(text);
  const lacksEnd = hasHeader && !/^-- Dump completed/m.test(text);
  const reader = new ScriptReader(text, options.database);
  const statements: Statement[] = [];
  let [index, lineEnd] = [0, text.indexOf('\n')];
  for (const piece of piecesOf(text)) {
    for (; lineEnd >= 0 && lineEnd < piece.from; index++) lineEnd = text.indexOf('\n', lineEnd + 1);
    const line = (lines[index] ?? lines.at(-1))?.number ?? 1;
    const start = text.slice(piece.from, Math.min(piece.to, piece.from + 100));
    const isCut =
      lacksEnd &&
      piece.kind === 'schema' &&
      !piece.read?.hasDelimiter &&
      /^\s*\S*$/.test(text.slice(piece.to));
    const changes = isCut ? undefined : reader.read(piece);
    if (changes === undefined)
      return { ok: false, problem: message(messages.notClosed, { start: shortened(start) }), line };
    if (changes.length > 0) statements.push({ line, start, changes });
  }
  const isSql =
    !reader.hasText && (options.anySql === 'always' || (options.anySql === 'changes' && reader.hasSql));
  const counts = (change: Change) =>
    options.anySql === undefined ? isOfSchema(change) : change.kind !== 'unread';
  if (!hasHeader && !isSql && !statements.some(({ changes }) => changes.some(counts))) return undefined;
  const isDump = hasHeader || text.includes('-- phpMyAdmin SQL Dump');
  const warnings = lacksEnd ? [message(messages.noEnd)] : [];
  return { ok: true, result: [{ script: { statements, isDump, database: reader.database }, warnings }] };
}

/** Returns the start of a statement on one line, up to its first parenthesis. */
export function shortened(start: string): string {
  return start
    .replace(/[(;].*|`|\*\//gs, '')
    .replace(/\s+/g, ' ')
    .slice(0, 80)
    .trim();
}

/** Returns whether a change makes a file a schema. A file with only placement statements is read with a topology instead. */
function isOfSchema(change: Change): boolean {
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
  hasText = false;
  /** True if some statement is not just a query. */
  hasSql = false;
  private isUndoing = false;
  /** True if a string since the last EXECUTE contains a statement that changes tables. */
  private hasDynamicSql = false;
  /** The procedures whose bodies change tables, in lower case. */
  private readonly procedures = new Set<string>();

  constructor(
    private readonly text: string,
    public database: string | undefined,
  ) {}

  /** Returns the changes of one piece, or undefined if the statement is truncated. */
  read(piece: Piece): readonly Change[] | undefined {
    const source = this.text.slice(piece.from, piece.to);
    if (piece.kind === 'comment' || piece.kind === 'prompt') {
      const named = /^-- Host: .{0,300}?Database: (.*)|^\w+ \[([^\]()]+)\]>/.exec(source);
      if (named !== null) this.database = (named[1] ?? named[2])?.trim() || undefined;
      const way = direction.exec(source)?.[1];
      if (way !== undefined) this.isUndoing = way.toLowerCase() !== 'up';
      return [];
    }
    if (piece.kind === 'text') this.hasText = true;
    else this.hasSql ||= !/^(?:SELECT|SHOW|EXPLAIN|WITH|USE)/i.test(source);
    if (piece.kind !== 'schema') {
      const reason = this.isUndoing ? undefined : this.reasonToWarn(piece.kind, source);
      return reason === undefined ? [] : [{ kind: 'unread', reason: message(reason) }];
    }
    if (piece.read === undefined) return undefined;
    serverError.lastIndex = piece.to;
    const { terms, hasDelimiter } = piece.read;
    if (this.isUndoing || (hasDelimiter && serverError.test(this.text))) return [];
    if (terms[0]?.word !== 'USE') return changesOf(terms, this.database);
    this.database = nameOf(terms[1]);
    return [];
  }

  /** Returns the reason why a statement that may change tables cannot be applied, if there is one. */
  private reasonToWarn(kind: Piece['kind'], source: string): Template | undefined {
    if (kind === 'text') {
      if (/^(?:source|\\\.) +\S+\s*$/i.test(source)) return messages.sourced;
      return /^(?:CREATE|ALTER|DROP|RENAME|FLASHBACK|RECOVER|create|alter|drop|rename) /.test(source)
        ? messages.notUnderstood
        : undefined;
    }
    if (kind === 'routine') {
      if (!changesTables.test(source)) return undefined;
      this.procedures.add(procedureIn(source));
      return /^BEGIN/i.test(source) ? messages.dynamic : undefined;
    }
    if (/^CALL/i.test(source))
      return this.procedures.has(procedureIn(source)) || changesTables.test(source)
        ? messages.dynamic
        : undefined;
    this.hasDynamicSql ||= /^(?:SET|SELECT|PREPARE|EXECUTE)/i.test(source) && changesTables.test(source);
    if (!this.hasDynamicSql || !/^EXECUTE/i.test(source)) return undefined;
    this.hasDynamicSql = false;
    return messages.dynamic;
  }
}
