/** Tables of which something is known that decides where their copies go: a policy in SQL, TiFlash replicas in the plan. */
import type { Cluster } from '../../input/cluster/cluster';
import type { PlacementPolicy } from '../../input/cluster/placement';
import type { Plan, Table } from '../../input/formats/plan/plan';

export interface TableAtHand {
  /** Made up: only the name is known. */
  readonly id: number;
  readonly name: string;
  readonly policy?: PlacementPolicy;
  /** Replicas in TiFlash. */
  readonly tiflash: number;
  /** Rows and indexes, one copy before compression; undefined where the plan does not tell. */
  readonly bytes?: number;
  /** No file attaches the policy to a table: it is taken to have one. */
  readonly isAssumed: boolean;
}

/** The plan's tables come first, in their order. */
export const firstTableId = 1_000_000;

/** All tables of the plan, and those that policies name besides. `bytesOf` tells what a table of the plan holds. */
export function tablesOf(
  cluster: Cluster,
  plan: Plan | undefined,
  bytesOf: (table: Table) => number | undefined,
): readonly TableAtHand[] {
  const policies = cluster.placement?.policies.filter(({ rules }) => rules.length > 0) ?? [];
  const policyOf = new Map(policies.flatMap((policy) => policy.tables.map((name) => [keyOf(name), policy])));
  const planned = (plan?.workload.tables ?? []).map((table, at) => {
    const name = table.name?.value ?? `#${at + 1}`;
    const bytes = bytesOf(table);
    const tiflash = table.tiflash?.value ?? 0;
    return { name, tiflash, ...(bytes === undefined ? {} : { bytes }), isAssumed: false };
  });
  const known = new Set(planned.map(({ name }) => keyOf(name)));
  const named = policies.flatMap(({ tables }) => tables.filter((name) => !known.has(keyOf(name))));
  const unattached = policies.filter(
    (policy) => policy.tables.length === 0 && policy !== globalPolicy(cluster),
  );
  return [
    ...planned.map((table) => ({ ...table, policy: policyOf.get(keyOf(table.name)) })),
    ...named.map((name) => ({ name, tiflash: 0, isAssumed: false, policy: policyOf.get(keyOf(name)) })),
    ...unattached.map((policy) => ({ name: policy.name, tiflash: 0, isAssumed: true, policy })),
  ].map(({ policy, ...table }, at) => {
    return { id: firstTableId + at, ...table, ...(policy === undefined ? {} : { policy }) };
  });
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
