/**
 * Reads what one SQL statement does to tables, databases and placement policies. The statement is given as terms:
 * words, quoted names and symbols. A group in parentheses is one term, with its content in `inner`.
 */

import { message } from '../../../base/messages/message';
import type { SqlTableName } from '../../cluster/tiflash-statements';
import { indexClause, policyIn, readAlterations, readItem, readOptions, tiflashIn } from './clauses';
import { packColumns, type SchemaColumn } from './columns';
import { messages } from './messages';
import type { Clause, IfExists, StatementEffect } from './script';
import { type SqlTerm, splitAtCommas, TermReader } from './terms';

/** The words that begin the query of `CREATE TABLE … SELECT`. */
const queryStarts = new Set(['SELECT', 'AS', 'WITH']);
const notUnderstood: readonly StatementEffect[] = [
  { kind: 'unread', reason: message(messages.notUnderstood) },
];

/**
 * Returns the changes that a statement makes. `database` is the current database. Returns undefined if a CREATE TABLE
 * ends before its columns.
 */
export function changesOf(
  terms: readonly SqlTerm[],
  database: string | undefined,
): readonly StatementEffect[] | undefined {
  const cursor = new TermReader(terms);
  const verb = cursor.next()?.word;
  // The words between the verb and the kind of object, such as OR REPLACE, TEMPORARY or UNIQUE.
  const modifiers = new Set<string>();
  while (!/^(?:TABLES?|INDEX|DATABASE|SCHEMA|VIEW|POLICY|RANGE)$/.test(cursor.word())) {
    const term = cursor.next();
    if (term === undefined) return notUnderstood;
    modifiers.add(term.word);
  }
  const objectKind = cursor.next()?.word.replace('TABLES', 'TABLE').replace('SCHEMA', 'DATABASE');
  const hasIfClause = cursor.take('IF', 'EXISTS') || cursor.take('IF', 'NOT', 'EXISTS');
  // What the statement does if the object exists already.
  const ifExists = modifiers.has('REPLACE') || verb === 'ALTER' ? 'replace' : hasIfClause ? 'keep' : 'refuse';
  const isTemporary = modifiers.has('TEMPORARY');
  const readTableName = (from = cursor) => readName(from, database);
  const readCommaList = (read: (item: TermReader) => StatementEffect | undefined) => {
    const changes = splitAtCommas(cursor.rest()).map((item) => read(new TermReader(item)));
    return changes.every((change) => change !== undefined) ? changes : notUnderstood;
  };
  switch (`${verb} ${objectKind}`) {
    case 'CREATE TABLE':
      return readCreation(cursor, database, { ifExists, isTemporary });
    case 'ALTER TABLE': {
      const name = readTableName();
      skipWait(cursor);
      // `newNameCursor` is set if there is a RENAME TO clause, and points at the new name.
      const { clauses, renamed: newNameCursor } = readAlterations(cursor.rest());
      if (newNameCursor?.rest().length === 0) return notUnderstood;
      const altered: StatementEffect[] =
        clauses.length === 0 ? [] : [{ kind: 'alterTable', name, clauses, isOptional: hasIfClause }];
      return newNameCursor === undefined
        ? altered
        : [
            ...altered,
            { kind: 'renameTable', name, to: readTableName(newNameCursor), isOptional: hasIfClause },
          ];
    }
    case 'DROP TABLE':
      return readCommaList((item) => {
        const name = readTableName(item);
        skipWait(item);
        item.takeOne('RESTRICT', 'CASCADE');
        return item.next() === undefined
          ? { kind: 'dropTable', name, isOptional: hasIfClause, isTemporary }
          : undefined;
      });
    case 'RENAME TABLE':
      return readCommaList((item) => {
        const name = readTableName(item);
        skipWait(item);
        return item.take('TO')
          ? { kind: 'renameTable', name, to: readTableName(item), isOptional: hasIfClause }
          : undefined;
      });
    case 'CREATE INDEX':
    case 'DROP INDEX': {
      const index = cursor.name().toLowerCase();
      if (cursor.takeOne('USING', 'TYPE')) cursor.next();
      if (!cursor.take('ON')) return notUnderstood;
      const name = readTableName();
      const indexKind = ['UNIQUE', 'FULLTEXT', 'SPATIAL', 'VECTOR', 'COLUMNAR'].find((one) =>
        modifiers.has(one),
      );
      const clauses: Clause[] = [];
      // CREATE OR REPLACE INDEX first drops the old index, if there is one.
      if (verb === 'DROP' || ifExists === 'replace')
        clauses.push({ kind: 'dropIndex', name: index, isOptional: hasIfClause || verb === 'CREATE' });
      if (verb === 'CREATE')
        clauses.push(indexClause(indexKind ?? 'INDEX', index, cursor.rest(), hasIfClause));
      return [{ kind: 'alterTable', name, clauses, isOptional: false }];
    }
    case 'CREATE VIEW':
      return [{ kind: 'createView', name: readTableName() }];
    case 'ALTER VIEW':
    case 'DROP VIEW':
      return [];
    case 'DROP DATABASE':
      return [{ kind: 'dropDatabase', database: cursor.name(), isOptional: hasIfClause }];
    case 'CREATE DATABASE':
    case 'ALTER DATABASE': {
      // ALTER DATABASE may omit the name, and then means the current database.
      const target = /^(?:PLACEMENT|DEFAULT|SET)$/.test(cursor.word()) ? (database ?? '') : cursor.name();
      const policyClause = policyIn(cursor.rest());
      const changes: StatementEffect[] = [];
      if (modifiers.has('REPLACE'))
        changes.push({ kind: 'dropDatabase', database: target, isOptional: true });
      if (verb === 'CREATE') changes.push({ kind: 'createDatabase', database: target });
      const replicas = tiflashIn(cursor.rest());
      if (replicas) changes.push({ kind: 'replicateDatabase', database: target || undefined, replicas });
      return policyClause === undefined
        ? changes
        : [...changes, { kind: 'placeDatabase', target, ...policyClause }];
    }
    case 'ALTER RANGE': {
      const target = cursor.name().toLowerCase();
      const policyClause = policyIn(cursor.rest());
      return policyClause === undefined ? notUnderstood : [{ kind: 'placeRange', target, ...policyClause }];
    }
    case 'CREATE POLICY':
    case 'ALTER POLICY': {
      const policy = cursor.name();
      // Rebuild the text of the options, with no space around `=` or before a comma.
      const options = cursor
        .rest()
        .map(({ word, text }, termIndex, optionTerms) =>
          word === '=' || word === ',' || termIndex === 0 || optionTerms[termIndex - 1]?.word === '='
            ? text
            : ` ${text}`,
        );
      return [{ kind: 'definePolicy', policy, options: options.join(''), ifExists }];
    }
    case 'DROP POLICY':
      return [{ kind: 'definePolicy', policy: cursor.name(), options: undefined, ifExists: 'replace' }];
    default:
      return notUnderstood;
  }
}

