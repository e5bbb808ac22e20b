/** The printed figures of data, disks and Regions. */
import type { FigureRow } from './row';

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

export const storageFigures: readonly FigureRow[] = [
  ...storage,
  ...regions,
  ...writes,
  ...tiflash,
  ...hotData,
];
