/**
 * Applies the SQL statements of one file to the known tables, as one connection to a server would. A `StatementEffect` is one
 * parsed statement. A `CatalogueEntry` is a table with its definition (from CREATE TABLE) and its sizes (from
 * information_schema.TABLES), either of which may be missing.
 */

import { type Message, message } from '../../../base/messages/message';
import type { SqlTableName } from '../../cluster/tiflash-statements';
import { sqlTableName } from '../../cluster/tiflash-statements';
import type { ImportedTable } from '../inventory';
import { Catalogue, type CatalogueEntry, isSystemSchema } from './catalogue';
import { applyClauses, bareDefinition, type Definition, summarizeKeys } from './definition';
import { messages } from './messages';
import type { StatementEffect, TiflashReplicas } from './script';

/** A table or a partition with its placement policy, which is undefined for DEFAULT. */
export interface ImportedAssignment {
  readonly name: SqlTableName;
  readonly partition?: string | undefined;
  readonly policy: string | undefined;
}

/** A table with its TiFlash replicas. Without `table`, it applies to all tables of the database. */
export interface TiflashAssignment {
  readonly database: string | undefined;
  readonly table?: string;
  readonly replicas: TiflashReplicas;
}

/** The state that persists from one file to the next. The keys of the maps are in lower case. */
export interface Server {
  readonly tables: Catalogue;
  readonly views: Set<string>;
  readonly policies: Map<string, { readonly name: string; readonly options: string }>;
  /** The placement policy of each database. */
  readonly databases: Map<string, string | undefined>;
  /** The placement policies of the key ranges `global` and `meta`. */
  readonly ranges: Map<string, string | undefined>;
  /** The placement policies of tables that no file defines. */
  readonly unmatchedPolicies: ImportedAssignment[];
  /** The TiFlash replicas of tables that no file has defined so far. */
  readonly unmatchedReplicas: TiflashAssignment[];
}

export interface CurrentFile {
  /**
   * The indexes of the file and of its SQL script. Each file is a script of its own, except that all migrations form
   * one script.
   */
  readonly origin: NonNullable<CatalogueEntry['origin']>;
  /**
   * An SQL dump, such as mysqldump's output, describes tables. A migration changes them. Any other file may do either.
   */
  readonly kind: 'dump' | 'migration' | 'other';
  /** The database for table names that have none. */
  readonly database: string | undefined;
}

type ChangeOf<Kind extends StatementEffect['kind']> = Extract<StatementEffect, { kind: Kind }>;

export class SqlSession {
  /** The temporary tables, which last only for this file. */
  private readonly temporary = new Catalogue(() => true);
  /**
   * Tables of earlier files that `DROP … IF EXISTS` removed. A dump drops each table before it defines the table
   * again, so a later CREATE TABLE restores the entry from here.
   */
  private readonly setAside = new Catalogue(() => false);
  /**
   * If this file redefines a table from an earlier file, the earlier definition is saved here. The first definition
   * wins, so `close` restores it.
   */
  private readonly earlierDefinitions = new Map<
    CatalogueEntry,
    Pick<CatalogueEntry, 'definition' | 'origin'>
  >();
  private readonly dropped: CatalogueEntry[] = [];
  /** The tables for which this file has given sizes. */
  private readonly sized = new Set<CatalogueEntry>();

  constructor(
    private readonly server: Server,
    private readonly file: CurrentFile,
  ) {}

