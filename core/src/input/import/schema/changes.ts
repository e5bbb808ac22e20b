/** Reads what one statement does to tables, databases and placement policies. */

import { message } from '../../../base/messages/message';
import type { SqlTableName } from '../../cluster/tiflash-statements';
import { indexClause, policyIn, readAlterations, readItem, readOptions, tiflashIn } from './clauses';
import { type Column, packed } from './columns';
import { messages } from './messages';
import type { Change, Clause, IfExists } from './script';
import { Cursor, splitAtCommas, type Term } from './terms';

const queryStarts = new Set(['SELECT', 'AS', 'WITH']);
const notUnderstood: readonly Change[] = [{ kind: 'unread', reason: message(messages.notUnderstood) }];

/**
 * Returns the changes of a statement. `database` is the current database. Undefined if a CREATE TABLE ends before its
 * columns.
 */
export function changesOf(
  terms: readonly Term[],
  database: string | undefined,
): readonly Change[] | undefined {
  const cursor = new Cursor(terms);
  const verb = cursor.next()?.word;
  const modifiers = new Set<string>();
  while (!/^(?:TABLES?|INDEX|DATABASE|SCHEMA|VIEW|POLICY|RANGE)$/.test(cursor.word())) {
    const term = cursor.next();
    if (term === undefined) return notUnderstood;
    modifiers.add(term.word);
  }
  const object = cursor.next()?.word.replace('TABLES', 'TABLE').replace('SCHEMA', 'DATABASE');
  const isOptional = cursor.take('IF', 'EXISTS') || cursor.take('IF', 'NOT', 'EXISTS');
  const ifExists = modifiers.has('REPLACE') || verb === 'ALTER' ? 'replace' : isOptional ? 'keep' : 'refuse';
  const isTemporary = modifiers.has('TEMPORARY');
  const tableName = (from = cursor) => readName(from, database);
  const each = (read: (item: Cursor) => Change | undefined) => {
    const changes = splitAtCommas(cursor.rest()).map((item) => read(new Cursor(item)));
    return changes.every((change) => change !== undefined) ? changes : notUnderstood;
  };
  switch (`${verb} ${object}`) {
    case 'CREATE TABLE':
      return readCreation(cursor, database, { ifExists, isTemporary });
    case 'ALTER TABLE': {
      const name = tableName();
      skipWait(cursor);
      const { clauses, renamed } = readAlterations(cursor.rest());
      if (renamed?.rest().length === 0) return notUnderstood;
      const altered: Change[] =
        clauses.length === 0 ? [] : [{ kind: 'alterTable', name, clauses, isOptional }];
      return renamed === undefined
        ? altered
        : [...altered, { kind: 'renameTable', name, to: tableName(renamed), isOptional }];
    }
    case 'DROP TABLE':
      return each((item) => {
        const name = tableName(item);
        skipWait(item);
        item.takeOne('RESTRICT', 'CASCADE');
        return item.next() === undefined ? { kind: 'dropTable', name, isOptional, isTemporary } : undefined;
      });
    case 'RENAME TABLE':
      return each((item) => {
        const name = tableName(item);
        skipWait(item);
        return item.take('TO') ? { kind: 'renameTable', name, to: tableName(item), isOptional } : undefined;
      });
    case 'CREATE INDEX':
    case 'DROP INDEX': {
      const index = cursor.name().toLowerCase();
      if (cursor.takeOne('USING', 'TYPE')) cursor.next();
      if (!cursor.take('ON')) return notUnderstood;
      const name = tableName();
      const word = ['UNIQUE', 'FULLTEXT', 'SPATIAL', 'VECTOR', 'COLUMNAR'].find((one) => modifiers.has(one));
      const clauses: Clause[] = [];
      if (verb === 'DROP' || ifExists === 'replace')
        clauses.push({ kind: 'dropIndex', name: index, isOptional: isOptional || verb === 'CREATE' });
      if (verb === 'CREATE') clauses.push(indexClause(word ?? 'INDEX', index, cursor.rest(), isOptional));
      return [{ kind: 'alterTable', name, clauses, isOptional: false }];
    }
    case 'CREATE VIEW':
      return [{ kind: 'createView', name: tableName() }];
    case 'ALTER VIEW':
    case 'DROP VIEW':
      return [];
    case 'DROP DATABASE':
      return [{ kind: 'dropDatabase', database: cursor.name(), isOptional }];
    case 'CREATE DATABASE':
    case 'ALTER DATABASE': {
      const target = /^(?:PLACEMENT|DEFAULT|SET)$/.test(cursor.word()) ? (database ?? '') : cursor.name();
      const placed = policyIn(cursor.rest());
      const changes: Change[] = [];
      if (modifiers.has('REPLACE'))
        changes.push({ kind: 'dropDatabase', database: target, isOptional: true });
      if (verb === 'CREATE') changes.push({ kind: 'createDatabase', database: target });
      const replicas = tiflashIn(cursor.rest());
      if (replicas) changes.push({ kind: 'replicateDatabase', database: target || undefined, replicas });
      return placed === undefined ? changes : [...changes, { kind: 'placeDatabase', target, ...placed }];
    }
    case 'ALTER RANGE': {
      const target = cursor.name().toLowerCase();
      const placed = policyIn(cursor.rest());
      return placed === undefined ? notUnderstood : [{ kind: 'placeRange', target, ...placed }];
    }
    case 'CREATE POLICY':
    case 'ALTER POLICY': {
      const policy = cursor.name();
      const options = cursor
        .rest()
        .map(({ word, text }, at, all) =>
          word === '=' || word === ',' || at === 0 || all[at - 1]?.word === '=' ? text : ` ${text}`,
        );
      return [{ kind: 'definePolicy', policy, options: options.join(''), ifExists }];
    }
    case 'DROP POLICY':
      return [{ kind: 'definePolicy', policy: cursor.name(), options: undefined, ifExists: 'replace' }];
    default:
      return notUnderstood;
  }
}

