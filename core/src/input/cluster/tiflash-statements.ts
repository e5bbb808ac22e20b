/** The statements of SQL files that decide which tables have TiFlash replicas. */

import type { Place } from '../../base/text/tree/node';
import type { PlacedWord } from './placement';

export interface SqlTableName {
  /** Undefined where neither the statement nor a USE names it. */
  readonly database: string | undefined;
  readonly table: string;
}

/** `SET TIFLASH REPLICA count LOCATION LABELS …`. The table `*` stands for all that ALTER DATABASE reaches. */
export interface SetReplicas {
  readonly kind: 'table' | 'database';
  readonly name: SqlTableName;
  readonly count: number;
  readonly countAt: Place;
  readonly labels: readonly PlacedWord[];
}

/** A renamed table is created like its old self, which is then dropped. */
export type TiflashStatement =
  | SetReplicas
  | {
      readonly kind: 'create';
      readonly name: SqlTableName;
      readonly like?: SqlTableName | undefined;
      /** `IF NOT EXISTS`. */
      readonly isOptional?: boolean;
    }
  | { readonly kind: 'drop'; readonly name: SqlTableName };

export function setsReplicas(statement: TiflashStatement): statement is SetReplicas {
  return statement.kind === 'table' || statement.kind === 'database';
}

/** Returns what follows `SET TIFLASH REPLICA`. */
export function replicaSetting(count: number, labels: readonly string[]): string {
  if (count === 0 || labels.length === 0) return `${count}`;
  return `${count} LOCATION LABELS ${labels.map((key) => JSON.stringify(key)).join(', ')}`;
}

/** Returns `database.table`, or the table alone. */
export function sqlTableName({ database, table }: SqlTableName): string {
  return database === undefined ? table : `${database}.${table}`;
}
