/** Defines the parsed SQL statements that decide which tables have TiFlash replicas. */

import type { Place } from '../../base/text/tree/node';
import type { PlacedWord } from './placement';

export interface SqlTableName {
  /** Undefined if neither the statement nor a USE names the database. */
  readonly database: string | undefined;
  readonly table: string;
}

/**
 * A `SET TIFLASH REPLICA count LOCATION LABELS …` clause of ALTER TABLE or ALTER DATABASE. For ALTER DATABASE, the
 * table in `name` is `*`.
 */
export interface SetReplicas {
  readonly kind: 'table' | 'database';
  readonly name: SqlTableName;
  readonly count: number;
  readonly countAt: Place;
  readonly labels: readonly PlacedWord[];
}

/**
 * A statement that affects TiFlash replicas. `like` is the table that `CREATE TABLE … LIKE` copies. A rename is
 * represented as such a copy, followed by a `drop` of the old table.
 */
export type TiflashStatement =
  | SetReplicas
  | {
      readonly kind: 'create';
      readonly name: SqlTableName;
      readonly like?: SqlTableName | undefined;
      /** True for `IF NOT EXISTS`. */
      readonly isOptional?: boolean;
    }
  | { readonly kind: 'drop'; readonly name: SqlTableName };

export function setsReplicas(statement: TiflashStatement): statement is SetReplicas {
  return statement.kind === 'table' || statement.kind === 'database';
}

/** Returns the SQL text that follows `SET TIFLASH REPLICA`. */
export function replicaSetting(count: number, labels: readonly string[]): string {
  if (count === 0 || labels.length === 0) return `${count}`;
  return `${count} LOCATION LABELS ${labels.map((key) => JSON.stringify(key)).join(', ')}`;
}

/** Returns `database.table`, or the table alone. */
export function sqlTableName({ database, table }: SqlTableName): string {
  return database === undefined ? table : `${database}.${table}`;
}