function readCreation(
  cursor: Cursor,
  database: string | undefined,
  { ifExists, isTemporary }: { readonly ifExists: IfExists; readonly isTemporary: boolean },
): readonly Change[] | undefined {
  const name = readName(cursor, database);
  const rest = cursor.rest();
  const [first] = rest;
  if (first === undefined) return undefined;
  const inner = new Cursor(first.inner ?? rest);
  const like = inner.take('LIKE') ? readName(inner, database) : undefined;
  const queryAt = rest.findIndex(
    (term) => queryStarts.has(term.inner?.[0]?.word ?? term.word) && term.word !== 'WITH',
  );
  const body = queryAt === 0 || like !== undefined ? undefined : first.inner;
  if (body === undefined && like === undefined && queryAt < 0) return notUnderstood;
  const options = rest.slice(body === undefined ? 0 : 1, queryAt < 0 ? undefined : queryAt);
  if (body !== undefined && isDumplingView(body, options)) return [{ kind: 'createView', name }];
  const own: Column[] = [];
  const clauses = readOptions(options);
  for (const item of splitAtCommas(body ?? [])) {
    for (const clause of readItem(item)) {
      if (clause.kind === 'addColumn') own.push(clause);
      else clauses.push(clause);
    }
  }
  const columns = packed(own);
  return [
    { kind: 'createTable', name, ifExists, isTemporary, like, hasQuery: queryAt >= 0, columns, clauses },
  ];
}

/** Returns whether a table is Dumpling's placeholder for a view, which has bare `int` columns, MyISAM and no charset. */
function isDumplingView(body: readonly Term[], options: readonly Term[]): boolean {
  return (
    options.length === 3 &&
    options.map(({ text }) => text).join('') === 'ENGINE=MyISAM' &&
    body.every(({ word, text }) => word === '' || text === 'int' || word === ',')
  );
}

function readName(cursor: Cursor, database: string | undefined): SqlTableName {
  const first = cursor.name();
  return cursor.take('.') ? { database: first, table: cursor.name() } : { database, table: first };
}

/** Skips MariaDB's `WAIT 5` and `NOWAIT`. */
function skipWait(cursor: Cursor): void {
  if (cursor.takeOne('WAIT', 'NOWAIT') === 'WAIT') cursor.next();
}
