/**
 * Applies the SQL statements of all files in order, and returns the resulting tables and placement policies. A `Server`
 * holds the state that the files share, and a `SqlSession` applies one file to it. "Sizes" means a table's row from
 * information_schema.TABLES.
 */

import { type Message, message } from '../../../base/messages/message';
import { abbreviatedList } from '../../../base/messages/name-lists';
import type { SqlTableName } from '../../cluster/tiflash-statements';
import { sqlTableName } from '../../cluster/tiflash-statements';
import type { ImportedTable, Inventory } from '../inventory';
import { Catalogue, type CatalogueEntry } from './catalogue';
import { shortenStatement } from './ddl';
import { summarizeKeys } from './definition';
import { messages } from './messages';
import { dumplingDatabase, inRunningOrder, isDownMigration, isMigration } from './order';
import type { SqlStatement } from './script';
import { type ImportedAssignment, type Server, SqlSession, type TiflashAssignment } from './session';

export interface SchemaFile {
  readonly path: string;
  /** What was read from the file: scripts of SQL statements, and table sizes. */
  readonly parts: readonly Inventory[];
}

export interface SqlSchema {
  readonly tables: readonly ImportedTable[];
  /** The definitions of the tables. Its entries are in the order of `tables`. */
  readonly catalogue: Catalogue;
  readonly policies: readonly { readonly name: string; readonly options: string }[];
  /** The tables and partitions that have a policy. */
  readonly placed: readonly ImportedAssignment[];
  /** The tables for which a statement sets the number of TiFlash replicas, even to 0. */
  readonly replicated: readonly TiflashAssignment[];
  /** The placement policies that `ALTER RANGE` sets for the key ranges `global` and `meta`. */
  readonly ranges: readonly { readonly range: string; readonly policy: string }[];
  readonly warnings: readonly Message[];
}

/** Only this many failed statements get a warning each. */
const maxListedStatements = 20;

/**
 * Returns the schema of all files. If two files define one table, the first wins. ALTER, RENAME and DROP apply to the
 * definitions and sizes of earlier files. A statement that cannot be applied gives a warning.
 */
export function schemaOf(allFiles: readonly SchemaFile[]): SqlSchema {
  // A down migration undoes another migration, so it is skipped.
  const downMigrations = allFiles.filter(
    ({ path, parts }) => isDownMigration(path) && parts.some(({ script }) => script),
  );
  const files = inRunningOrder(allFiles.filter((file) => !downMigrations.includes(file)));
  const server: Server = {
    tables: new Catalogue(sharedNameTest(files)),
    views: new Set(),
    policies: new Map(),
    databases: new Map(),
    ranges: new Map(),
    unmatchedPolicies: [],
    unmatchedReplicas: [],
  };
  const warnings: Message[] = [];
  const failures: { where: string; statement: SqlStatement; reason: Message }[] = [];
  // Dumpling, TiDB's export tool, puts the database name into each file name. It is used only if the files come from
  // several databases.
  const hasSeveralDatabases = new Set(files.flatMap(({ path }) => dumplingDatabase(path) ?? [])).size > 1;
  // The current database carries over from one migration to the next.
  let migrationDatabase: string | undefined;
  for (const [fileIndex, { path, parts }] of files.entries()) {
    const scripts = parts.flatMap(({ script }) => script ?? []);
    const kind = isMigration(path) ? 'migration' : scripts.some(({ isDump }) => isDump) ? 'dump' : 'other';
    // All migrations count as one script, which has the number -1.
    const session = new SqlSession(server, {
      origin: { file: fileIndex, script: kind === 'migration' ? -1 : fileIndex },
      kind,
      database:
        kind === 'migration' ? migrationDatabase : hasSeveralDatabases ? dumplingDatabase(path) : undefined,
    });
    for (const statement of scripts.flatMap(({ statements }) => statements).sort((a, b) => a.line - b.line)) {
      const [reason] = statement.changes.flatMap((change) => session.apply(change));
      if (reason !== undefined) failures.push({ where: `${path}:${statement.line}`, statement, reason });
    }
    for (const { tables = [] } of parts)
      for (const sizes of tables) session.addSizes(splitTableName(sizes.name), sizes);
    const { differing: redefinedTables, droppedWithSizes: droppedSizedTables } = session.close();
    if (redefinedTables.length > 0)
      warnings.push(message(messages.definedTwice, { path, names: abbreviatedList(redefinedTables) }));
    if (droppedSizedTables.length > 0)
      warnings.push(message(messages.sizesDropped, { path, names: abbreviatedList(droppedSizedTables) }));
    if (kind === 'migration') migrationDatabase = scripts.at(-1)?.database ?? migrationDatabase;
  }
  if (downMigrations.length > 0)
    warnings.push(
      message(messages.downMigrationsSkipped, {
        names: abbreviatedList(downMigrations.map(({ path }) => path)),
      }),
    );
  const entries = [...server.tables.entries];
  const unmatchedReplicas = applyPendingTiflash(server);
  return {
    tables: entries.map(tableOf),
    catalogue: server.tables,
    policies: [...server.policies.values()],
    placed: [...entries.flatMap(policiesOf), ...server.unmatchedPolicies],
    replicated: [
      ...unmatchedReplicas,
      ...entries.flatMap(({ name, tiflash }) =>
        tiflash === undefined ? [] : { ...name, replicas: tiflash },
      ),
    ],
    ranges: [...server.ranges].flatMap(([range, policy]) => (policy === undefined ? [] : { range, policy })),
    warnings: [
      ...failures.slice(0, maxListedStatements).map(({ where, statement, reason }) =>
        message(isCompound(statement) ? messages.partlyApplied : messages.notApplied, {
          where,
          start: shortenStatement(statement.start),
          reason,
        }),
      ),
      ...failures
        .slice(maxListedStatements, maxListedStatements + 1)
        .map(({ where }) =>
          message(messages.moreNotApplied, { where, count: failures.length - maxListedStatements }),
        ),
      ...warnings,
    ],
  };
}