  /** Applies a change. Returns the reasons why it, or a part of it, could not be applied. */
  apply(change: StatementEffect): readonly Message[] {
    const { tables, views, databases, ranges } = this.server;
    if ('name' in change && isSystemSchema(change.name.database)) return [];
    switch (change.kind) {
      case 'createTable':
        return this.create(change);
      case 'alterTable':
        return this.alter(change);
      case 'renameTable':
        return this.rename(change);
      case 'dropTable':
        return this.dropTable(change);
      case 'definePolicy':
        return this.definePolicy(change);
      case 'unread':
        return [change.reason];
      case 'createView': {
        // An old mysqldump first writes a placeholder table for each view. Remove that table if it comes from this
        // file. `() => false` rules out inexact matches of the name.
        const placeholder = tables.find(this.qualified(change.name), () => false);
        if (placeholder?.origin?.file === this.file.origin.file) tables.remove(placeholder);
        views.add(change.name.table.toLowerCase());
        break;
      }
      case 'dropDatabase':
        // `isOptional` is true for IF EXISTS.
        for (const entry of tables.entries)
          if (entry.name.database === change.database) this.drop(entry, change.isOptional);
        databases.delete(change.database.toLowerCase());
        break;
      case 'placeDatabase':
        databases.set(change.target.toLowerCase(), change.policy);
        break;
      case 'replicateDatabase':
        this.replicateDatabase(change);
        break;
      case 'placeRange':
        ranges.set(change.target, change.policy);
        break;
    }
    return [];
  }

  /** Adds a row of information_schema.TABLES. The values of an earlier row take precedence. */
  addSizes(name: SqlTableName, sizes: ImportedTable): void {
    const entry = this.ensureEntry(
      this.server.tables.find(name, (candidate) => !this.sized.has(candidate)),
      name,
    );
    this.sized.add(entry);
    // `countedBy` names the engine that counted the bytes, so it comes from the row that provides them.
    const countedBy =
      entry.sizes?.dataBytes === undefined && sizes.dataBytes !== undefined && sizes.countedBy;
    // `sizesFirst` makes the sizes win where they disagree with a definition that is read later.
    if (entry.sizes === undefined) entry.sizesFirst = entry.definition === undefined;
    entry.sizes = { ...sizes, ...entry.sizes, ...(countedBy && { countedBy }) };
  }

  /**
   * Ends the file and returns two lists of table names:
   * - `differing`: this file and an earlier one define the table differently.
   * - `droppedWithSizes`: this file dropped the table although its sizes were known.
   */
  close(): { readonly differing: string[]; readonly droppedWithSizes: string[] } {
    const differing: string[] = [];
    for (const [entry, first] of this.earlierDefinitions) {
      if (!haveSameKeys(entry.definition, first.definition)) differing.push(sqlTableName(entry.name));
      Object.assign(entry, first);
    }
    const droppedEntries = [...this.dropped, ...this.setAside.entries];
    return {
      differing,
      droppedWithSizes: droppedEntries.flatMap(({ name, sizes }) =>
        sizes === undefined ? [] : sqlTableName(name),
      ),
    };
  }

  private create(change: ChangeOf<'createTable'>): readonly Message[] {
    const { tables, databases } = this.server;
    const { origin, kind } = this.file;
    const name = this.qualified(change.name);
    // `change.like` is the table that CREATE TABLE … LIKE copies.
    const likeDefinition = change.like && this.findTable(change.like)?.definition;
    const definition = likeDefinition
      ? { ...likeDefinition }
      : bareDefinition(change.columns, change.hasQuery);
    definition.policy ??= databases.get(name.database?.toLowerCase() ?? '');
    const reasons =
      change.like && !likeDefinition
        ? [this.notFound(change.like)]
        : applyClauses(definition, change.clauses);
    const knownDefinition = change.like && !likeDefinition ? undefined : definition;
    if (change.isTemporary) {
      (this.temporary.find(name) ?? this.temporary.add({ name })).definition = knownDefinition;
      return reasons;
    }
    const existingEntry = tables.find(name, this.isFromOtherScript);
    const setAsideEntry = existingEntry === undefined ? this.setAside.find(name) : undefined;
    if (setAsideEntry !== undefined) {
      this.setAside.remove(setAsideEntry);
      tables.add(setAsideEntry);
    }
    const entry = this.ensureEntry(existingEntry ?? setAsideEntry, name);
    if (entry.definition !== undefined) {
      // The table is defined already. `ifExists` says what the statement does then: refuse, keep or replace.
      const ifExists = setAsideEntry === undefined ? change.ifExists : 'replace';
      const isFromEarlierScript = entry.origin?.script !== origin.script;
      // The file either changes the table on purpose, or merely describes it again, as a dump does.
      const isIntendedChange =
        kind === 'migration' || (kind === 'other' && setAsideEntry === undefined && ifExists !== 'refuse');
      if (isFromEarlierScript && !isIntendedChange)
        this.earlierDefinitions.set(entry, { definition: entry.definition, origin: entry.origin });
      else if (ifExists === 'keep') return [];
      else if (ifExists === 'refuse')
        return haveSameKeys(entry.definition, knownDefinition)
          ? []
          : [message(messages.tableExists, { name: sqlTableName(name) })];
    }
    if (change.like) entry.tiflash = this.findTable(change.like)?.tiflash;
    entry.definition = knownDefinition;
    entry.origin = origin;
    return reasons;
  }

