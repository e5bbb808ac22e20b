/**
 * Holds the tables of an imported schema, and looks them up by name. One source may name a table's database while
 * another omits it.
 */

import type { SqlTableName } from '../../cluster/tiflash-statements';
import type { ImportedTable } from '../inventory';
import type { Definition } from './definition';
import type { TiflashReplicas } from './script';

/** What the imported files say about one table. */
export interface CatalogueEntry {
  name: SqlTableName;
  definition?: Definition | undefined;
  /**
   * Where the table was defined. `file` is the index of the file. `script` usually equals `file`, but all migration
   * files have the same `script`, because they run as one script.
   */
  origin?: { readonly file: number; readonly script: number } | undefined;
  /** The table's row in information_schema.TABLES. */
  sizes?: ImportedTable | undefined;
  /**
   * True if the sizes were read before the definition, and no ALTER has followed them. The sizes then win where they
   * disagree with the definition.
   */
  sizesFirst?: boolean;
  /** The TiFlash replicas. CREATE TABLE never shows them, so they are kept when the table is defined again. */
  tiflash?: TiflashReplicas | undefined;
}

export class Catalogue {
  /** The tables in the order in which they were added. */
  readonly entries = new Set<CatalogueEntry>();
  /** The entries by table name and then by database, both in lower case. A missing database has the key ''. */
  private readonly byName = new Map<string, Map<string, CatalogueEntry[]>>();

  /**
   * `isInSeveralDatabases` takes a lower-case table name, and returns whether it occurs in several imported databases.
   */
  constructor(private readonly isInSeveralDatabases: (table: string) => boolean) {}

  add(entry: CatalogueEntry): CatalogueEntry {
    const [table, database] = lookupKeysOf(entry.name);
    const databases = this.byName.get(table) ?? new Map<string, CatalogueEntry[]>();
    this.byName.set(table, databases.set(database, [...(databases.get(database) ?? []), entry]));
    this.entries.add(entry);
    return entry;
  }

  remove(entry: CatalogueEntry): void {
    this.unlist(entry);
    this.entries.delete(entry);
  }

  rename(entry: CatalogueEntry, name: SqlTableName): void {
    this.unlist(entry);
    entry.name = name;
    this.add(entry);
  }

  /**
   * Returns the table with exactly this name. If there is none, tries inexact matches: first ignoring case, then
   * allowing a missing database (`orders` matches `shop.orders`). These are filtered by `acceptsInexact`, and exactly
   * one must remain.
   */
  find(
    name: SqlTableName,
    acceptsInexact: (entry: CatalogueEntry) => boolean = () => true,
  ): CatalogueEntry | undefined {
    const [table, database] = lookupKeysOf(name);
    const databases = this.byName.get(table);
    if (databases === undefined) return undefined;
    const matchesIgnoringCase = databases.get(database) ?? [];
    const exact = matchesIgnoringCase.find(
      (entry) => entry.name.table === name.table && entry.name.database === name.database,
    );
    if (exact !== undefined) return exact;
    // A name without a database matches only if all tables of that name are in one database. A name with a database
    // matches the entries that lack one, unless several databases have such a table.
    const matchesIgnoringDatabase = () => {
      if (database === '') return databases.size === 1 ? [...databases.values()].flat() : [];
      return this.isInSeveralDatabases(table) ? [] : (databases.get('') ?? []);
    };
    const [only, second] = (
      matchesIgnoringCase.length > 0 ? matchesIgnoringCase : matchesIgnoringDatabase()
    ).filter(acceptsInexact);
    return second === undefined ? only : undefined;
  }

  /** Returns whether a name lacks its database while several databases have such a table. */
  isAmbiguous({ database, table }: SqlTableName): boolean {
    return database === undefined && (this.byName.get(table.toLowerCase())?.size ?? 0) > 1;
  }

  /** Removes an entry from `byName` only. */
  private unlist(entry: CatalogueEntry): void {
    const [table, database] = lookupKeysOf(entry.name);
    const databases = this.byName.get(table);
    const others = databases?.get(database)?.filter((other) => other !== entry) ?? [];
    if (others.length > 0) databases?.set(database, others);
    else databases?.delete(database);
  }
}

function lookupKeysOf({ database = '', table }: SqlTableName): [string, string] {
  return [table.toLowerCase(), database.toLowerCase()];
}

const systemSchemas = new Set(['information_schema', 'metrics_schema', 'mysql', 'performance_schema', 'sys']);

/** Returns whether a database is a system schema of MySQL or TiDB. These hold no data to plan for. */
export function isSystemSchema(database: string | undefined): boolean {
  return database !== undefined && systemSchemas.has(database.toLowerCase());
}
