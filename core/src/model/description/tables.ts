/** Lists the tables, each with its placement policy and its TiFlash replicas. */

import { type Message, message } from '../../base/messages/message';
import { lastAttachments } from '../../input/cluster/attachments';
import type { Cluster } from '../../input/cluster/cluster';
import type { DatabasePolicy, PlacementPolicy } from '../../input/cluster/placement';
import { tableMatcher } from '../../input/cluster/table-names';
import type { Plan, PlannedTable } from '../../input/formats/plan/plan';
import { messages } from './messages';
import { databasePoliciesOf, isOnlyOnKnownDatabases, ownPolicyTest } from './placement/database-policies';
import { statedReplicas, type TiflashSetting, tiflashSettingOf } from './tiflash/replicas';

export interface DescribedTable extends TiflashSetting {
  /** A generated id, because only the table's name is known. */
  readonly id: number;
  readonly name: string;
  readonly policy?: PlacementPolicy;
  /** The size of one copy of rows and indexes, before compression. Undefined if the plan does not give it. */
  readonly bytes?: number;
  /** True for an invented table. If a policy is not attached to any table, one table is invented for it. */
  readonly isAssumed: boolean;
  /** True if a SQL statement sets the table's TiFlash replicas, and the plan does not list the table. */
  readonly isUnlisted?: boolean;
  /** True if the user never gave the name, so that no command may use it. */
  readonly isUnnamed?: boolean;
}

/**
 * A plan configures TiFlash per table, so the forms write a plain amount of data as this placeholder table. `rowBytes`
 * matches the default row size of sizing. Smaller rows would lower the estimated traffic and its cost.
 */
export const placeholderTable = { name: 'analytics', rowBytes: 1000 };

/** Returns whether a table of the plan is the placeholder that a form has written. */
export function isPlaceholder({ name, row }: PlannedTable): boolean {
  return name?.value === placeholderTable.name && row?.value.mid === placeholderTable.rowBytes;
}

/** The first generated id. The plan's tables are numbered first, in their order. */
export const firstTableId = 1_000_000;

/**
 * Returns the tables of the plan, then the tables that appear only in SQL files, then one invented table for each
 * unattached policy. `bytesOf` returns the size of a table of the plan.
 */
export function tablesOf(
  cluster: Cluster,
  plan: Plan | undefined,
  bytesOf: (table: PlannedTable) => number | undefined,
): readonly DescribedTable[] {
  const databases = databasePoliciesOf(cluster, plan);
  const policies = withInheritingTables(cluster, databases).filter(({ rules }) => rules.length > 0);
  const policyByTable = new Map(
    policies.flatMap((policy) => policy.tables.map((name) => [name.toLowerCase(), policy])),
  );
  const replicaStatements = statedReplicas(cluster, plan);
  const planTables = (plan?.workload.tables ?? []).map((table, index) => {
    const name = table.name?.value ?? `#${index + 1}`;
    const bytes = bytesOf(table);
    const statement = replicaStatements.planned[index];
    const setting =
      statement === undefined ? { tiflash: table.tiflash?.value ?? 0 } : tiflashSettingOf(statement);
    const isUnnamed = statement === undefined && (table.name === undefined || isPlaceholder(table));
    return { name, isUnnamed, ...setting, ...(bytes === undefined ? {} : { bytes }), isAssumed: false };
  });
  const planAndTiflashTables = [
    ...planTables,
    ...replicaStatements.others.map(({ name, set: statement }) => ({
      name,
      ...tiflashSettingOf(statement),
      isAssumed: false,
      isUnlisted: true,
    })),
  ];
  const attachedNames = policies.flatMap(({ tables }) => tables);
  const attachedMatches = tableMatcher(attachedNames);
  const knownMatches = tableMatcher(planAndTiflashTables.map(({ name }) => name.toLowerCase()));
  // Each table's name as a policy spells it. The match must hold both ways: the policy of `shop.orders` is not that of
  // `orders` if the plan lists both.
  const namesInPolicies = planAndTiflashTables.map(({ name }) =>
    attachedMatches(name)
      .find((attached) => knownMatches(attached).includes(name.toLowerCase()))
      ?.toLowerCase(),
  );
  const matchedNames = new Set(namesInPolicies);
  const namesOnlyInPolicies = attachedNames.filter((name) => !matchedNames.has(name.toLowerCase()));
  const unattachedPolicies = policies.filter(
    (policy) =>
      policy.tables.length === 0 &&
      policy !== rangePolicy(cluster, 'global') &&
      policy !== rangePolicy(cluster, 'meta') &&
      !isOnlyOnKnownDatabases(cluster, databases, policy.name),
  );
  return [
    ...planAndTiflashTables.map((table, index) => ({
      ...table,
      policy: policyByTable.get(namesInPolicies[index] ?? ''),
    })),
    ...namesOnlyInPolicies.map((name) => ({
      name,
      tiflash: 0,
      isAssumed: false,
      policy: policyByTable.get(name.toLowerCase()),
    })),
    ...unattachedPolicies.map((policy) => ({ name: policy.name, tiflash: 0, isAssumed: true, policy })),
  ].map(({ policy, ...table }, index) => {
    return { id: firstTableId + index, ...table, ...(policy === undefined ? {} : { policy }) };
  });
}

