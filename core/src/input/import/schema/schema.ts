/** Applies the statements of all files in order, and returns the resulting tables and placement policies. */

import { type Message, message } from '../../../base/messages/message';
import type { SqlTableName } from '../../cluster/tiflash-statements';
import { sqlTableName } from '../../cluster/tiflash-statements';
import type { ImportedTable, Inventory } from '../inventory';
import { Catalogue, type Entry } from './catalogue';
import { shortened } from './ddl';
import { keysOf } from './definition';
import { messages } from './messages';
import { dumplingDatabase, inRunningOrder, isMigration, isUndoing } from './order';
import type { Statement } from './script';
import { type Placed, type Replicated, type Server, Session } from './session';

export interface SchemaFile {
  readonly path: string;
  readonly parts: readonly Inventory[];
}

export interface Schema {
  readonly tables: readonly ImportedTable[];
  readonly policies: readonly { readonly name: string; readonly options: string }[];
  /** The tables and partitions that have a policy. */
  readonly placed: readonly Placed[];
  /** The tables whose TiFlash replicas a statement sets, including to 0. */
  readonly replicated: readonly Replicated[];
  /** The policies of the ranges `global` and `meta`. */
  readonly ranges: readonly { readonly range: string; readonly policy: string }[];
  readonly warnings: readonly Message[];
}

const statementsNamedMost = 20;
const tablesNamedMost = 5;

/**
 * Returns the schema of all files. If two files define one table, the first wins. ALTER, RENAME and DROP apply to the
 * definitions and sizes of earlier files. A statement that cannot be applied gives a warning.
 */
export function schemaOf(given: readonly SchemaFile[]): Schema {
  const undoing = given.filter(({ path, parts }) => isUndoing(path) && parts.some(({ script }) => script));
  const files = inRunningOrder(given.filter((file) => !undoing.includes(file)));
  const server: Server = {
    tables: new Catalogue(sharedNames(files)),
    views: new Set(),
    policies: new Map(),
    databases: new Map(),
    ranges: new Map(),
    placed: [],
    replicated: [],
  };
  const warnings: Message[] = [];
  const failed: { where: string; statement: Statement; reason: Message }[] = [];
  // The databases in Dumpling's file names matter only if there are several.
  const isOfSeveral = new Set(files.flatMap(({ path }) => dumplingDatabase(path) ?? [])).size > 1;
  let used: string | undefined;
  for (const [file, { path, parts }] of files.entries()) {
    const scripts = parts.flatMap(({ script }) => script ?? []);
    const kind = isMigration(path) ? 'migration' : scripts.some(({ isDump }) => isDump) ? 'dump' : 'other';
    const session = new Session(server, {
      origin: { file, script: kind === 'migration' ? -1 : file },
      kind,
      database: kind === 'migration' ? used : isOfSeveral ? dumplingDatabase(path) : undefined,
    });
    for (const statement of scripts.flatMap(({ statements }) => statements).sort((a, b) => a.line - b.line)) {
      const [reason] = statement.changes.flatMap((change) => session.apply(change));
      if (reason !== undefined) failed.push({ where: `${path}:${statement.line}`, statement, reason });
    }
    for (const { tables = [] } of parts)
      for (const sizes of tables) session.addSizes(nameOfSizes(sizes), sizes);
    const { differing, unsized } = session.close();
    if (differing.length > 0) warnings.push(message(messages.definedTwice, { path, names: some(differing) }));
    if (unsized.length > 0) warnings.push(message(messages.sizesDropped, { path, names: some(unsized) }));
    if (kind === 'migration') used = scripts.at(-1)?.database ?? used;
  }
  if (undoing.length > 0)
    warnings.push(message(messages.undoing, { names: some(undoing.map(({ path }) => path)) }));
  const entries = [...server.tables.entries];
  const undefinedTables = replicateLater(server);
  return {
    tables: entries.map(tableOf),
    policies: [...server.policies.values()],
    placed: [...entries.flatMap(placedOf), ...server.placed],
    replicated: [
      ...undefinedTables,
      ...entries.flatMap(({ name, tiflash }) =>
        tiflash === undefined ? [] : { ...name, replicas: tiflash },
      ),
    ],
    ranges: [...server.ranges].flatMap(([range, policy]) => (policy === undefined ? [] : { range, policy })),
    warnings: [
      ...failed.slice(0, statementsNamedMost).map(({ where, statement, reason }) =>
        message(isCompound(statement) ? messages.partlyApplied : messages.notApplied, {
          where,
          start: shortened(statement.start),
          reason,
        }),
      ),
      ...failed
        .slice(statementsNamedMost, statementsNamedMost + 1)
        .map(({ where }) => message(messages.more, { where, count: failed.length - statementsNamedMost })),
      ...warnings,
    ],
  };
}

