/**
 * Provides the actions that run SQL statements. The model keeps what they set in the map `ClusterState.sql`. An entry
 * is a key of that map, such as `POLICY p1` or `GLOBAL tidb_gc_life_time`.
 */

import { message, tr } from '../../base/messages/message';
import type { PolicyTarget } from '../../input/cluster/placement';
import { replicaSetting } from '../../input/cluster/tiflash-statements';
import { type Action, lossOfUnknownValue, withEntry } from './action';
import { mysqlAsWritten, mysqlCommand } from './mysql';

const messages = {
  inUse: tr('TiDB does not drop the policy {name} while {target} has it.'),
};

/** Returns a name like `db.table` with each part in backticks. Without `parts`, the name is split at its dots. */
function sqlName(name: string, parts: readonly string[] = name.split('.')): string {
  return parts.map((part) => `\`${part.replaceAll('`', '``')}\``).join('.');
}

/**
 * Returns an action that runs the statement `text` and sets `entry` to `value`. `undo` takes the entry's old value and
 * returns the action that restores it, if there is one. `table` is the table in the statement, if any.
 */
function sqlAction(
  text: string,
  entry: string,
  value: string | undefined,
  undo: (old: string | undefined) => Action | undefined,
  table?: string,
): Action {
  return {
    commands: ({ tidbAddress }) => [
      // If the table name lacks a database, the `mysql` command must select one.
      mysqlAsWritten(tidbAddress, text, table !== undefined && !table.includes('.')),
    ],
    apply: (state) => ({ state: { ...state, sql: withEntry(state.sql, entry, value) } }),
    undo: ({ sql }) => {
      const undoAction = undo(sql.get(entry));
      return undoAction === undefined
        ? lossOfUnknownValue(entry.replaceAll('`', ''), queryOf(entry))
        : [undoAction];
    },
  };
}

/**
 * Returns the query that shows the value of an entry: a global variable, a setting or the TiFlash replicas. Policies
 * need no query, because their old values are always known.
 */
function queryOf(entry: string): string {
  const [kind, variable, key = ''] = entry.split(' ');
  if (kind === 'GLOBAL') return `SELECT @@GLOBAL.${variable}`;
  return kind === 'CONFIG'
    ? `SHOW CONFIG WHERE name = '${key.replaceAll('`', '')}'`
    : 'SELECT * FROM information_schema.tiflash_replica';
}

export function policyEntry(name: string): string {
  return `POLICY ${name.toLowerCase()}`;
}

/** Returns the entry for the policy of a database, table or partition. */
export function targetEntry({ kind, name, partition }: PolicyTarget): string {
  return `${kind} ${name.toLowerCase()} ${partition?.toLowerCase() ?? ''}`.trim();
}

/** Returns an action that creates or alters a placement policy. */
export function writePolicy(verb: 'CREATE' | 'ALTER', name: string, options: string): Action {
  const text = `${verb} PLACEMENT POLICY ${sqlName(name, [name])} ${options}`;
  return sqlAction(text, policyEntry(name), options, (old) =>
    old === undefined ? dropPolicy(name) : writePolicy('ALTER', name, old),
  );
}

/** Returns an action that drops a placement policy. The action is refused while a database or table has the policy. */
export function dropPolicy(name: string): Action {
  const drop = sqlAction(
    `DROP PLACEMENT POLICY ${sqlName(name, [name])}`,
    policyEntry(name),
    undefined,
    (old = '') => writePolicy('CREATE', name, old),
  );
  return {
    ...drop,
    apply: (state) => {
      // The entry of a database or table has the name of its policy as the value.
      const [target] = [...state.sql].find(([, value]) => value === name.toLowerCase()) ?? [];
      return target === undefined
        ? drop.apply(state)
        : { refusal: message(messages.inUse, { name, target }) };
    },
  };
}

/** Returns an action that attaches `policy` to `target`. If `policy` is undefined, the target returns to the default. */
export function attachPolicy(target: PolicyTarget, policy: string | undefined): Action {
  const { kind, name, parts, partition } = target;
  const targetSql = `${kind} ${sqlName(name, parts)}${partition === undefined ? '' : ` PARTITION ${sqlName(partition, [partition])}`}`;
  const text = `ALTER ${targetSql} PLACEMENT POLICY = ${policy === undefined ? 'DEFAULT' : sqlName(policy, [policy])}`;
  return sqlAction(
    text,
    targetEntry(target),
    policy,
    (old) => attachPolicy(target, old),
    kind === 'TABLE' ? name : undefined,
  );
}

/**
 * Returns an action that sets the number of TiFlash replicas of `table`, or of a whole database for `database.*`. If
 * `table` is undefined, the statement has shell variables for the table, and the user runs it once for each table.
 */
export function setTiflashReplicas(
  table: string | undefined,
  count: number,
  oldCount?: number,
  labels: readonly string[] = [],
  oldLabels: readonly string[] = [],
): Action {
  const undo = () =>
    oldCount === undefined ? undefined : setTiflashReplicas(table, oldCount, count, oldLabels, labels);
  const setting = replicaSetting(count, labels);
  const database = /^(.+)\.\*$/.exec(table ?? '')?.[1];
  const statementFor = (name: string) =>
    `ALTER ${database === undefined ? 'TABLE' : 'DATABASE'} ${name} SET TIFLASH REPLICA ${setting}`;
  const action = sqlAction(
    statementFor(sqlName(database ?? table ?? '')),
    `TIFLASH REPLICA ${table ?? ''}`.trim(),
    setting,
    undo,
    table,
  );
  return table === undefined
    ? {
        ...action,
        commands: ({ tidbAddress }) => [mysqlCommand(tidbAddress, statementFor(`\${DATABASE}.\${TABLE}`))],
      }
    : action;
}

/** Returns an action that runs `SET name = value`. `name` has the form `CONFIG tikv key` or `GLOBAL variable`. */
export function setOnline(name: string, value: string, old: string | undefined): Action {
  const literal = /^(?:[\d.]+|true|false)$/.test(value) ? value : JSON.stringify(value);
  return sqlAction(`SET ${name} = ${literal}; SHOW WARNINGS`, name, value, () =>
    old === undefined ? undefined : setOnline(name, old, value),
  );
}
