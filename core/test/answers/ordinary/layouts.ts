/** Clusters with any number of stores in each zone or rack, on disks of 2 TB. */
import type { InputFile } from '#core/workspace/files';

export interface Layout {
  /** The stores of each domain, such as `2+1+1`. */
  readonly stores: string;
  /** The label of the domains. With `none`, the stores have no labels. */
  readonly level?: 'zone' | 'rack' | 'none';
  readonly replicas?: number;
  readonly isIsolated?: boolean;
  /** The mean fill of the disks. Without it, the amount of data is unknown. */
  readonly fill?: number;
  readonly objectives?: string;
}

export function layoutFiles(layout: Layout): InputFile[] {
  const { stores, level = 'zone', replicas = 3, isIsolated, fill, objectives = '' } = layout;
  const counts = stores.split('+').map(Number);
  const ids = counts.flatMap((count, at) => Array.from({ length: count }, (_, host) => [at + 1, host + 1]));
  const labels = (domain = 0, more = '') => `{ ${level}: ${level[0]}${domain}${more} }`;
  const isLabelled = level !== 'none';
  const domains = [1, 2, 3];
  const topology = [
    'server_configs:\n  pd:',
    `    replication.max-replicas: ${replicas}`,
    ...(isLabelled ? [`    replication.location-labels: [${level}, host]`] : []),
    ...(isIsolated ? [`    replication.isolation-level: ${level}`] : []),
    `pd_servers: [${domains.map((domain) => `{ host: 10.0.${domain}.1 }`)}]`,
    `tidb_servers: [${domains.map((domain) => `{ host: 10.0.${domain}.2 }`)}]`,
    'tikv_servers:',
    ...ids.map(([domain, host]) => {
      const config = `, config: { server.labels: ${labels(domain, `, host: h${domain}${host}`)} }`;
      return `  - { host: 10.0.${domain}.1${host}${isLabelled ? config : ''} }`;
    }),
  ];
  const hosts = domains.flatMap((domain) =>
    [1, 2].map((last) => `10.0.${domain}.${last}: { labels: ${labels(domain)} }`),
  );
  const plan = [
    // `sizeOnDisk` always counts three replicas.
    ...(fill
      ? [`workload: { sizeOnDisk: ${(ids.length * 2000 * fill * 3) / replicas} GB, qps: 10000 }`]
      : []),
    'hardware: { tikv: { cpu: 16, memory: 64 GiB, disk: 2 TB }, tidb: { cpu: 16, memory: 48 GiB } }',
    `objectives: { ${objectives} }`,
    ...(isLabelled ? [`hosts: { ${hosts.join(', ')} }`] : []),
  ];
  return [
    { path: 'topology.yaml', text: `${topology.join('\n')}\n` },
    { path: 'topology.plan.yaml', text: `${plan.join('\n')}\n` },
  ];
}
