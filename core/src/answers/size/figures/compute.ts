/** The printed figures of the work that queries cause. */
import type { FigureRow } from './row';

export const computeFigures: readonly FigureRow[] = [
  { name: 'tidb.traffic', formula: 'tidb_traffic', scope: 'cluster', needs: 'queries' },
  { name: 'tikv.diskTraffic', formula: 'disk_traffic', scope: 'cluster', needs: 'queries' },
  { name: 'tikv.diskOperations', formula: 'disk_operations', scope: 'cluster', needs: 'queries' },
  { name: 'tidb.coresNeeded', formula: 'tidb_cores_needed', scope: 'cluster', needs: 'queries' },
  { name: 'tikv.coresNeeded', formula: 'tikv_cores_needed', scope: 'cluster', needs: 'queries' },
  { name: 'latency.cpuUse', formula: 'busiest_cpu_use', scope: 'cluster', needs: 'queries' },
  { name: 'latency.readP99', formula: 'read_latency', scope: 'cluster', needs: 'queries' },
  { name: 'latency.writeP99', formula: 'write_latency', scope: 'cluster', needs: 'queries' },
  { name: 'latency.p99', formula: 'query_latency', scope: 'cluster', needs: 'queries' },
];
