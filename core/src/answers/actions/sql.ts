/** Provides the actions that run SQL statements. */

import { message, tr } from '../../base/messages/message';
import type { PolicyTarget } from '../../input/cluster/placement';
import { replicaSetting } from '../../input/cluster/tiflash-statements';
import { type Action, toBeNoted, withEntry } from './action';
import { mysql, mysqlAsWritten } from './mysql';

const messages = {
  inUse: tr('TiDB does not drop the policy {name} while {target} has it.'),
};

/** Returns a name like `db.table` with each part in backticks. Without `parts`, the name is split at its dots. */
function sqlName(name: string, parts: readonly string[] = name.split('.')): string {
  return parts.map((part) => `\`${part.replaceAll('`', '``')}\``).join('.');
}

/**
 * Returns an action that runs `text` and sets the entry `name` of the state. `table` is the table that the statement
 * names, possibly without its database.
 */
function statement(
  text: string,
  name: string,
  value: string | undefined,
  undo: (old: string | undefined) => Action | undefined,
  table = '.',
): Action {
  return {
    commands: ({ tidbAddress }) => [mysqlAsWritten(tidbAddress, text, !table.includes('.'))],
    apply: (state) => ({ state: { ...state, sql: withEntry(state.sql, name, value) } }),
    undo: ({ sql }) => {
      const back = undo(sql.get(name));
      return back === undefined ? toBeNoted(name.replaceAll('`', ''), queryOf(name)) : [back];
    },
  };
}

/** Returns the query that shows a setting, a variable or the TiFlash replicas. All other entries are always known. */
function queryOf(entry: string): string {
  const [kind, subject, key = ''] = entry.split(' ');
  if (kind === 'GLOBAL') return `SELECT @@GLOBAL.${subject}`;
  return kind === 'CONFIG'
    ? `SHOW CONFIG WHERE name = '${key.replaceAll('`', '')}'`
    : 'SELECT * FROM information_schema.tiflash_replica';
}

export function policyEntry(name: string): string {
  return `POLICY ${name.toLowerCase()}`;
}

export function targetEntry({ kind, name, partition }: PolicyTarget): string {
  return `${kind} ${name.toLowerCase()} ${partition?.toLowerCase() ?? ''}`.trim();
}

export function writePolicy(verb: 'CREATE' | 'ALTER', name: string, options: string): Action {
  const text = `${verb} PLACEMENT POLICY ${sqlName(name, [name])} ${options}`;
  return statement(text, policyEntry(name), options, (old) =>
    old === undefined ? dropPolicy(name) : writePolicy('ALTER', name, old),
  );
}

export function dropPolicy(name: string): Action {
  const drop = statement(
    `DROP PLACEMENT POLICY ${sqlName(name, [name])}`,
    policyEntry(name),
    undefined,
    (old = '') => writePolicy('CREATE', name, old),
  );
  return {
    ...drop,
    apply: (state) => {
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
  const what = `${kind} ${sqlName(name, parts)}${partition === undefined ? '' : ` PARTITION ${sqlName(partition, [partition])}`}`;
  const text = `ALTER ${what} PLACEMENT POLICY = ${policy === undefined ? 'DEFAULT' : sqlName(policy, [policy])}`;
  return statement(
    text,
    targetEntry(target),
    policy,
    (old) => attachPolicy(target, old),
    kind === 'TABLE' ? name : undefined,
  );
}

/**
 * Returns an action that sets the number of TiFlash replicas. `database.*` means a whole database. If `table` is
 * undefined, the user runs the statement for each table that the preceding query lists.
 */
export function setTiflashReplicas(
  table: string | undefined,
  count: number,
  old?: number,
  labels: readonly string[] = [],
  oldLabels: readonly string[] = [],
): Action {
  const back = () =>
    old === undefined ? undefined : setTiflashReplicas(table, old, count, oldLabels, labels);
  const setting = replicaSetting(count, labels);
  const database = /^(.+)\.\*$/.exec(table ?? '')?.[1];
  const text = (name: string) =>
    `ALTER ${database === undefined ? 'TABLE' : 'DATABASE'} ${name} SET TIFLASH REPLICA ${setting}`;
  const action = statement(
    text(sqlName(database ?? table ?? '')),
    `TIFLASH REPLICA ${table ?? ''}`.trim(),
    setting,
    back,
    table,
  );
  return table === undefined
    ? { ...action, commands: ({ tidbAddress }) => [mysql(tidbAddress, text(`\${DATABASE}.\${TABLE}`))] }
    : action;
}

/** Returns an action that runs `SET name = value`. `name` has the form `CONFIG tikv key` or `GLOBAL variable`. */
export function setOnline(name: string, value: string, old: string | undefined): Action {
  const literal = /^(?:[\d.]+|true|false)$/.test(value) ? value : JSON.stringify(value);
  return statement(`SET ${name} = ${literal}; SHOW WARNINGS`, name, value, () =>
    old === undefined ? undefined : setOnline(name, old, value),
  );
}
