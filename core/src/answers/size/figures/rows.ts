/** Which formulas are printed, under which names. */
import { computeFigures } from './compute';
import type { FigureRow } from './row';
import { storageFigures } from './storage';

const roles = ['tikv', 'tidb', 'pd', 'tiflash'] as const;
const sums = ['cores', 'memory', 'disk'] as const;

const nodes: readonly FigureRow[] = roles.flatMap((role): FigureRow[] => [
  { name: `${role}.count`, formula: `${role}_count`, scope: 'cluster', ...onlyTiFlash(role) },
  // TiDB servers keep no data.
  ...sums
    .filter((sum) => role !== 'tidb' || sum !== 'disk')
    .map(
      (sum): FigureRow => ({
        name: `${role}.${sum}`,
        formula: `${role}_${sum}`,
        scope: 'cluster',
        ...onlyTiFlash(role),
      }),
    ),
]);

function onlyTiFlash(role: string): Pick<FigureRow, 'needs'> {
  return role === 'tiflash' ? { needs: 'tiflash' } : {};
}

const totals: readonly FigureRow[] = [
  ...sums.map((sum): FigureRow => ({ name: `total.${sum}`, formula: `total_${sum}`, scope: 'cluster' })),
  { name: 'total.cost', formula: 'total_cost', scope: 'cluster' },
  { name: 'failures.expected', formula: 'failures_per_year', scope: 'cluster' },
  { name: 'failures.overlapping', formula: 'failures_overlapping', scope: 'cluster' },
];

/** Shares of a limit; the largest is the bottleneck. */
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
  { name: 'import.time', formula: 'import_time', scope: 'cluster', needs: 'data' },
];

export const figureRows: readonly FigureRow[] = [
  ...storageFigures,
  ...computeFigures,
  ...nodes,
  ...totals,
  ...uses,
  ...backups,
];
