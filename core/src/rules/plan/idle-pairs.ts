/** Finds the keys of a plan that are idle (they change no answer) because another key is missing or overrides them. */

import { databaseRoles, isCompanion, sizedRoles } from '../../base/facts/hardware';
import type { Cluster } from '../../input/cluster/cluster';
import { sizeKeys } from '../../input/formats/plan/other-sizes';
import type { Plan, Table } from '../../input/formats/plan/plan';
import { keepsBackups } from '../../model/sizing/backups/inputs';
import { isClustered } from '../../model/sizing/tables/bytes';
import { type IdleKey, reasons } from './idle-reasons';

/**
 * The dotted paths of keys that are idle if `isIdle` is true. `other` is the missing or overriding key, which the
 * message names.
 */
type Row = readonly [isIdle: boolean, keys: readonly string[], other: string];

export function idlePairs(cluster: Cluster, plan: Plan): IdleKey[] {
  const { workload, prices } = plan;
  const roles = databaseRoles.filter(
    (role) => role !== 'tiflash' || cluster.instances.some((instance) => instance.role === role),
  );
  const unpricedRole = prices.list ? undefined : roles.find((role) => !prices.nodes.has(role));
  // The plan can give the size of the data with several keys. `dataFrom` names the key that is used.
  const dataKey = `workload.${workload.dataFrom ?? 'data'}`;
  const usesS3 = keepsBackups(plan) || cluster.instances.some(({ tiflashMode }) => tiflashMode === 'write');
  const servicePrices = [prices.traffic, ...(usesS3 ? [prices.s3] : [])];
  const overriddenRows: readonly Row[] = [
    [
      prices.nodes.has('node') && servicePrices.every((price) => price?.at !== prices.list?.at),
      ['prices.list'],
      'prices.node',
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
  const otherSizes = sizeKeys.filter((key) => key !== dataKey);
  const keysOf = (rows: readonly Row[], reason: IdleKey['reason']) =>
    rows.flatMap(([isIdle, keys, other]) =>
      isIdle ? keys.map((key) => ({ path: key.split('.'), reason, other })) : [],
    );
  return [
    ...keysOf(missingKeyRows(cluster, plan, unpricedRole), reasons.without),
    ...keysOf([[workload.data !== undefined, otherSizes, dataKey]], reasons.secondSize),
    ...keysOf(overriddenRows, reasons.outranked),
    ...workload.tables.flatMap(overriddenTableKeys),
    ...workload.tables.flatMap(idleKeyType),
  ];
}

/**
 * Returns the rows for keys that need another key. `unpricedRole` is a role without a price, if any. Such a role makes
 * the other prices idle, because no total cost can be computed.
 */
function missingKeyRows(cluster: Cluster, plan: Plan, unpricedRole: string | undefined): Row[] {
  const { workload, observed, failures, prices } = plan;
  const hasQueries = (workload.qps ?? observed.qps) !== undefined;
  const hasData =
    (workload.data ?? workload.tables[0] ?? observed.regions ?? observed.storeUsed ?? cluster.running) !==
    undefined;
  const priceKeys = [...sizedRoles, ...(keepsBackups(plan) ? [] : ['s3']), 'traffic'].map(
    (key) => `prices.${key}`,
  );
  return [
    [
      !hasQueries,
      ['workload.reads', 'workload.statements', 'workload.costPerQuery', 'workload.autocommit'],
      'workload.qps',
    ],
    [!hasQueries, ['observed.cacheHitRate'], 'workload.qps'],
    [!hasData, ['observed.otherFiles'], 'observed.storeUsed'],
    [observed.cacheHitRate === undefined, ['observed.blockCaches'], 'observed.cacheHitRate'],
    [!hasQueries && observed.ingest === undefined, ['prices.traffic', 'backups.log'], 'workload.qps'],
    [!hasData, ['workload.growth', 'backups.snapshots', 'backups.log'], 'workload.data'],
    [!hasData && workload.hotData?.value.dimension === 'share', ['workload.hotData'], 'workload.data'],
    [failures.levels.size === 0, ['failures.repair'], 'failures.host'],
    [unpricedRole !== undefined && !prices.nodes.has('node'), priceKeys, `prices.${unpricedRole}`],
  ];
}

/** Reports a table's `clustered` setting as idle if the table's `primary` setting overrides it. */
function overriddenTableKeys(table: Table, index: number): IdleKey[] {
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
function idleKeyType({ primary }: Table, index: number): IdleKey[] {
  const path = ['workload', 'tables', index, 'keyType'];
  return primary?.value === 'auto_increment'
    ? []
    : [{ path, reason: reasons.without, other: 'primary: auto_increment' }];
}
