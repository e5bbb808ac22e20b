/**
 * Lists the sizing formulas that are printed as figures, and builds those figures. A figure is a named value with its
 * derivation.
 */

import type { Sheet } from '../../../engines/formula/sheet';
import type { Figure } from '../../../model/results/size-result';
import { keepsBackups } from '../../../model/sizing/backups/inputs';
import { knowsTraffic } from '../../../model/sizing/link-traffic';
import { usableFigure } from './capacity';
import { type FigureContext, figure } from './figure';

/** A formula that `size --all` prints. */
interface FigureRow {
  readonly name: string;
  readonly formula: string;
  /** `cluster`, or a component if the figure is for one node of that component. */
  readonly scope: string;
  /** What the files must provide. Without it, the figure is meaningless and is left out. */
  readonly needs?: 'data' | 'queries' | 'zones' | 'tiflash' | 'backups' | 'backup-price' | 'log';
}

const storage: readonly FigureRow[] = [
  { name: 'storage.logical', formula: 'data', scope: 'cluster', needs: 'data' },
  { name: 'storage.replicated', formula: 'storage_replicated', scope: 'cluster', needs: 'data' },
  { name: 'storage.provisioned', formula: 'storage_provisioned', scope: 'cluster', needs: 'data' },
  { name: 'storage.perStore', formula: 'storage_per_store', scope: 'tikv', needs: 'data' },
  {
    name: 'storage.perStoreWithHeadroom',
    formula: 'storage_per_store_with_headroom',
    scope: 'tikv',
    needs: 'data',
  },
  { name: 'storage.diskClass', formula: 'disk_class', scope: 'tikv', needs: 'data' },
  { name: 'storage.disk', formula: 'store_disk', scope: 'tikv' },
];

const regions: readonly FigureRow[] = [
  { name: 'regions.size', formula: 'region_size', scope: 'cluster' },
  { name: 'regions.count', formula: 'regions_count', scope: 'cluster', needs: 'data' },
  { name: 'regions.peersPerStore', formula: 'peers_per_store', scope: 'tikv', needs: 'data' },
  { name: 'memory.peers', formula: 'memory_peers', scope: 'tikv', needs: 'data' },
  { name: 'pd.heartbeats', formula: 'region_heartbeats', scope: 'cluster', needs: 'data' },
  { name: 'pd.regionMemory', formula: 'pd_region_memory', scope: 'pd', needs: 'data' },
  { name: 'pd.timestamps', formula: 'tso_rate', scope: 'cluster', needs: 'queries' },
];

const writes: readonly FigureRow[] = [
  { name: 'tikv.diskWork', formula: 'disk_work', scope: 'tikv', needs: 'queries' },
  { name: 'tikv.backgroundTraffic', formula: 'background_traffic', scope: 'tikv', needs: 'queries' },
  { name: 'tikv.diskSaturation', formula: 'disk_saturation', scope: 'tikv' },
  { name: 'tikv.writeLimit', formula: 'cluster_disk_saturation', scope: 'cluster' },
  { name: 'tikv.hotWrites', formula: 'hot_writes', scope: 'tikv', needs: 'queries' },
];

const tiflash: readonly FigureRow[] = [
  { name: 'tiflash.perReplica', formula: 'tiflash_replica_storage', scope: 'cluster', needs: 'tiflash' },
  { name: 'tiflash.firstDisk', formula: 'tiflash_first_disk', scope: 'tiflash', needs: 'tiflash' },
  { name: 'tiflash.cacheShare', formula: 'tiflash_cache_share', scope: 'cluster', needs: 'tiflash' },
];

const hotData: readonly FigureRow[] = [
  { name: 'memory.cacheShare', formula: 'hot_cache_share', scope: 'cluster' },
  { name: 'memory.forHotData', formula: 'hot_data_memory', scope: 'tikv' },
  { name: 'tiflash.hotCacheShare', formula: 'tiflash_hot_cache_share', scope: 'cluster', needs: 'tiflash' },
];

const compute: readonly FigureRow[] = [
  { name: 'tidb.traffic', formula: 'tidb_traffic', scope: 'cluster', needs: 'queries' },
  { name: 'zones.traffic', formula: 'crossing_traffic', scope: 'cluster', needs: 'zones' },
  { name: 'tikv.diskTraffic', formula: 'disk_traffic', scope: 'cluster', needs: 'queries' },
  { name: 'tikv.diskOperations', formula: 'disk_operations', scope: 'cluster', needs: 'queries' },
  { name: 'tidb.coresNeeded', formula: 'tidb_cores_needed', scope: 'cluster', needs: 'queries' },
  { name: 'tikv.coresNeeded', formula: 'tikv_cores_needed', scope: 'cluster', needs: 'queries' },
  { name: 'latency.cpuUse', formula: 'busiest_cpu_use', scope: 'cluster', needs: 'queries' },
  { name: 'latency.readP99', formula: 'read_latency', scope: 'cluster', needs: 'queries' },
  { name: 'latency.writeP99', formula: 'write_latency', scope: 'cluster', needs: 'queries' },
  { name: 'latency.p99', formula: 'query_latency', scope: 'cluster', needs: 'queries' },
];