/**
 * Retries the TiFlash settings that matched no table when they were read, because a later file may have added the
 * table. Returns the settings that still match no table.
 */
function applyPendingTiflash({ tables, unmatchedReplicas }: Server): TiflashAssignment[] {
  const tablesWithoutSetting = new Set([...tables.entries].filter(({ tiflash }) => tiflash === undefined));
  return unmatchedReplicas.filter(({ database, table, replicas }) => {
    // A setting for a whole database affects only the tables that existed when it ran. A table that is known only
    // from its sizes counts as existing then. A table that a later file creates does not.
    const existedInDatabase = ({ name, definition }: CatalogueEntry) =>
      definition === undefined && name.database?.toLowerCase() === database?.toLowerCase();
    const matches =
      table === undefined
        ? [...tablesWithoutSetting].filter(existedInDatabase)
        : [tables.find({ database, table }) ?? []].flat();
    for (const entry of matches) if (tablesWithoutSetting.has(entry)) entry.tiflash = replicas;
    return matches.length === 0;
  });
}

/** Returns true if a statement makes several changes, so that some may be applied although one fails. */
function isCompound({ changes }: SqlStatement): boolean {
  return (
    changes.length > 1 || changes.some((change) => change.kind === 'alterTable' && change.clauses.length > 1)
  );
}

/**
 * Returns a test for whether a table name occurs in several databases. Such a name must come with its database to
 * match a table.
 */
function sharedNameTest(files: readonly SchemaFile[]): (table: string) => boolean {
  const [firstDatabaseByTable, shared] = [new Map<string, string>(), new Set<string>()];
  const recordName = ({ database, table }: SqlTableName) => {
    if (database === undefined) return;
    const key = table.toLowerCase();
    if (!firstDatabaseByTable.has(key)) firstDatabaseByTable.set(key, database);
    else if (firstDatabaseByTable.get(key)?.toLowerCase() !== database.toLowerCase()) shared.add(key);
  };
  for (const { tables = [], script } of files.flatMap(({ parts }) => parts)) {
    for (const sizes of tables) recordName(splitTableName(sizes.name));
    for (const { changes } of script?.statements ?? [])
      for (const change of changes) if (change.kind === 'createTable') recordName(change.name);
  }
  return (table) => shared.has(table);
}

/** Splits a name such as `shop.orders`. */
export function splitTableName(name: string): SqlTableName {
  const dot = name.indexOf('.');
  return { database: dot < 0 ? undefined : name.slice(0, dot), table: name.slice(dot + 1) };
}

/**
 * Merges the keys from a table's definition with its sizes. If both give a field, the source that was read first
 * wins.
 */
function tableOf(entry: CatalogueEntry): ImportedTable {
  const { definition, sizes, sizesFirst, tiflash } = entry;
  const keys = definition && summarizeKeys(definition);
  const name = sqlTableName(entry.name);
  const [first, second] = sizesFirst ? [sizes, keys] : [keys, sizes];
  return Object.assign({ name }, second, first, { name }, tiflash?.count ? { tiflash: tiflash.count } : {});
}

/** Returns the placement policies of a table and of its partitions. */
function policiesOf({ name, definition, sizes, sizesFirst }: CatalogueEntry): ImportedAssignment[] {
  const policy = (sizesFirst ? sizes?.policy : undefined) ?? definition?.policy ?? sizes?.policy;
  return [
    ...(policy === undefined ? [] : [{ name, policy }]),
    ...(definition?.partitions ?? []).flatMap((partition) =>
      partition.policy === undefined ? [] : { name, partition: partition.name, policy: partition.policy },
    ),
  ];
}