  private alter({ name, clauses, isOptional }: ChangeOf<'alterTable'>): readonly Message[] {
    const entry = this.findTable(name);
    const replicas = clauses.find((clause) => clause.kind === 'tiflash')?.replicas;
    if (replicas !== undefined) {
      if (entry !== undefined) entry.tiflash = replicas;
      else if (this.server.tables.isAmbiguous(this.qualified(name))) return [this.notFound(name)];
      else this.server.unmatchedReplicas.push({ ...this.qualified(name), replicas });
      if (clauses.length === 1) return [];
    }
    const policyClause = clauses.find((clause) => clause.kind === 'policy');
    if (entry?.sizes !== undefined && policyClause !== undefined && policyClause.partition === undefined) {
      const { policy: _, ...sizes } = entry.sizes;
      entry.sizes = policyClause.policy === undefined ? sizes : { ...sizes, policy: policyClause.policy };
      if (entry.definition === undefined && clauses.length === 1) return [];
    }
    if (entry?.definition !== undefined) {
      entry.sizesFirst = false;
      return applyClauses(entry.definition, clauses);
    }
    // The table has no definition. If the statement only sets a policy, keep the policy anyway: a file with placement
    // policies refers to tables without defining them.
    if (policyClause === undefined || clauses.length > 1)
      return isOptional && entry === undefined ? [] : [this.notFound(name)];
    this.server.unmatchedPolicies.push({
      name: this.qualified(name),
      partition: policyClause.partition,
      policy: policyClause.policy,
    });
    return [];
  }

  /**
   * Sets the TiFlash replicas of a database's tables. Tables without a database count too, unless some table is in
   * another database.
   */
  private replicateDatabase({
    database = this.file.database,
    replicas,
  }: ChangeOf<'replicateDatabase'>): void {
    const { tables, unmatchedReplicas } = this.server;
    const isThisDatabase = (other: string | undefined) => other?.toLowerCase() === database?.toLowerCase();
    const entries = [...tables.entries];
    const isOnlyDatabase = entries.every(
      ({ name }) => name.database === undefined || isThisDatabase(name.database),
    );
    const affectedEntries = isOnlyDatabase
      ? entries
      : entries.filter(({ name }) => isThisDatabase(name.database));
    for (const entry of affectedEntries) entry.tiflash = replicas;
    for (const [index, setting] of unmatchedReplicas.entries())
      if (isThisDatabase(setting.database)) unmatchedReplicas[index] = { ...setting, replicas };
    if (affectedEntries.length === 0) unmatchedReplicas.push({ database, replicas });
  }