/** Returns the policies, also with the tables that take one from their database and that the policy's own file lacks. */
function withInheritingTables(cluster: Cluster, databases: readonly DatabasePolicy[]): PlacementPolicy[] {
  const hasOwnPolicy = ownPolicyTest(cluster);
  return (cluster.placement?.policies ?? []).map((policy) => {
    const inheriting = databases
      .filter((database) => database.policy.text.toLowerCase() === policy.name.toLowerCase())
      .flatMap(({ tables }) =>
        tables.flatMap(({ name, hasPolicy }) => (hasPolicy && !hasOwnPolicy(name) ? name : [])),
      );
    return inheriting.length === 0
      ? policy
      : { ...policy, tables: [...new Set([...policy.tables, ...inheriting])] };
  });
}

/**
 * Returns a note if some TiFlash tables appear only in SQL statements. The note says that TiFlash's size leaves them
 * out.
 */
export function unlistedAssumption(tables: readonly DescribedTable[]): Message[] {
  const [first, ...more] = tables.filter(({ isUnlisted, tiflash }) => isUnlisted && tiflash > 0);
  return first ? [message(messages.tiflashUnlisted, { name: first.name, count: more.length + 1 })] : [];
}

/**
 * Returns the names of the policies that are in use but that no file defines. A policy is in use if a table, partition
 * or range has it after all SQL statements have run. The list is empty if there is a dump of the rules, because the
 * definitions are then not needed.
 */
export function undefinedPolicies({ placement }: Cluster): readonly string[] {
  if (placement === undefined || placement.ruleFiles.some(({ isDump }) => isDump)) return [];
  const policiesInUse = [...lastAttachments(placement.attachments).values()].map(
    ({ policy }) => policy?.text,
  );
  const defined = new Set(placement.policies.map(({ name }) => name.toLowerCase()));
  return [...new Set(policiesInUse)].flatMap((name) =>
    name === undefined || defined.has(name.toLowerCase()) ? [] : name,
  );
}

/** Returns the policy that the last `ALTER RANGE` gives to a range. `global` is all data without its own policy. */
export function rangePolicy({ placement }: Cluster, range: 'global' | 'meta'): PlacementPolicy | undefined {
  const lastAttachment = placement?.attachments.findLast(
    ({ target }) => target?.kind === 'RANGE' && target.name.toLowerCase() === range,
  );
  return placement?.policies.findLast(
    ({ name, rules }) =>
      rules.length > 0 && name.toLowerCase() === lastAttachment?.policy?.text.toLowerCase(),
  );
}
