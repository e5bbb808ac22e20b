/** Compares the names of tables. Case is ignored, and the database only where one of the two names has none. */

import { cached } from '../../base/collections/maps';
import type { SqlTableName } from './tiflash-statements';

/** Splits `database.table`, or a table's name alone. */
export function parseTableName(name: string): SqlTableName {
  const dot = name.indexOf('.');
  return { database: dot < 0 ? undefined : name.slice(0, dot), table: name.slice(dot + 1) };
}

/** Finds items by the name of their table. */
export class TableIndex<Item> {
  /** The items by table and then by database, because thousands of databases may have a table of one name. */
  private readonly byTable = new Map<string, Map<string | undefined, Item>>();

  /** Adds an item, unless there is one with the same name. */
  add({ database, table }: SqlTableName, item: Item): void {
    const byDatabase = cached(this.byTable, table.toLowerCase(), () => new Map<string | undefined, Item>());
    cached(byDatabase, database?.toLowerCase(), () => item);
  }

  delete({ database, table }: SqlTableName): void {
    this.byTable.get(table.toLowerCase())?.delete(database?.toLowerCase());
  }

  /** Returns the item with this name. If there is none, returns those that match because one side has no database. */
  matches({ database, table }: SqlTableName): Item[] {
    const byDatabase = this.byTable.get(table.toLowerCase());
    const item = byDatabase?.get(database?.toLowerCase()) ?? byDatabase?.get(undefined);
    if (item !== undefined) return [item];
    return database === undefined ? [...(byDatabase?.values() ?? [])] : [];
  }
}

/** Returns a function that lists those of `names` that a name may mean. */
export function tableMatcher(names: Iterable<string>): (name: string) => string[] {
  const index = new TableIndex<string>();
  for (const name of names) index.add(parseTableName(name), name);
  return (name) => index.matches(parseTableName(name));
}

/** Returns a function that adds the database to a name, if `names` have such a table in exactly one database. */
export function tableQualifier(names: readonly string[]): (name: string) => string {
  const matchesOf = tableMatcher(names.filter((name) => name.includes('.')));
  return (name) => {
    const [only = name, second] = matchesOf(name);
    return second === undefined ? only : name;
  };
}
