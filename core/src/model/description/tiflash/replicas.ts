/**
 * Works out each table's TiFlash replicas from the statements in SQL files. The statements take priority over the
 * plan. `SetReplicas` is a parsed `SET TIFLASH REPLICA` statement, for one table or for a whole database.
 */

import { tiflashGroup } from '../../../engines/placement/rules/default-rules';
import type { Cluster } from '../../../input/cluster/cluster';
import { fromFile } from '../../../input/cluster/source';
import { parseTableName, TableIndex } from '../../../input/cluster/table-names';
import {
  type SetReplicas,
  type SqlTableName,
  sqlTableName,
  type TiflashStatement,
} from '../../../input/cluster/tiflash-statements';
import type { Plan } from '../../../input/formats/plan/plan';

export interface TiflashSetting {
  /** The number of replicas in TiFlash. */
  readonly tiflash: number;
  /** The labels that keep the replicas apart. Absent if no statement sets the replicas. */
  readonly tiflashLabels?: readonly string[] | undefined;
}

export interface StatedReplicas {
  /** For each table of the plan, the statement that is in effect. */
  readonly planned: readonly (SetReplicas | undefined)[];
  /**
   * The tables that the plan does not list, each with its statement. `database.*` represents a database with no known
   * table.
   */
  readonly others: readonly { readonly name: string; readonly set: SetReplicas }[];
}

/** A table that the plan or a statement names. `set` is the statement that is in effect for the table. */
interface KnownTable {
  name: SqlTableName;
  set?: SetReplicas | undefined;
  /**
   * False after DROP TABLE. Undefined until a statement names the table, because a table in the plan may be created
   * only later in the SQL file.
   */
  exists?: boolean;
}

const keyOf = (name: string | undefined) => name?.toLowerCase();

/**
 * Applies the statements in order. The last one for a table wins, ALTER DATABASE affects only the tables that exist
 * at that point, and CREATE TABLE … LIKE copies the setting. Source: TiDB documentation, create-tiflash-replicas.
 */
export function statedReplicas({ tiflashStatements = [] }: Cluster, plan: Plan | undefined): StatedReplicas {
  if (tiflashStatements.length === 0) return { planned: [], others: [] };
  const tables = new KnownTables(tiflashStatements);
  const planned = (plan?.workload.tables ?? []).map(({ name }) =>
    tables.add(parseTableName(name?.value ?? '')),
  );
  for (const statement of tiflashStatements) tables.apply(statement);
  return {
    planned: planned.map(({ set: statement }) => statement),
    others: tables.all
      .slice(planned.length)
      .flatMap(({ name, set: statement }) =>
        statement === undefined ? [] : { name: sqlTableName(name), set: statement },
      ),
  };
}

export function tiflashSettingOf({ count, labels }: SetReplicas): TiflashSetting {
  return { tiflash: count, tiflashLabels: labels.map(({ text }) => text) };
}

/** Tracks the tables while the statements are applied one by one. */
class KnownTables {
  readonly all: KnownTable[] = [];
  private readonly byName = new TableIndex<KnownTable>();
  /** True if the statements name at most one database. ALTER DATABASE then also affects tables without a database name. */
  private readonly isOneDatabase: boolean;

  constructor(statements: readonly TiflashStatement[]) {
    this.isOneDatabase = new Set(statements.flatMap(({ name }) => keyOf(name.database) ?? [])).size <= 1;
  }

  add(name: SqlTableName): KnownTable {
    const table = { name };
    this.all.push(table);
    this.byName.add(name, table);
    return table;
  }

  apply(statement: TiflashStatement): void {
    if (statement.kind === 'database') {
      const affectedTables = this.all.filter(
        (table) => table.exists !== false && this.isIn(table, statement.name.database),
      );
      for (const table of affectedTables.length > 0 ? affectedTables : [this.add(statement.name)])
        table.set = statement;
      return;
    }
    const table = this.find(statement.name) ?? this.add(statement.name);
    // Once a table's database is known, statements about other databases no longer match it.
    if (table.name.database === undefined) {
      this.byName.delete(table.name);
      table.name = statement.name;
      this.byName.add(table.name, table);
    }
    // A statement of the kind `table` sets the replicas, and `drop` clears them. `create` clears them too, or copies
    // them from the table that `like` names. `isOptional` marks CREATE TABLE IF NOT EXISTS, which leaves an existing
    // table alone.
    if (statement.kind === 'table') table.set = statement;
    else if (statement.kind !== 'create') table.set = undefined;
    else if (!(statement.isOptional && table.exists))
      table.set = statement.like && this.find(statement.like)?.set;
    table.exists = statement.kind !== 'drop';
  }

  private isIn({ name }: KnownTable, database: string | undefined): boolean {
    if (name.database === undefined || database === undefined) return this.isOneDatabase;
    return keyOf(name.database) === keyOf(database);
  }

  private find(name: SqlTableName): KnownTable | undefined {
    return this.byName.matches(name)[0];
  }
}

/** Returns the replica count of each TiFlash rule in a dump, or undefined without a dump of the rules. */
export function dumpedTiflashReplicaCounts({ placement }: Cluster): readonly number[] | undefined {
  const dumps = placement?.ruleFiles.filter(({ isDump }) => isDump) ?? [];
  if (dumps.length === 0) return undefined;
  return dumps.flatMap(({ rules }) =>
    rules.flatMap(({ rule }) => (rule.groupId === tiflashGroup.id ? rule.count : [])),
  );
}

/**
 * Returns the plan with the replica counts of the statements, for sizing. A dump of the rules overrides the statements,
 * but has no table names to match them by. So with a dump, a statement applies only if some dumped rule has its count.
 */
export function withStatedReplicas(cluster: Cluster, plan: Plan | undefined): Plan | undefined {
  const { planned } = statedReplicas(cluster, plan);
  if (plan === undefined || planned.every((statement) => statement === undefined)) return plan;
  const dumped = dumpedTiflashReplicaCounts(cluster);
  const tables = plan.workload.tables.map((table, index) => {
    const statement = planned[index];
    if (statement === undefined || dumped?.includes(statement.count) === false) return table;
    return { ...table, tiflash: fromFile(statement.count, statement.countAt) };
  });
  return { ...plan, workload: { ...plan.workload, tables } };
}

/** Returns the statements that remain in effect. A statement for a database also covers the tables that no file names. */
export function statementsInForce(cluster: Cluster, plan: Plan | undefined): SetReplicas[] {
  const { planned, others } = statedReplicas(cluster, plan);
  const statementByDatabase = new Map(
    cluster.tiflashStatements?.flatMap((statement) =>
      statement.kind === 'database' ? [[keyOf(statement.name.database), statement] as const] : [],
    ),
  );
  const statements = new Set([
    ...planned,
    ...others.map(({ set: statement }) => statement),
    ...statementByDatabase.values(),
  ]);
  return [...statements].flatMap((statement) =>
    statement === undefined || statement.count === 0 ? [] : statement,
  );
}

/**
 * Returns the highest replica count of any table, even one that the plan does not list. It uses the dump of the rules
 * if there is one, and the statements otherwise.
 */
export function maxStatedReplicas(cluster: Cluster, plan: Plan | undefined): number {
  const counts =
    dumpedTiflashReplicaCounts(cluster) ?? statementsInForce(cluster, plan).map(({ count }) => count);
  return counts.reduce((highest, count) => Math.max(highest, count), 0);
}
