/** Decides which tables have the placement policy of their database, among those of the SQL files and of the plan. */

import { lastAttachments } from '../../../input/cluster/attachments';
import type { Cluster } from '../../../input/cluster/cluster';
import type { DatabasePolicy } from '../../../input/cluster/placement';
import { parseTableName, tableMatcher } from '../../../input/cluster/table-names';
import type { Plan } from '../../../input/formats/plan/plan';

/**
 * Returns each database that has a policy, with all its known tables. A table that only the plan lists is taken to be
 * newer than the policy if the file creates the database, and older otherwise.
 */
export function databasePoliciesOf({ placement }: Cluster, plan: Plan | undefined): DatabasePolicy[] {
  const planned = (plan?.workload.tables ?? []).flatMap(({ name }) => name?.value ?? []);
  return (placement?.databases ?? []).map((database) => {
    const inFile = tableMatcher(database.tables.map(({ name }) => name));
    const onlyPlanned = planned.filter(
      (name) =>
        parseTableName(name).database?.toLowerCase() === database.name.toLowerCase() &&
        inFile(name).length === 0,
    );
    const others = onlyPlanned.map((name) => ({ name, hasPolicy: database.isNew }));
    return { ...database, tables: [...database.tables, ...others] };
  });
}

/** Returns a function that tells whether a statement sets the policy of a whole table, even to DEFAULT. */
export function ownPolicyTest({ placement }: Cluster): (table: string) => boolean {
  const matches = tableMatcher(
    (placement?.attachments ?? []).flatMap(({ target }) =>
      target?.kind === 'TABLE' && target.partition === undefined ? target.name : [],
    ),
  );
  return (table) => matches(table).length > 0;
}

/** Returns true if only databases have this policy, and their tables are known. No other data can have it then. */
export function isOnlyOnKnownDatabases(
  { placement }: Cluster,
  databases: readonly DatabasePolicy[],
  policyName: string,
): boolean {
  const isOfPolicy = (text = '') => text.toLowerCase() === policyName.toLowerCase();
  const own = databases.filter(({ policy }) => isOfPolicy(policy.text));
  return (
    own.length > 0 &&
    own.every(({ tables }) => tables.length > 0) &&
    [...lastAttachments(placement?.attachments ?? []).values()].every(
      ({ target, policy }) => target.kind === 'DATABASE' || !isOfPolicy(policy?.text),
    )
  );
}
