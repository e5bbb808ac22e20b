/**
 * Follows the statements of a file in their order, to find the policy of each table. A table takes its database's
 * policy when it is created, and keeps it when the database gets another. Source: TiDB documentation,
 * placement-rules-in-sql.
 */

import type { Attachment, DatabasePolicy, PlacedWord } from '../../cluster/placement';
import { parseTableName, tableQualifier } from '../../cluster/table-names';
import { sqlTableName } from '../../cluster/tiflash-statements';
import type { SchemaChange } from './tiflash';

export interface TablePolicies {
  /** The tables that exist after the last statement, each with its policy as a whole table. */
  readonly tables: readonly Table[];
  readonly databases: readonly DatabasePolicy[];
}

interface Table {
  readonly name: string;
  readonly policy: PlacedWord | undefined;
}

const databaseKeyOf = (table: string) => parseTableName(table).database?.toLowerCase();

/** Returns the tables and the databases' policies after all `changes` and `attachments` of one file. */
export function tablePoliciesOf(
  changes: readonly SchemaChange[],
  attachments: readonly Attachment[],
): TablePolicies {
  if (attachments.length === 0) return { tables: [], databases: [] };
  const qualified = tableQualifier([
    ...attachments.flatMap(({ target }) => (target?.kind === 'TABLE' ? target.name : [])),
    ...changes.flatMap((change) => (change.kind === 'database' ? [] : sqlTableName(change.name))),
  ]);
  const tables = new Map<string, Table>();
  const databases = new Map<string | undefined, Table>();
  const createdDatabases = new Set<string | undefined>();
  const keyOf = (name: string) => qualified(name).toLowerCase();
  const set = (name: string, policy: PlacedWord | undefined) =>
    tables.set(keyOf(name), { name: qualified(name), policy });
  for (const step of [...changes, ...attachments].sort((a, b) => a.offset - b.offset)) {
    if (!('kind' in step)) {
      const { target, policy } = step;
      if (target?.kind === 'DATABASE')
        databases.set(target.name.toLowerCase(), { name: target.name, policy });
      else if (target?.kind === 'TABLE' && target.partition === undefined) set(target.name, policy);
    } else if (step.kind === 'database') createdDatabases.add(step.name.toLowerCase());
    else {
      const name = sqlTableName(step.name);
      if (step.kind === 'drop') tables.delete(keyOf(name));
      else if (!(step.isOptional && tables.has(keyOf(name)))) {
        // A copy and a renamed table have the policy of the original.
        const source = step.like
          ? tables.get(keyOf(sqlTableName(step.like)))
          : databases.get(databaseKeyOf(keyOf(name)));
        set(name, source?.policy);
      }
    }
  }
  const all = [...tables.values()];
  return {
    tables: all,
    databases: [...databases].flatMap(([key, { name, policy }]) => {
      if (policy === undefined) return [];
      const own = all.filter((table) => databaseKeyOf(table.name) === key);
      const hasPolicy = (table: Table) => table.policy?.text.toLowerCase() === policy.text.toLowerCase();
      return {
        name,
        policy,
        isNew: createdDatabases.has(key),
        tables: own.map((table) => ({ name: table.name, hasPolicy: hasPolicy(table) })),
      };
    }),
  };
}
