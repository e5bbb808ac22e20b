/** Looks up tables by name. One source may name a table's database while another omits it. */

import type { SqlTableName } from '../../cluster/tiflash-statements';
import type { ImportedTable } from '../inventory';
import type { Definition } from './definition';
import type { TiflashReplicas } from './script';

export interface Entry {
  name: SqlTableName;
  definition?: Definition | undefined;
  /** The numbers of the file and the script that defined the table. All migrations count as one script. */
  origin?: { readonly file: number; readonly script: number } | undefined;
  /** The table's row in information_schema.TABLES. */
  sizes?: ImportedTable | undefined;
  /** True if the sizes came before the definition, and no ALTER has followed them. */
  sizesFirst?: boolean;
  /** The TiFlash replicas. A definition never shows them, so they are kept when the table is defined again. */
  tiflash?: TiflashReplicas | undefined;
}

export class Catalogue {
  /** The tables in the order in which they were added. */
  readonly entries = new Set<Entry>();
  /** The entries by table name and then by database, both in lower case. */
  private readonly byName = new Map<string, Map<string, Entry[]>>();

  /** `isShared` returns whether the sources have a table of this lower-case name in several databases. */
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
   * Returns the table with exactly this name. The fallback is the only table whose name differs just in letter case
   * or in a missing database, among those that `mayDiffer` accepts.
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

  /** Returns whether a name lacks its database while several databases have such a table. */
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

/** Returns whether a database is a system schema of MySQL or TiDB. These hold no data to plan for. */
export function isSystemSchema(database: string | undefined): boolean {
  return database !== undefined && systemSchemas.has(database.toLowerCase());
}
