/** Tables of which something is known that decides where their copies go: a policy, or TiFlash replicas. */
import { type Message, message } from '../../base/messages/message';
import type { Cluster } from '../../input/cluster/cluster';
import type { PlacementPolicy } from '../../input/cluster/placement';
import type { Plan, Table } from '../../input/formats/plan/plan';
import { messages } from './messages';
import { statedReplicas, type TiflashSetting, tiflashSettingOf } from './tiflash/replicas';

export interface TableAtHand extends TiflashSetting {
  /** Made up: only the name is known. */
  readonly id: number;
  readonly name: string;
  readonly policy?: PlacementPolicy;
  /** Rows and indexes, one copy before compression; undefined where the plan does not tell. */
  readonly bytes?: number;
  /** No file attaches the policy to a table: it is taken to have one. */
  readonly isAssumed: boolean;
  /** A statement sets its TiFlash replicas, and the plan does not list it. */
  readonly isUnlisted?: boolean;
}

/** The plan's tables come first, in their order. */
export const firstTableId = 1_000_000;

/** All tables of the plan, and those that SQL files name besides. `bytesOf` tells what a table of the plan holds. */
export function tablesOf(
  cluster: Cluster,
  plan: Plan | undefined,
  bytesOf: (table: Table) => number | undefined,
): readonly TableAtHand[] {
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

/** States that the tables which only a statement names are left out of TiFlash's size. */
export function unlistedAssumption(tables: readonly TableAtHand[]): Message[] {
  const [first, ...more] = tables.filter(({ isUnlisted, tiflash }) => isUnlisted && tiflash > 0);
  return first ? [message(messages.tiflashUnlisted, { name: first.name, count: more.length + 1 })] : [];
}

/** The policies that tables, partitions or ranges have in the end, and that no file defines. */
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

/** Names may have their database in front. */
function keyOf(name: string): string {
  return name.toLowerCase().split('.').at(-1) ?? '';
}

/** The policy that the last `ALTER RANGE global` gives to all data without one of its own. */
export function globalPolicy({ placement }: Cluster): PlacementPolicy | undefined {
  const last = placement?.attachments.findLast(
    ({ target }) => target?.kind === 'RANGE' && target.name.toLowerCase() === 'global',
  );
  return placement?.policies.findLast(
    ({ name, rules }) => rules.length > 0 && name.toLowerCase() === last?.policy?.text.toLowerCase(),
  );
}
