/**
 * Writes the placement policies and TiFlash replicas of an imported schema into a SQL file. The other commands read
 * that file together with the topology.
 */

import { filled, formatIn, type Language, tr } from '../../base/messages/message';
import { replicaSetting } from '../../input/cluster/tiflash-statements';
import type { ImportedDump } from '../../input/import/inventory';
import type { SqlSchema } from '../../input/import/schema/schema';
import type { TiflashAssignment } from '../../input/import/schema/session';

export const policiesPath = 'policies.sql';

const messages = {
  heading: tr('Imported by Regionwise: the placement policies and the TiFlash replicas of the tables.'),
  undefined: tr('No file defines {name}. Add its statement here, from the output of: {command}'),
  what: tr('The definition of the placement policy {names}'),
  how: tr('Import the output of `{command}` too.'),
};

const quoted = (name: string) => `\`${name.replaceAll('`', '``')}\``;

/** Returns the statement that prints the definition of a policy. */
function showPolicy(name: string): string {
  return `SHOW CREATE PLACEMENT POLICY ${/^\w+$/.test(name) ? name : quoted(name)};`;
}

/**
 * Returns the names of the policies that are used but that no file defines. `placed` lists the tables and partitions
 * with their policies, and `ranges` the key ranges with theirs.
 */
function undefinedPolicies({ policies, placed, ranges }: SqlSchema): string[] {
  const usedByLowerCaseName = new Map(
    [...placed, ...ranges].flatMap(({ policy }) =>
      policy === undefined ? [] : [[policy.toLowerCase(), policy] as const],
    ),
  );
  for (const { name } of policies) usedByLowerCaseName.delete(name.toLowerCase());
  return [...usedByLowerCaseName.values()];
}

/**
 * Returns the advice to import the definitions of the undefined policies, as a list of one item. The list is empty if
 * all are defined, or if a dump of PD's rules already shows their effect.
 */
export function missingPolicies(schema: SqlSchema, dumps: readonly ImportedDump[]) {
  const names = undefinedPolicies(schema);
  if (names.length === 0 || dumps.some(({ kind }) => kind === 'rules')) return [];
  const args = { names: names.join(', '), command: names.map(showPolicy).join(' ') };
  return [{ what: filled(messages.what, args), how: filled(messages.how, args), command: args.command }];
}

function replicaStatement({ database, table, replicas: { count, labels } }: TiflashAssignment): string {
  const name = [database, table]
    .flatMap((namePart) => (namePart === undefined ? [] : quoted(namePart)))
    .join('.');
  return `ALTER ${table === undefined ? 'DATABASE' : 'TABLE'} ${name} SET TIFLASH REPLICA ${replicaSetting(count, labels)};`;
}

/** Returns the SQL file, or no file if the schema has neither placement nor TiFlash replicas. */
export function policiesFiles(schema: SqlSchema, language: Language): { path: string; text: string }[] {
  const format = formatIn(language);
  const lines = [
    ...undefinedPolicies(schema).map(
      (name) => `-- ${format(messages.undefined, { name, command: showPolicy(name) })}`,
    ),
    ...schema.policies.map(({ name, options }) => `CREATE PLACEMENT POLICY ${quoted(name)} ${options};`),
    ...schema.ranges.map(({ range, policy }) => `ALTER RANGE ${range} PLACEMENT POLICY=${quoted(policy)};`),
    ...schema.placed.map(({ name: { database, table }, partition, policy }) => {
      const target = `${database === undefined ? '' : `${quoted(database)}.`}${quoted(table)}`;
      const partitionClause = partition === undefined ? '' : ` PARTITION ${quoted(partition)}`;
      return `ALTER TABLE ${target}${partitionClause} PLACEMENT POLICY=${policy === undefined ? 'DEFAULT' : quoted(policy)};`;
    }),
    ...schema.replicated.map(replicaStatement),
  ];
  return lines.length === 0
    ? []
    : [{ path: policiesPath, text: [`-- ${format(messages.heading)}`, ...lines, ''].join('\n') }];
}
