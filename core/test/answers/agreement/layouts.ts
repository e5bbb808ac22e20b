/** The layouts of TiDB's deployment guides, as files of TiUP and of TiDB Operator. Only their figures are from the guides. */

import type { InputFile } from '#core/workspace/files';

export interface Layout {
  /** TiKV machines in each zone. With one entry, the cluster has no zones. */
  readonly zones: readonly number[];
  readonly replicas?: number;
  /** Of each machine. With more than one, the machines are those of the hybrid layout. */
  readonly storesEach?: number;
  /** The `memory_limit` of each TiDB server. */
  readonly tidbMemory?: string;
  /** The number of each component. They go to the zones in turn. */
  readonly pd?: number;
  readonly tidb?: number;
  readonly tiflash?: number;
  readonly ticdc?: number;
  readonly tiproxy?: number;
  /** Of each TiKV disk, in percent. */
  readonly full?: number;
  readonly repair?: 'in-place';
}

/** Cores, GiB of memory and GB of disk. */
const machines = {
  pd: [4, 8, 200],
  tidb: [16, 32, 300],
  tikv: [16, 32, 2000],
  tiflash: [32, 64, 2000],
  ticdc: [8, 16, 500],
  tiproxy: [4, 8, 100],
  monitoring: [4, 8, 500],
} as const;

type Role = keyof typeof machines;

const upTo = (count: number) => Array.from({ length: count }, (_, at) => at);

function countsOf({ zones, pd = 3, tidb = 3, tiflash = 0, ticdc = 0, tiproxy = 0 }: Layout) {
  return { pd, tidb, tikv: zones.reduce((a, b) => a + b), tiflash, ticdc, tiproxy };
}

/** 2,000 queries a second. TiFlash has one table, with two replicas where it has two nodes. */
function planOf(layout: Layout, rest: string): InputFile {
  const { zones, full = 50, tiflash = 0, ticdc, tiproxy } = layout;
  const table = `{ name: orders, rows: 1e9, row: 500 B, primary: auto_random, tiflash: ${Math.min(2, tiflash)} }`;
  const workload = ['qps: 2000', ...(tiflash ? [`tables: [${table}]`] : []), ...(ticdc ? ['cdc: all'] : [])];
  const objectives = [
    zones.length > 1 && 'survive: zone',
    layout.repair && `repair: ${layout.repair}`,
  ].filter(Boolean);
  const lines = [
    'version: v8.5.1',
    `workload: { ${workload.join(', ')} }`,
    // A simulation moves each Region, so it takes a fraction of the time with so few.
    `observed: { storeUsed: ${full * 20} GB, regions: 120 }`,
    ...(objectives.length > 0 ? [`objectives: { ${objectives.join(', ')} }`] : []),
    ...(tiproxy ? ['proxy: tiproxy'] : []),
  ];
  return { path: 'topology.plan.yaml', text: `${lines.join('\n')}\n${rest}\n` };
}

