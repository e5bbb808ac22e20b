/** Lists the tables with the facts that decide where their copies are placed: a policy, or TiFlash replicas. */
import { type Message, message } from '../../base/messages/message';
import type { Cluster } from '../../input/cluster/cluster';
import type { PlacementPolicy } from '../../input/cluster/placement';
import type { Plan, Table } from '../../input/formats/plan/plan';
import { messages } from './messages';
import { statedReplicas, type TiflashSetting, tiflashSettingOf } from './tiflash/replicas';

export interface DescribedTable extends TiflashSetting {
  /** A generated id, because only the table's name is known. */
  readonly id: number;
  readonly name: string;
  readonly policy?: PlacementPolicy;
  /** The size of one copy of rows and indexes, before compression. Undefined if the plan does not give it. */
  readonly bytes?: number;
  /** True if no file attaches the policy to a table, so this table is assumed. */
  readonly isAssumed: boolean;
  /** True if a SQL statement sets the table's TiFlash replicas, and the plan does not list the table. */
  readonly isUnlisted?: boolean;
}

/** The first generated id. The plan's tables are numbered first, in their order. */
export const firstTableId = 1_000_000;

/**
 * Returns all tables of the plan, then those that only SQL files name. `bytesOf` returns the size of a table of the
 * plan.
 */
export function tablesOf(
  cluster: Cluster,
  plan: Plan | undefined,
  bytesOf: (table: Table) => number | undefined,
): readonly DescribedTable[] {
  const policies = cluster.placement?.policies.filter(({ rules }) => rules.length > 0) ?? [];
  const policyOf = new Map(policies.flatMap((policy) => policy.tables.map((name) => [keyOf(name), policy])));
  const stated = statedReplicas(cluster, plan);
  const planned = (plan?.workload.tables ?? []).map((table, at) => {
    const name = table.name?.value ?? `#${at + 1}`;
    const bytes = bytesOf(table);
    const set = stated.planned[at];
    const setting = set === undefined ? { tiflash: table.tiflash?.value ?? 0 } : tiflashSettingOf(set);
    return { name, ...setting, ...(bytes === undefined ? {} : { bytes }), isAssumed: false };
  });
  const listed = [
    ...planned,
    ...stated.others.map(({ name, set }) => ({
      name,
      ...tiflashSettingOf(set),
      isAssumed: false,
      isUnlisted: true,
    })),
  ];
  const known = new Set(listed.map(({ name }) => keyOf(name)));
  const named = policies.flatMap(({ tables }) => tables.filter((name) => !known.has(keyOf(name))));
  const unattached = policies.filter(
    (policy) => policy.tables.length === 0 && policy !== globalPolicy(cluster),
  );
  return [
    ...listed.map((table) => ({ ...table, policy: policyOf.get(keyOf(table.name)) })),
    ...named.map((name) => ({ name, tiflash: 0, isAssumed: false, policy: policyOf.get(keyOf(name)) })),
    ...unattached.map((policy) => ({ name: policy.name, tiflash: 0, isAssumed: true, policy })),
  ].map(({ policy, ...table }, at) => {
    return { id: firstTableId + at, ...table, ...(policy === undefined ? {} : { policy }) };
  });
}

/** Returns the assumption that tables which only a SQL statement names are left out of TiFlash's size. */
export function unlistedAssumption(tables: readonly DescribedTable[]): Message[] {
  const [first, ...more] = tables.filter(({ isUnlisted, tiflash }) => isUnlisted && tiflash > 0);
  return first ? [message(messages.tiflashUnlisted, { name: first.name, count: more.length + 1 })] : [];
}

/** Returns the policies that tables, partitions or ranges use after all statements, and that no file defines. */
export function undefinedPolicies({ placement }: Cluster): readonly string[] {
  if (placement === undefined || placement.ruleFiles.some(({ isDump }) => isDump)) return [];
  const last = new Map(
    placement.attachments.map(({ target, policy }) => [
      `${target?.kind} ${target?.name} ${target?.partition}`,
      policy?.text,
    ]),
  );
  const defined = new Set(placement.policies.map(({ name }) => name.toLowerCase()));
  return [...new Set(last.values())].flatMap((name) =>
    name === undefined || defined.has(name.toLowerCase()) ? [] : name,
  );
}

/** Returns a table's name for comparison: in lower case, and without its database. */
function keyOf(name: string): string {
  return name.toLowerCase().split('.').at(-1) ?? '';
}

/** Returns the policy that the last `ALTER RANGE global` gives to all data without its own policy. */
export function globalPolicy({ placement }: Cluster): PlacementPolicy | undefined {
  const last = placement?.attachments.findLast(
    ({ target }) => target?.kind === 'RANGE' && target.name.toLowerCase() === 'global',
  );
  return placement?.policies.findLast(
    ({ name, rules }) => rules.length > 0 && name.toLowerCase() === last?.policy?.text.toLowerCase(),
  );
}