/** Applies TiFlash settings to tables that only a later file lists. Returns the settings that match no table. */
function replicateLater({ tables, replicated }: Server): Replicated[] {
  const open = new Set([...tables.entries].filter(({ tiflash }) => tiflash === undefined));
  return replicated.filter(({ database, table, replicas }) => {
    // A CREATE TABLE after ALTER DATABASE makes a new table, but a row of sizes shows one that exists.
    const isListed = ({ name, definition }: Entry) =>
      definition === undefined && name.database?.toLowerCase() === database?.toLowerCase();
    const found =
      table === undefined ? [...open].filter(isListed) : [tables.find({ database, table }) ?? []].flat();
    for (const entry of found) if (open.has(entry)) entry.tiflash = replicas;
    return found.length === 0;
  });
}

function isCompound({ changes }: Statement): boolean {
  return (
    changes.length > 1 || changes.some((change) => change.kind === 'alterTable' && change.clauses.length > 1)
  );
}

/** Returns a test for table names that occur in several databases. Such a name matches no table without its database. */
function sharedNames(files: readonly SchemaFile[]): (table: string) => boolean {
  const [first, shared] = [new Map<string, string>(), new Set<string>()];
  const note = ({ database, table }: SqlTableName) => {
    if (database === undefined) return;
    const key = table.toLowerCase();
    if (!first.has(key)) first.set(key, database);
    else if (first.get(key)?.toLowerCase() !== database.toLowerCase()) shared.add(key);
  };
  for (const { tables = [], script } of files.flatMap(({ parts }) => parts)) {
    for (const sizes of tables) note(nameOfSizes(sizes));
    for (const { changes } of script?.statements ?? [])
      for (const change of changes) if (change.kind === 'createTable') note(change.name);
  }
  return (table) => shared.has(table);
}

function nameOfSizes({ name }: ImportedTable): SqlTableName {
  const dot = name.indexOf('.');
  return { database: dot < 0 ? undefined : name.slice(0, dot), table: name.slice(dot + 1) };
}

function tableOf(entry: Entry): ImportedTable {
  const { definition, sizes, sizesFirst, tiflash } = entry;
  const keys = definition && keysOf(definition);
  const name = sqlTableName(entry.name);
  const [first, second] = sizesFirst ? [sizes, keys] : [keys, sizes];
  return Object.assign({ name }, second, first, { name }, tiflash?.count ? { tiflash: tiflash.count } : {});
}

function placedOf({ name, definition, sizes, sizesFirst }: Entry): Placed[] {
  const policy = (sizesFirst ? sizes?.policy : undefined) ?? definition?.policy ?? sizes?.policy;
  return [
    ...(policy === undefined ? [] : [{ name, policy }]),
    ...(definition?.partitions ?? []).flatMap((one) =>
      one.policy === undefined ? [] : { name, partition: one.name, policy: one.policy },
    ),
  ];
}

/** Returns the first few names, and how many more there are. */
function some(all: readonly string[]): Message | string {
  const names = all.slice(0, tablesNamedMost).join(', ');
  return all.length > tablesNamedMost
    ? message(messages.andMore, { names, count: all.length - tablesNamedMost })
    : names;
}