  private rename({ name, to, isOptional }: ChangeOf<'renameTable'>): readonly Message[] {
    const { tables, views } = this.server;
    const entry = this.findTable(name);
    if (entry === undefined) {
      if (!views.delete(name.table.toLowerCase())) return isOptional ? [] : [this.notFound(name)];
      views.add(to.table.toLowerCase());
      return [];
    }
    const database =
      this.qualified(to).database ?? (name.database === undefined ? entry.name.database : undefined);
    const target = { database, table: to.table };
    if (this.temporary.entries.has(entry)) {
      this.temporary.rename(entry, target);
      return [];
    }
    const entryAtTarget = tables.find(target, (other) => other !== entry && this.isFromOtherScript(other));
    if (entryAtTarget !== undefined && entryAtTarget !== entry) {
      // The new name is taken. If the other entry has only sizes, it is the same table, measured after the migration.
      // Its sizes then move to the renamed table.
      if (
        entryAtTarget.definition !== undefined ||
        (entry.sizes !== undefined && entry.definition === undefined)
      )
        return [message(messages.tableExists, { name: sqlTableName(target) })];
      entry.sizes = entryAtTarget.sizes ?? entry.sizes;
      tables.remove(entryAtTarget);
    }
    tables.rename(entry, { ...target, database: database ?? entryAtTarget?.name.database });
    return [];
  }

  private dropTable(change: ChangeOf<'dropTable'>): readonly Message[] {
    const name = this.qualified(change.name);
    const temporary = this.temporary.find(name);
    if (temporary !== undefined) this.temporary.remove(temporary);
    if (temporary !== undefined || change.isTemporary) return [];
    const entry = this.server.tables.find(name, change.isOptional ? this.isFromOtherScript : undefined);
    if (entry !== undefined) this.drop(entry, change.isOptional);
    const isAccepted =
      entry !== undefined ||
      (change.isOptional && (this.file.kind === 'dump' || !this.server.tables.isAmbiguous(name)));
    return isAccepted ? [] : [this.notFound(change.name)];
  }

  private drop(entry: CatalogueEntry, isOptional: boolean): void {
    this.server.tables.remove(entry);
    if (isOptional && this.isFromOtherScript(entry)) this.setAside.add(entry);
    else this.dropped.push(entry);
  }

  private definePolicy({ policy: name, options, ifExists }: ChangeOf<'definePolicy'>): readonly Message[] {
    const { policies } = this.server;
    const existingPolicy = policies.get(name.toLowerCase());
    if (options === undefined) policies.delete(name.toLowerCase());
    else if (existingPolicy === undefined || ifExists === 'replace')
      policies.set(name.toLowerCase(), { name, options });
    else if (ifExists === 'refuse' && existingPolicy.options !== options)
      return [message(messages.policyExists, { name })];
    return [];
  }

  /**
   * Returns whether a table comes from another script. Only such a table may match a name inexactly: within one
   * script, `orders` and `archive.orders` are different tables.
   */
  private readonly isFromOtherScript = (entry: CatalogueEntry) =>
    entry.origin?.script !== this.file.origin.script;

  /** Returns the table of a name. A temporary table hides a permanent table of the same name. */
  private findTable(name: SqlTableName): CatalogueEntry | undefined {
    return this.temporary.find(this.qualified(name)) ?? this.server.tables.find(this.qualified(name));
  }

  /** Returns the entry, with a missing database filled in from the name. Creates the entry if it is undefined. */
  private ensureEntry(entry: CatalogueEntry | undefined, name: SqlTableName): CatalogueEntry {
    if (entry === undefined) return this.server.tables.add({ name });
    if (entry.name.database === undefined && name.database !== undefined)
      this.server.tables.rename(entry, name);
    return entry;
  }

  private qualified(name: SqlTableName): SqlTableName {
    return name.database === undefined ? { ...name, database: this.file.database } : name;
  }

  private notFound(written: SqlTableName): Message {
    const name = this.qualified(written);
    return message(this.server.tables.isAmbiguous(name) ? messages.severalTables : messages.noTable, {
      name: sqlTableName(name),
    });
  }
}

function haveSameKeys(one: Definition | undefined, other: Definition | undefined): boolean {
  const [first, second] = [one, other].map(
    (definition) => definition && JSON.stringify(summarizeKeys(definition)),
  );
  return first === second;
}