/** Reads a CREATE TABLE from its name on. The columns come from a list in parentheses, from LIKE, or from a query. */
function readCreation(
  cursor: TermReader,
  database: string | undefined,
  { ifExists, isTemporary }: { readonly ifExists: IfExists; readonly isTemporary: boolean },
): readonly StatementEffect[] | undefined {
  const name = readName(cursor, database);
  const rest = cursor.rest();
  const [first] = rest;
  if (first === undefined) return undefined;
  const likeCursor = new TermReader(first.inner ?? rest);
  const likeTable = likeCursor.take('LIKE') ? readName(likeCursor, database) : undefined;
  // Find the term at which a query starts, if any. A WITH outside parentheses does not count, because it is a table
  // option, as in WITH SYSTEM VERSIONING.
  const queryIndex = rest.findIndex(
    (term) => queryStarts.has(term.inner?.[0]?.word ?? term.word) && term.word !== 'WITH',
  );
  // `body` is the list of columns and indexes in parentheses. The table options stand between it and the query.
  const body = queryIndex === 0 || likeTable !== undefined ? undefined : first.inner;
  if (body === undefined && likeTable === undefined && queryIndex < 0) return notUnderstood;
  const options = rest.slice(body === undefined ? 0 : 1, queryIndex < 0 ? undefined : queryIndex);
  if (body !== undefined && isDumplingView(body, options)) return [{ kind: 'createView', name }];
  const ownColumns: SchemaColumn[] = [];
  const clauses = readOptions(options);
  const collate = options.findIndex(({ word }) => word === 'COLLATE');
  const collation = collate < 0 ? undefined : options[collate + (options[collate + 1]?.word === '=' ? 2 : 1)];
  if (collation)
    clauses.push({ kind: 'collation', collation: collation.text.replace(/\W/g, '').toUpperCase() });
  for (const item of splitAtCommas(body ?? [])) {
    for (const clause of readItem(item)) {
      if (clause.kind === 'addColumn') ownColumns.push(clause);
      else clauses.push(clause);
    }
  }
  const columns = packColumns(ownColumns);
  return [
    {
      kind: 'createTable',
      name,
      ifExists,
      isTemporary,
      like: likeTable,
      hasQuery: queryIndex >= 0,
      columns,
      clauses,
    },
  ];
}

/** Returns whether a table is Dumpling's placeholder for a view, which has bare `int` columns, MyISAM and no charset. */
function isDumplingView(body: readonly SqlTerm[], options: readonly SqlTerm[]): boolean {
  return (
    options.length === 3 &&
    options.map(({ text }) => text).join('') === 'ENGINE=MyISAM' &&
    // A term with an empty `word` is a quoted column name.
    body.every(({ word, text }) => word === '' || text === 'int' || word === ',')
  );
}

function readName(cursor: TermReader, database: string | undefined): SqlTableName {
  const first = cursor.name();
  return cursor.take('.') ? { database: first, table: cursor.name() } : { database, table: first };
}

/** Skips MariaDB's `WAIT 5` and `NOWAIT`. */
function skipWait(cursor: TermReader): void {
  if (cursor.takeOne('WAIT', 'NOWAIT') === 'WAIT') cursor.next();
}