export function tiupFiles(layout: Layout): InputFile[] {
  const { zones, replicas = 3, storesEach = 1, tidbMemory } = layout;
  const isZoned = zones.length > 1;
  const isHybrid = storesEach > 1;
  const counts = { ...countsOf(layout), monitoring: 1 };
  const roles = (Object.keys(machines) as Role[]).filter((role) => counts[role] > 0);
  const placesOf = (role: Role) =>
    upTo(counts[role]).map((at) => {
      const zone =
        role === 'tikv' ? zones.flatMap((count, own) => upTo(count).map(() => own))[at] : at % zones.length;
      return { zone: `z${zone}`, host: `10.${zone}.${roles.indexOf(role)}.${at + 1}`, name: `${role}${at}` };
    });
  const serversOf = (role: Role) =>
    placesOf(role).flatMap(({ zone, host, name }) =>
      upTo(role === 'tikv' || role === 'tidb' ? storesEach : 1).map((at) => {
        const [port, status] = role === 'tikv' ? [20160, 20180] : [4000, 10080];
        const labels = `{ server.labels: { ${isZoned ? `zone: ${zone}, ` : ''}host: ${name} } }`;
        return [
          `host: ${host}`,
          ...(isHybrid && (role === 'tikv' || role === 'tidb')
            ? [`port: ${port + at}`, `status_port: ${status + at}`, `numa_node: "${at}"`]
            : []),
          ...(role === 'tidb' && tidbMemory ? [`resource_control: { memory_limit: ${tidbMemory} }`] : []),
          ...(isHybrid && role === 'tikv' ? [`data_dir: /data${at}/tikv`] : []),
          ...(role === 'tikv' && (isZoned || isHybrid) ? [`config: ${labels}`] : []),
          ...(role === 'tiflash' && isZoned ? [`learner_config: ${labels}`] : []),
        ].join(', ');
      }),
    );
  const levels = [...(isZoned ? ['zone'] : []), ...(isZoned || isHybrid ? ['host'] : [])];
  const text = [
    'server_configs:',
    `  pd: { replication.location-labels: [${levels}], replication.max-replicas: ${replicas} }`,
    // The guide gives the caches half of the memory, and the read pools 80 % of the cores.
    ...(isHybrid
      ? [
          `  tikv: { storage.block-cache.capacity: ${32 / storesEach}GiB, readpool.unified.max-thread-count: 12 }`,
        ]
      : []),
    ...(counts.tiproxy ? ['  tidb: { graceful-wait-before-shutdown: 30 }'] : []),
    ...roles.flatMap((role) => [
      `${role === 'ticdc' ? 'cdc' : role}_servers:`,
      ...serversOf(role).map((server) => `  - { ${server} }`),
    ]),
  ].join('\n');
  const hardware = roles.map((role) => {
    const [cpu, memory, disk] = machines[role];
    const disks = upTo(storesEach).map((at) => `{ path: /data${at}, size: ${disk} GB }`);
    if (isHybrid && role === 'tikv')
      return `  tikv: { cpu: 32, memory: 64 GiB, numa: 2, disks: [${disks.join(', ')}] }`;
    if (isHybrid && role === 'tidb') return `  tidb: { cpu: 32, memory: 64 GiB, disk: ${disk} GB }`;
    return `  ${role}: { cpu: ${cpu}, memory: ${memory} GiB${role === 'tiproxy' ? '' : `, disk: ${disk} GB`} }`;
  });
  const hosts = roles.flatMap(placesOf).map(({ zone, host }) => `  ${host}: { labels: { zone: ${zone} } }`);
  return [
    { path: 'topology.yaml', text: `${text}\n` },
    planOf(layout, ['hardware:', ...hardware, ...(isZoned ? ['hosts:', ...hosts] : [])].join('\n')),
  ];
}

export function kubernetesFiles(layout: Layout): InputFile[] {
  const { zones, replicas = 3 } = layout;
  const isZoned = zones.length > 1;
  const components = Object.entries(countsOf(layout)).flatMap(([role, count]) => {
    const [cpu, memory, disk] = machines[role as Role];
    const size = `cpu: "${cpu}", memory: ${memory}Gi`;
    const labels = `{ matchLabels: { app.kubernetes.io/instance: db, app.kubernetes.io/component: ${role} } }`;
    const levels = isZoned ? '[zone, host]' : '[host]';
    const lines = [
      `baseImage: pingcap/${role}`,
      `replicas: ${count}`,
      `requests: { ${size}${role === 'pd' || role === 'tikv' ? `, storage: ${disk}G` : ''} }`,
      `limits: { ${size} }`,
      ...(role === 'tiflash' ? [`storageClaims: [{ resources: { requests: { storage: ${disk}G } } }]`] : []),
      `config: ${role === 'pd' ? `{ replication: { location-labels: ${levels}, max-replicas: ${replicas} } }` : '{}'}`,
      'affinity:',
      '  podAntiAffinity:',
      '    requiredDuringSchedulingIgnoredDuringExecution:',
      `      - { topologyKey: kubernetes.io/hostname, labelSelector: ${labels} }`,
    ];
    return count === 0 ? [] : [`  ${role}:`, ...lines.map((line) => `    ${line}`)];
  });
  const text = [
    'apiVersion: pingcap.com/v1alpha1',
    'kind: TidbCluster',
    'metadata: { name: db, namespace: db }',
    'spec:',
    '  version: v8.5.1',
    '  pvReclaimPolicy: Retain',
    '  configUpdateStrategy: RollingUpdate',
    ...(isZoned ? ['  topologySpreadConstraints: [{ topologyKey: topology.kubernetes.io/zone }]'] : []),
    ...components,
  ].join('\n');
  const sites = zones.map((_, at) => `{ zone: z${at} }`).join(', ');
  return [{ path: 'topology.yaml', text: `${text}\n` }, planOf(layout, isZoned ? `sites: [${sites}]` : '')];
}
