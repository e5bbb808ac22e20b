/** Finds the keys of a plan that are idle (they change no answer) because another key is missing or overrides them. */

import { databaseRoles, isCompanion, sizedRoles } from '../../base/facts/hardware';
import type { Template } from '../../base/messages/message';
import type { YamlNode } from '../../base/text/tree/node';
import { asMap, asSequence, entries } from '../../base/text/tree/walk';
import type { Cluster } from '../../input/cluster/cluster';
import { idleCauseOf, meetsNeed } from '../../input/formats/plan/key-facts';
import { planKeys } from '../../input/formats/plan/keys';
import { sizeKeys } from '../../input/formats/plan/other-sizes';
import type { Plan, PlannedTable } from '../../input/formats/plan/plan';
import { type KeySpec, stepsOf } from '../../input/formats/schema/key-spec';
import { keepsBackups } from '../../model/sizing/backups/inputs';
import { isClustered } from '../../model/sizing/tables/bytes';
import { type IdleKey, reasons } from './idle-reasons';

export function idlePairs(cluster: Cluster, plan: Plan): IdleKey[] {
  const { hotData, tables } = plan.workload;
  // Hot data in bytes needs no amount of data.
  const isShareOfNothing = hotData?.value.dimension === 'share' && !meetsNeed(cluster, plan, 'workload.data');
  return [
    ...planKeys.flatMap((spec) => idleBySpec(cluster, plan, spec)),
    ...(isShareOfNothing
      ? [{ path: ['workload', 'hotData'], reason: reasons.without, other: 'workload.data' }]
      : []),
    ...idlePrices(cluster, plan),
    ...tables.flatMap(overriddenTableKeys),
    ...tables.flatMap(idleKeyType),
  ];
}

/** Returns each use of a key if a key that it `needs` is missing, or if another one `outranks` it. */
function idleBySpec(cluster: Cluster, plan: Plan, spec: KeySpec): IdleKey[] {
  const cause = idleCauseOf(cluster, plan, spec);
  if (cause === undefined) return [];
  const outranked = sizeKeys.includes(spec.path) ? reasons.secondSize : reasons.outranked;
  const reason = cause.isMissing ? reasons.without : outranked;
  return writtenPaths(plan.root, stepsOf(spec.path)).map((path) => ({ path, reason, other: cause.other }));
}

/** Returns the paths below `node` that match the steps of a specification, with each `[]` and `*` filled in. */
function writtenPaths(node: YamlNode | undefined, [step, ...rest]: readonly string[]): IdleKey['path'][] {
  if (step === undefined) return [[]];
  const children =
    step === '[]'
      ? [...(asSequence(node)?.items.entries() ?? [])]
      : entries(asMap(node)).map(({ key, value }) => [key.text, value] as const);
  return children.flatMap(([key, child]) =>
    [key, '[]', '*'].includes(step) ? writtenPaths(child, rest).map((path) => [key, ...path]) : [],
  );
}

/** Returns the prices that other prices override. A role without a price makes all idle, because there is no total. */
function idlePrices(cluster: Cluster, plan: Plan): IdleKey[] {
  const { nodes, list, traffic, s3 } = plan.prices;
  const roles = cluster.instances.map(({ role }) => role);
  const unpricedRole = databaseRoles.find(
    (role) => !nodes.has(role) && (role !== 'tiflash' || roles.includes(role)),
  );
  const usesS3 = keepsBackups(plan) || cluster.instances.some(({ tiflashMode }) => tiflashMode === 'write');
  const idle = (key: string, reason: Template, other: string) => ({ path: ['prices', key], reason, other });
  if (!nodes.has('node')) {
    const keys =
      list || !unpricedRole ? [] : [...sizedRoles, ...(keepsBackups(plan) ? [] : ['s3']), 'traffic'];
    return keys.map((key) => idle(key, reasons.without, `prices.${unpricedRole}`));
  }
  const isListIdle = [traffic, ...(usesS3 ? [s3] : [])].every((price) => price?.at !== list?.at);
  const isNodeIdle = [...databaseRoles, ...roles.filter(isCompanion)].every((role) => nodes.has(role));
  const roleKeys = databaseRoles.map((role) => `prices.${role}`).join(', ');
  return [
    ...(isListIdle ? [idle('list', reasons.outranked, 'prices.node')] : []),
    ...(isNodeIdle ? [idle('node', reasons.outranked, roleKeys)] : []),
  ];
}

/** Reports a table's `clustered` setting as idle if the table's `primary` setting overrides it. */
function overriddenTableKeys(table: PlannedTable, index: number): IdleKey[] {
  if (table.clustered === undefined || table.clustered.value === isClustered(table)) return [];
  return [
    {
      path: ['workload', 'tables', index, 'clustered'],
      reason: reasons.outranked,
      other: `primary: ${table.primary?.value}`,
    },
  ];
}

/** Reports a table's `keyType` as idle unless its key is AUTO_INCREMENT. The type decides only whether AUTO_RANDOM is advised. */
function idleKeyType({ primary }: PlannedTable, index: number): IdleKey[] {
  const path = ['workload', 'tables', index, 'keyType'];
  return primary?.value === 'auto_increment'
    ? []
    : [{ path, reason: reasons.without, other: 'primary: auto_increment' }];
}
