/** What the statements of a schema do, apart from how they are written. Names of columns and indexes are in lower case. */

import type { Message } from '../../../base/messages/message';
import type { SqlTableName } from '../../cluster/tiflash-statements';
import type { Columns, Pattern } from './columns';

export interface Index {
  /** Empty until the server would give it one. The primary key is called `primary`. */
  readonly name: string;
  /** `foreign`: the server made it for a foreign key. `search`: a full-text, spatial or vector index. */
  readonly kind: 'primary' | 'unique' | 'plain' | 'foreign' | 'search';
  /** An expression has no column. */
  readonly parts: readonly { readonly column: string | undefined; readonly isPrefix: boolean }[];
  readonly clustered?: boolean;
}

export interface Partition {
  readonly name: string;
  readonly policy?: string | undefined;
}

/** `SET TIFLASH REPLICA count LOCATION LABELS …`. */
export interface TiflashReplicas {
  readonly count: number;
  readonly labels: readonly string[];
}

/** An item of CREATE TABLE, or a clause of ALTER TABLE. `isOptional` stands for IF EXISTS and IF NOT EXISTS. */
export type Clause =
  | {
      readonly kind: 'addColumn';
      readonly name: string;
      readonly pattern: Pattern;
      readonly isOptional: boolean;
    }
  | {
      readonly kind: 'changeColumn';
      readonly name: string;
      readonly to: string;
      /** RENAME COLUMN keeps the pattern. */
      readonly pattern: Pattern | 'same';
      readonly isOptional: boolean;
    }
  | { readonly kind: 'addIndex'; readonly index: Index; readonly isOptional: boolean }
  | {
      readonly kind: 'dropColumn' | 'dropIndex' | 'dropConstraint';
      readonly name: string;
      readonly isOptional: boolean;
    }
  | { readonly kind: 'renameIndex'; readonly name: string; readonly to: string }
  /** Without a list, the table has no partitions, or their number is not known. */
  | { readonly kind: 'setPartitions'; readonly partitions: readonly Partition[] | undefined }
  | {
      readonly kind: 'changePartitions';
      readonly dropped: readonly string[];
      readonly added: readonly Partition[];
      readonly isOptional: boolean;
    }
  /** Of HASH and KEY partitions: so many more, or fewer. */
  | { readonly kind: 'resizePartitions'; readonly by: number }
  | { readonly kind: 'shardBits'; readonly bits: number }
  /** An undefined policy is DEFAULT. */
  | { readonly kind: 'policy'; readonly policy: string | undefined; readonly partition?: string }
  | { readonly kind: 'tiflash'; readonly replicas: TiflashReplicas }
  | { readonly kind: 'unknown'; readonly text: string };

/** What CREATE does if the object exists. */
export type IfExists = 'refuse' | 'keep' | 'replace';

export type Change =
  | {
      readonly kind: 'createTable';
      readonly name: SqlTableName;
      readonly ifExists: IfExists;
      readonly isTemporary: boolean;
      readonly like: SqlTableName | undefined;
      /** A query adds columns that are not known. */
      readonly hasQuery: boolean;
      readonly columns: Columns;
      /** All but the columns. */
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
  /** Gives a policy to the future tables of a database, or to a range of the cluster. */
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
  /** Without options, it drops the policy. */
  | {
      readonly kind: 'definePolicy';
      readonly policy: string;
      readonly options: string | undefined;
      readonly ifExists: IfExists;
    }
  /** It may change tables, but cannot be applied. */
  | { readonly kind: 'unread'; readonly reason: Message };

export interface Statement {
  /** In its file, from 1. */
  readonly line: number;
  /** Its first characters, for messages. */
  readonly start: string;
  readonly changes: readonly Change[];
}

export interface Script {
  readonly statements: readonly Statement[];
  /** A program wrote it to describe tables, not to change them. */
  readonly isDump: boolean;
  /** The database in use at its end. */
  readonly database: string | undefined;
}