const roles = ['tikv', 'tidb', 'pd', 'tiflash'] as const;
const summedResources = ['cores', 'memory', 'disk'] as const;

const nodes: readonly FigureRow[] = roles.flatMap((role): FigureRow[] => [
  { name: `${role}.count`, formula: `${role}_count`, scope: 'cluster', ...requirementOf(role) },
  // TiDB servers keep no data.
  ...summedResources
    .filter((resource) => role !== 'tidb' || resource !== 'disk')
    .map(
      (resource): FigureRow => ({
        name: `${role}.${resource}`,
        formula: `${role}_${resource}`,
        scope: 'cluster',
        ...requirementOf(role),
      }),
    ),
]);

/** Returns the requirement that hides TiFlash's rows in a cluster without TiFlash. */
function requirementOf(role: string): Pick<FigureRow, 'needs'> {
  return role === 'tiflash' ? { needs: 'tiflash' } : {};
}

const totals: readonly FigureRow[] = [
  ...summedResources.map(
    (resource): FigureRow => ({ name: `total.${resource}`, formula: `total_${resource}`, scope: 'cluster' }),
  ),
  { name: 'total.cost', formula: 'total_cost', scope: 'cluster' },
  { name: 'failures.expected', formula: 'failures_per_year', scope: 'cluster' },
  { name: 'failures.overlapping', formula: 'failures_overlapping', scope: 'cluster' },
];

/** The use of each resource, as a fraction of its limit. The largest use is the bottleneck. */
const uses: readonly FigureRow[] = [
  { name: 'tikv.diskUse', formula: 'tikv_disk_use', scope: 'tikv', needs: 'data' },
  { name: 'tikv.cpuUse', formula: 'tikv_cpu_use', scope: 'tikv', needs: 'queries' },
  { name: 'tikv.regionUse', formula: 'tikv_region_use', scope: 'tikv', needs: 'data' },
  { name: 'tidb.use', formula: 'tidb_use', scope: 'tidb', needs: 'queries' },
  { name: 'pd.timestampUse', formula: 'pd_tso_use', scope: 'pd', needs: 'queries' },
];

const backups: readonly FigureRow[] = [
  { name: 'backup.snapshot', formula: 'snapshot_bytes', scope: 'cluster', needs: 'backups' },
  { name: 'backup.storage', formula: 'backup_bytes', scope: 'cluster', needs: 'backups' },
  { name: 'backup.cost', formula: 'backup_cost', scope: 'cluster', needs: 'backup-price' },
  { name: 'backup.time', formula: 'backup_time', scope: 'cluster', needs: 'data' },
  { name: 'restore.time', formula: 'restore_time', scope: 'cluster', needs: 'data' },
  { name: 'restore.replay', formula: 'replay_time', scope: 'cluster', needs: 'log' },
  { name: 'import.time', formula: 'import_time', scope: 'cluster', needs: 'data' },
];

export const figureRows: readonly FigureRow[] = [
  ...storage,
  ...regions,
  ...writes,
  ...tiflash,
  ...hotData,
  ...compute,
  ...nodes,
  ...totals,
  ...uses,
  ...backups,
];

/**
 * Returns the figures of a sheet, with `suffix` appended to their names. The suffix tells alternative sets of
 * formulas apart.
 */
export function figuresOf(context: FigureContext, sheet: Sheet, suffix: string): Figure[] {
  const figures = figureRows.flatMap((row) => figureOf(context, sheet, row, suffix));
  const usable = usableFigure(context, sheet, suffix);
  // `usable` is the amount of data that fits into the cluster. It goes at the end of the storage figures.
  const insertIndex = figures.findIndex(({ name }) => name.startsWith('regions.'));
  return usable === undefined
    ? figures
    : [...figures.slice(0, insertIndex), usable, ...figures.slice(insertIndex)];
}

/** Returns the figure of a row, or an empty list if the files lack what the figure needs. */
export function figureOf(context: FigureContext, sheet: Sheet, row: FigureRow, suffix: string): Figure[] {
  if (!hasInputsFor(row, context, sheet)) return [];
  const derivation = sheet.derivation(row.formula, context.language);
  return derivation === undefined ? [] : [figure(context, `${row.name}${suffix}`, row.scope, derivation)];
}

function hasInputsFor({ name, needs }: FigureRow, { subject }: FigureContext, sheet: Sheet): boolean {
  if (subject.isTikvAlone && name.startsWith('tidb.')) return false;
  if (needs === undefined) return true;
  switch (needs) {
    case 'data':
      return subject.workload.knowsData;
    case 'queries':
      return subject.workload.knowsQueries;
    case 'zones':
      return knowsTraffic(subject) && subject.network.sites.all.length > 1;
    case 'backups':
      return keepsBackups(subject.plan);
    case 'log':
      return subject.plan?.backups.log !== undefined;
    case 'backup-price':
      return keepsBackups(subject.plan) && subject.plan?.prices.s3 !== undefined;
    case 'tiflash':
      return (sheet.value('tiflash_count')?.mid ?? 0) > 0 || subject.shapes.tiflash.count > 0;
  }
}
