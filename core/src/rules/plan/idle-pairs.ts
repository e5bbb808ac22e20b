/** Finds the keys of a plan that have no effect because another key is missing or overrides them. */

import { databaseRoles, isCompanion, sizedRoles } from '../../base/facts/hardware';
import type { Cluster } from '../../input/cluster/cluster';
import { otherSizeKeys } from '../../input/formats/plan/other-sizes';
import type { Plan, Table } from '../../input/formats/plan/plan';
import { keepsBackups } from '../../model/sizing/backups/inputs';
import { isClustered } from '../../model/sizing/tables/bytes';
import { type IdleKey, reasons } from './idle-reasons';

type Row = readonly [isIdle: boolean, keys: readonly string[], other: string];

export function idlePairs(cluster: Cluster, plan: Plan): IdleKey[] {
  const { workload, prices } = plan;
  const roles = databaseRoles.filter(
    (role) => role !== 'tiflash' || cluster.instances.some((one) => one.role === role),
  );
  const unpriced = roles.find((role) => !prices.nodes.has(role));
  const dataKey = workload.dataFrom ?? 'data';
  const outranked: readonly Row[] = [
    [
      workload.data !== undefined,
      otherSizeKeys.filter((key) => key !== dataKey).map((key) => `workload.${key}`),
      `workload.${dataKey}`,
    ],
    [workload.statements !== undefined, ['workload.reads'], 'workload.statements'],
    [
      [...databaseRoles, ...cluster.instances.map(({ role }) => role).filter(isCompanion)].every((role) =>
        prices.nodes.has(role),
      ),
      ['prices.node'],
      databaseRoles.map((role) => `prices.${role}`).join(', '),
    ],
  ];
  const keysOf = (rows: readonly Row[], reason: IdleKey['reason']) =>
    rows.flatMap(([isIdle, keys, other]) =>
      isIdle ? keys.map((key) => ({ path: key.split('.'), reason, other })) : [],
    );
  return [
    ...keysOf(lacking(cluster, plan, unpriced), reasons.without),
    ...keysOf(outranked, reasons.outranked),
    ...workload.tables.flatMap(ofTable),
  ];
}

function lacking(cluster: Cluster, plan: Plan, unpriced: string | undefined): Row[] {
  const { workload, observed, failures, prices } = plan;
  const hasQueries = (workload.qps ?? observed.qps) !== undefined;
  const hasData =
    (workload.data ?? workload.tables[0] ?? observed.regions ?? observed.storeUsed ?? cluster.running) !==
    undefined;
  const allPrices = [...sizedRoles, ...(keepsBackups(plan) ? [] : ['s3']), 'traffic'].map(
    (key) => `prices.${key}`,
  );
  return [
    [
      !hasQueries,
      ['workload.reads', 'workload.statements', 'workload.costPerQuery', 'workload.autocommit'],
      'workload.qps',
    ],
    [!hasQueries && observed.ingest === undefined, ['prices.traffic', 'backups.log'], 'workload.qps'],
    [!hasData, ['workload.growth', 'backups.snapshots', 'backups.log'], 'workload.data'],
    [!hasData && workload.hotData?.value.dimension === 'share', ['workload.hotData'], 'workload.data'],
    [failures.levels.size === 0, ['failures.repair'], 'failures.host'],
    [unpriced !== undefined && !prices.nodes.has('node'), allPrices, `prices.${unpriced}`],
  ];
}

function ofTable(table: Table, at: number): IdleKey[] {
  if (table.clustered === undefined || table.clustered.value === isClustered(table)) return [];
  return [
    {
      path: ['workload', 'tables', at, 'clustered'],
      reason: reasons.outranked,
      other: `primary: ${table.primary?.value}`,
    },
  ];
}
