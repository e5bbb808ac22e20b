/** A small cluster with some settings, for the tests of advice on settings. */
import type { InputFile } from '#core/workspace/files';

export interface Tuning {
  /** The zone of each store. */
  readonly zones?: readonly number[];
  readonly pd?: string;
  readonly tidb?: string;
  readonly tikv?: string;
  readonly plan?: string;
  readonly memory?: string;
}

export const noCompression = 'rocksdb.defaultcf.bottommost-level-compression: "no"';
export const staticLevels = 'rocksdb.defaultcf.dynamic-level-bytes: false';

/** Returns the files in `folder`. Each machine has 16 cores and a disk of 1 TB. */
export function tunedCluster(tuning: Tuning, folder = 'today'): InputFile[] {
  const { zones = [1, 2, 3], pd, tidb = '', tikv = '', plan = '', memory = '64 GiB' } = tuning;
  const hosts = (last: number) => [1, 2, 3].map((zone) => `10.0.${zone}.${last}`);
  const servers = (last: number) => hosts(last).map((host) => `{ host: ${host} }`);
  const stores = zones.map(
    (zone, index) =>
      `  - { host: 10.0.${zone}.${11 + index}, config: { server.labels: { zone: z${zone} } } }`,
  );
  const topology = `server_configs:
  pd: { replication.location-labels: [zone]${pd ? `, ${pd}` : ''} }
  tidb: { ${tidb} }
  tikv: { ${tikv} }
pd_servers: [${servers(1)}]
tidb_servers: [${servers(2)}]
tikv_servers:
${stores.join('\n')}
`;
  const places = [...hosts(1), ...hosts(2)].map((host) => `${host}: { labels: { zone: z${host[5]} } }`);
  const text = `version: v8.5.1
hardware: { default: { cpu: 16, memory: ${memory}, disk: 1 TB } }
hosts: { ${places.join(', ')} }
${plan}
`;
  return [
    { path: `${folder}/topology.yaml`, text: topology },
    { path: `${folder}/topology.plan.yaml`, text },
  ];
}
