/** The tables by their names. One source may name the database of a table, and another not. */

import type { SqlTableName } from '../../cluster/tiflash-statements';
import type { ImportedTable } from '../inventory';
import type { Definition } from './definition';
import type { TiflashReplicas } from './script';

export interface Entry {
  name: SqlTableName;
  definition?: Definition | undefined;
  /** The file that defined it, and the script of that file, by their numbers. All migrations are one script. */
  origin?: { readonly file: number; readonly script: number } | undefined;
  /** What information_schema.TABLES says. */
  sizes?: ImportedTable | undefined;
  /** The sizes came before the definition, and no ALTER has followed them. */
  sizesFirst?: boolean;
  /** No definition shows them, so they outlast a second account of the table. */
  tiflash?: TiflashReplicas | undefined;
}

export class Catalogue {
  /** In the order in which they came. */
  readonly entries = new Set<Entry>();
  /** By table, then by database, both in lower case. */
  private readonly byName = new Map<string, Map<string, Entry[]>>();

  /** `isShared`: whether the sources have a table of this name, in lower case, in several databases. */
  constructor(private readonly isShared: (table: string) => boolean) {}

  add(entry: Entry): Entry {
    const [table, database] = keysOf(entry.name);
    const databases = this.byName.get(table) ?? new Map<string, Entry[]>();
    this.byName.set(table, databases.set(database, [...(databases.get(database) ?? []), entry]));
    this.entries.add(entry);
    return entry;
  }

  remove(entry: Entry): void {
    this.unlist(entry);
    this.entries.delete(entry);
  }

  rename(entry: Entry, name: SqlTableName): void {
    this.unlist(entry);
    entry.name = name;
    this.add(entry);
  }

  /**
   * The table of exactly this name. Else the only one whose name differs in letter case, or in that one of the two lacks
   * its database, if `mayDiffer` allows it.
   */
  find(name: SqlTableName, mayDiffer: (entry: Entry) => boolean = () => true): Entry | undefined {
    const [table, database] = keysOf(name);
    const databases = this.byName.get(table);
    if (databases === undefined) return undefined;
    const alike = databases.get(database) ?? [];
    const exact = alike.find(
      (entry) => entry.name.table === name.table && entry.name.database === name.database,
    );
    if (exact !== undefined) return exact;
    const others = () => {
      if (database === '') return databases.size === 1 ? [...databases.values()].flat() : [];
      return this.isShared(table) ? [] : (databases.get('') ?? []);
    };
    const [only, second] = (alike.length > 0 ? alike : others()).filter(mayDiffer);
    return second === undefined ? only : undefined;
  }

  /** Whether several databases have a table of this name, and the name does not say which. */
  isAmbiguous({ database, table }: SqlTableName): boolean {
    return database === undefined && (this.byName.get(table.toLowerCase())?.size ?? 0) > 1;
  }

  private unlist(entry: Entry): void {
    const [table, database] = keysOf(entry.name);
    const databases = this.byName.get(table);
    const others = databases?.get(database)?.filter((other) => other !== entry) ?? [];
    if (others.length > 0) databases?.set(database, others);
    else databases?.delete(database);
  }
}

function keysOf({ database = '', table }: SqlTableName): [string, string] {
  return [table.toLowerCase(), database.toLowerCase()];
}

const systemSchemas = new Set(['information_schema', 'metrics_schema', 'mysql', 'performance_schema', 'sys']);

/** Whether a database is one of MySQL's or TiDB's own. These hold no data to plan for. */
export function isSystemSchema(database: string | undefined): boolean {
  return database !== undefined && systemSchemas.has(database.toLowerCase());
}
