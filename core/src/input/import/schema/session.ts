/** Applies the statements of one file to the catalogue, as one connection to a server would. */

import { type Message, message } from '../../../base/messages/message';
import type { SqlTableName } from '../../cluster/tiflash-statements';
import { sqlTableName } from '../../cluster/tiflash-statements';
import type { ImportedTable } from '../inventory';
import { Catalogue, type Entry, isSystemSchema } from './catalogue';
import { alter, bareDefinition, type Definition, keysOf } from './definition';
import { messages } from './messages';
import type { Change, TiflashReplicas } from './script';

/** A table or a partition with its policy, which is undefined for DEFAULT. */
export interface Placed {
  readonly name: SqlTableName;
  readonly partition?: string | undefined;
  readonly policy: string | undefined;
}

/** A table with its TiFlash replicas. Without `table`, it applies to all tables of the database. */
export interface Replicated {
  readonly database: string | undefined;
  readonly table?: string;
  readonly replicas: TiflashReplicas;
}

/** The state that persists from one file to the next. The keys of the maps are in lower case. */
export interface Server {
  readonly tables: Catalogue;
  readonly views: Set<string>;
  readonly policies: Map<string, { readonly name: string; readonly options: string }>;
  /** The policies of databases and of ranges. */
  readonly databases: Map<string, string | undefined>;
  readonly ranges: Map<string, string | undefined>;
  /** The policies and TiFlash replicas of tables that no file defines. */
  readonly placed: Placed[];
  readonly replicated: Replicated[];
}

export interface CurrentFile {
  readonly origin: NonNullable<Entry['origin']>;
  /** A dump describes tables and a migration changes them. Any other file may do either. */
  readonly kind: 'dump' | 'migration' | 'other';
  /** The database for table names that have none. */
  readonly database: string | undefined;
}

type Of<Kind extends Change['kind']> = Extract<Change, { kind: Kind }>;

export class Session {
  private readonly temporary = new Catalogue(() => true);
  /** Tables of earlier files that `DROP … IF EXISTS` removed. A dump does that before it describes them again. */
  private readonly setAside = new Catalogue(() => false);
  /** The definitions from earlier files of tables that this file defines again. `close` restores them. */
  private readonly firstAccounts = new Map<Entry, Pick<Entry, 'definition' | 'origin'>>();
  private readonly dropped: Entry[] = [];
  private readonly sized = new Set<Entry>();

  constructor(
    private readonly server: Server,
    private readonly file: CurrentFile,
  ) {}

