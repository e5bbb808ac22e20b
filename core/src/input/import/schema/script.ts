/**
 * Defines the effects of SQL schema statements, independent of their syntax. Names of columns and indexes are in
 * lower case. A policy is a placement policy.
 */

import type { Message } from '../../../base/messages/message';
import type { SqlTableName } from '../../cluster/tiflash-statements';
import type { Columns, Pattern } from './columns';

export interface Index {
  /**
   * Empty if the statement gives no name. The server's default name is filled in when the statement is applied. The
   * primary key is named `primary`.
   */
  readonly name: string;
  /** `foreign` is an index that the server created for a foreign key. `search` is a full-text, spatial or vector index. */
  readonly kind: 'primary' | 'unique' | 'plain' | 'foreign' | 'search';
  /**
   * The parts of the index. `column` is undefined for an expression. `prefix` is the number of leading characters
   * that are indexed, or 0 for all.
   */
  readonly parts: readonly { readonly column: string | undefined; readonly prefix: number }[];
  readonly clustered?: boolean;
}

export interface Partition {
  readonly name: string;
  readonly policy?: string | undefined;
}

/** The setting of `SET TIFLASH REPLICA count LOCATION LABELS …`. */
export interface TiflashReplicas {
  readonly count: number;
  readonly labels: readonly string[];
}

/** An item of CREATE TABLE, or a clause of ALTER TABLE. `isOptional` is true for IF EXISTS and IF NOT EXISTS. */
export type Clause =
  | {
      readonly kind: 'addColumn';
      readonly name: string;
      /** How the column's values are generated, such as `auto_increment`. */
      readonly pattern: Pattern;
      readonly type: string;
      readonly isOptional: boolean;
    }
  | {
      readonly kind: 'changeColumn';
      readonly name: string;
      readonly to: string;
      /** `same` is for RENAME COLUMN, which keeps the pattern and the type. */
      readonly pattern: Pattern | 'same';
      readonly type?: string;
      readonly isOptional: boolean;
    }
  | { readonly kind: 'addIndex'; readonly index: Index; readonly isOptional: boolean }
  | {
      readonly kind: 'dropColumn' | 'dropIndex' | 'dropConstraint';
      readonly name: string;
      readonly isOptional: boolean;
    }
  | { readonly kind: 'renameIndex'; readonly name: string; readonly to: string }
  /** `partitions` is undefined if the table has no partitions or their number is unknown. */
  | { readonly kind: 'setPartitions'; readonly partitions: readonly Partition[] | undefined }
  | {
      readonly kind: 'changePartitions';
      readonly dropped: readonly string[];
      readonly added: readonly Partition[];
      readonly isOptional: boolean;
    }
  /** Changes the number of HASH or KEY partitions by `by`, which may be negative. */
  | { readonly kind: 'resizePartitions'; readonly by: number }
  | { readonly kind: 'collation'; readonly collation: string }
  | { readonly kind: 'shardBits'; readonly bits: number }
  /** An undefined policy means DEFAULT. */
  | { readonly kind: 'policy'; readonly policy: string | undefined; readonly partition?: string }
  | { readonly kind: 'tiflash'; readonly replicas: TiflashReplicas }
  | { readonly kind: 'unknown'; readonly text: string };

/** What CREATE does if the object exists. */
export type IfExists = 'refuse' | 'keep' | 'replace';

/** One effect of a statement. `isOptional` is true for IF EXISTS. */
export type StatementEffect =
  | {
      readonly kind: 'createTable';
      readonly name: SqlTableName;
      readonly ifExists: IfExists;
      readonly isTemporary: boolean;
      /** The table that `CREATE TABLE … LIKE` copies. */
      readonly like: SqlTableName | undefined;
      /** True for `CREATE TABLE … SELECT`, whose query adds unknown columns. */
      readonly hasQuery: boolean;
      readonly columns: Columns;
      /** All items of the statement except the columns. */
      readonly clauses: readonly Clause[];
    }
  | {
      readonly kind: 'alterTable';
      readonly name: SqlTableName;
      readonly clauses: readonly Clause[];
      readonly isOptional: boolean;
    }
  | {
      readonly kind: 'renameTable';
      readonly name: SqlTableName;
      readonly to: SqlTableName;
      readonly isOptional: boolean;
    }
  | {
      readonly kind: 'dropTable';
      readonly name: SqlTableName;
      readonly isOptional: boolean;
      readonly isTemporary: boolean;
    }
  | { readonly kind: 'createView'; readonly name: SqlTableName }
  | { readonly kind: 'createDatabase'; readonly database: string }
  | { readonly kind: 'dropDatabase'; readonly database: string; readonly isOptional: boolean }
  /**
   * Attaches a policy to the future tables of a database, or to a key range. `target` is the database's name, or
   * `global` or `meta` for a range.
   */
  | {
      readonly kind: 'placeDatabase' | 'placeRange';
      readonly target: string;
      readonly policy: string | undefined;
    }
  /** Sets the TiFlash replicas of the tables that a database has now. */
  | {
      readonly kind: 'replicateDatabase';
      readonly database: string | undefined;
      readonly replicas: TiflashReplicas;
    }
  /** Defines a policy, or drops it if `options` is undefined. */
  | {
      readonly kind: 'definePolicy';
      readonly policy: string;
      readonly options: string | undefined;
      readonly ifExists: IfExists;
    }
  /** A statement that may change tables but cannot be applied. */
  | { readonly kind: 'unread'; readonly reason: Message };

export interface SqlStatement {
  /** The line in the file, counted from 1. */
  readonly line: number;
  /** The first characters of the statement, for messages. */
  readonly start: string;
  readonly changes: readonly StatementEffect[];
}

/** The schema statements of one text. */
export interface SqlScript {
  readonly statements: readonly SqlStatement[];
  /** True if a dump tool wrote the script, so that it describes tables and does not change them. */
  readonly isDump: boolean;
  /** The current database at the end of the script. */
  readonly database: string | undefined;
}