  /** Returns why the change, or a part of it, could not be applied. */
  apply(change: Change): readonly Message[] {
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
        // An old mysqldump first writes a placeholder table for each view.
        const standIn = tables.find(this.qualified(change.name), () => false);
        if (standIn?.origin?.file === this.file.origin.file) tables.remove(standIn);
        views.add(change.name.table.toLowerCase());
        break;
      }
      case 'dropDatabase':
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
    const entry = this.named(
      this.server.tables.find(name, (one) => !this.sized.has(one)),
      name,
    );
    this.sized.add(entry);
    const countedBy =
      entry.sizes?.dataBytes === undefined && sizes.dataBytes !== undefined && sizes.countedBy;
    if (entry.sizes === undefined) entry.sizesFirst = entry.definition === undefined;
    entry.sizes = { ...sizes, ...entry.sizes, ...(countedBy && { countedBy }) };
  }

  /** Ends the file. Returns the tables that it defines differently from an earlier file, and those whose sizes it dropped. */
  close(): { readonly differing: string[]; readonly unsized: string[] } {
    const differing: string[] = [];
    for (const [entry, first] of this.firstAccounts) {
      if (!isAlike(entry.definition, first.definition)) differing.push(sqlTableName(entry.name));
      Object.assign(entry, first);
    }
    const gone = [...this.dropped, ...this.setAside.entries];
    return {
      differing,
      unsized: gone.flatMap(({ name, sizes }) => (sizes === undefined ? [] : sqlTableName(name))),
    };
  }

  private create(change: Of<'createTable'>): readonly Message[] {
    const { tables, databases } = this.server;
    const { origin, kind } = this.file;
    const name = this.qualified(change.name);
    const model = change.like && this.existing(change.like)?.definition;
    const definition = model ? { ...model } : bareDefinition(change.columns, change.hasQuery);
    definition.policy ??= databases.get(name.database?.toLowerCase() ?? '');
    const reasons = change.like && !model ? [this.notFound(change.like)] : alter(definition, change.clauses);
    const known = change.like && !model ? undefined : definition;
    if (change.isTemporary) {
      (this.temporary.find(name) ?? this.temporary.add({ name })).definition = known;
      return reasons;
    }
    const present = tables.find(name, this.isOfOtherScript);
    const aside = present === undefined ? this.setAside.find(name) : undefined;
    if (aside !== undefined) {
      this.setAside.remove(aside);
      tables.add(aside);
    }
    const entry = this.named(present ?? aside, name);
    if (entry.definition !== undefined) {
      const ifExists = aside === undefined ? change.ifExists : 'replace';
      const isEarlier = entry.origin?.script !== origin.script;
      const isChange =
        kind === 'migration' || (kind === 'other' && aside === undefined && ifExists !== 'refuse');
      if (isEarlier && !isChange)
        this.firstAccounts.set(entry, { definition: entry.definition, origin: entry.origin });
      else if (ifExists === 'keep') return [];
      else if (ifExists === 'refuse')
        return isAlike(entry.definition, known)
          ? []
          : [message(messages.hasTable, { name: sqlTableName(name) })];
    }
    if (change.like) entry.tiflash = this.existing(change.like)?.tiflash;
    entry.definition = known;
    entry.origin = origin;
    return reasons;
  }

  private alter({ name, clauses, isOptional }: Of<'alterTable'>): readonly Message[] {
    const entry = this.existing(name);
    const replicas = clauses.find((clause) => clause.kind === 'tiflash')?.replicas;
    if (replicas !== undefined) {
      if (entry !== undefined) entry.tiflash = replicas;
      else if (this.server.tables.isAmbiguous(this.qualified(name))) return [this.notFound(name)];
      else this.server.replicated.push({ ...this.qualified(name), replicas });
      if (clauses.length === 1) return [];
    }
    const placed = clauses.find((clause) => clause.kind === 'policy');
    if (entry?.sizes !== undefined && placed !== undefined && placed.partition === undefined) {
      const { policy: _, ...sizes } = entry.sizes;
      entry.sizes = placed.policy === undefined ? sizes : { ...sizes, policy: placed.policy };
      if (entry.definition === undefined && clauses.length === 1) return [];
    }
    if (entry?.definition !== undefined) {
      entry.sizesFirst = false;
      return alter(entry.definition, clauses);
    }
    // A file of policies names tables that it does not define.
    if (placed === undefined || clauses.length > 1)
      return isOptional && entry === undefined ? [] : [this.notFound(name)];
    this.server.placed.push({
      name: this.qualified(name),
      partition: placed.partition,
      policy: placed.policy,
    });
    return [];
  }

  /**
   * Sets the TiFlash replicas of a database's tables. Tables without a database count too, unless there are other
   * databases.
   */
  private replicateDatabase({ database = this.file.database, replicas }: Of<'replicateDatabase'>): void {
    const { tables, replicated } = this.server;
    const isOwn = (other: string | undefined) => other?.toLowerCase() === database?.toLowerCase();
    const entries = [...tables.entries];
    const isOnlyOne = entries.every(({ name }) => name.database === undefined || isOwn(name.database));
    const reached = isOnlyOne ? entries : entries.filter(({ name }) => isOwn(name.database));
    for (const entry of reached) entry.tiflash = replicas;
    for (const [at, one] of replicated.entries())
      if (isOwn(one.database)) replicated[at] = { ...one, replicas };
    if (reached.length === 0) replicated.push({ database, replicas });
  }

  private rename({ name, to, isOptional }: Of<'renameTable'>): readonly Message[] {
    const { tables, views } = this.server;
    const entry = this.existing(name);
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
    const other = tables.find(target, (one) => one !== entry && this.isOfOtherScript(one));
    if (other !== undefined && other !== entry) {
      // Sizes that were measured after the migration already have the new name.
      if (other.definition !== undefined || (entry.sizes !== undefined && entry.definition === undefined))
        return [message(messages.hasTable, { name: sqlTableName(target) })];
      entry.sizes = other.sizes ?? entry.sizes;
      tables.remove(other);
    }
    tables.rename(entry, { ...target, database: database ?? other?.name.database });
    return [];
  }

  private dropTable(change: Of<'dropTable'>): readonly Message[] {
    const name = this.qualified(change.name);
    const temporary = this.temporary.find(name);
    if (temporary !== undefined) this.temporary.remove(temporary);
    if (temporary !== undefined || change.isTemporary) return [];
    const entry = this.server.tables.find(name, change.isOptional ? this.isOfOtherScript : undefined);
    if (entry !== undefined) this.drop(entry, change.isOptional);
    const isKnown =
      entry !== undefined ||
      (change.isOptional && (this.file.kind === 'dump' || !this.server.tables.isAmbiguous(name)));
    return isKnown ? [] : [this.notFound(change.name)];
  }

  private drop(entry: Entry, isOptional: boolean): void {
    this.server.tables.remove(entry);
    if (isOptional && this.isOfOtherScript(entry)) this.setAside.add(entry);
    else this.dropped.push(entry);
  }

  private definePolicy({ policy: name, options, ifExists }: Of<'definePolicy'>): readonly Message[] {
    const { policies } = this.server;
    const known = policies.get(name.toLowerCase());
    if (options === undefined) policies.delete(name.toLowerCase());
    else if (known === undefined || ifExists === 'replace')
      policies.set(name.toLowerCase(), { name, options });
    else if (ifExists === 'refuse' && known.options !== options)
      return [message(messages.hasPolicy, { name })];
    return [];
  }

  /**
   * Returns whether another script defined a table. Within one script, `orders` and `archive.orders` are different
   * tables.
   */
  private readonly isOfOtherScript = (entry: Entry) => entry.origin?.script !== this.file.origin.script;

  /** Returns the table of a name. A temporary table hides a permanent table of the same name. */
  private existing(name: SqlTableName): Entry | undefined {
    return this.temporary.find(this.qualified(name)) ?? this.server.tables.find(this.qualified(name));
  }

  /** Returns the entry, with a missing database filled in from the name. Creates the entry if it is undefined. */
  private named(entry: Entry | undefined, name: SqlTableName): Entry {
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

function isAlike(one: Definition | undefined, other: Definition | undefined): boolean {
  const [first, second] = [one, other].map((definition) => definition && JSON.stringify(keysOf(definition)));
  return first === second;
}
