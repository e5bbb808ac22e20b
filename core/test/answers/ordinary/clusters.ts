/** The small clusters that most users have, with their room by arithmetic. */
import { strict as assert } from 'node:assert';
import { describeCluster } from '#core/model/description/describe';
import type { InputFile } from '#core/workspace/files';
import { openWorkspace } from '#core/workspace/workspace';
import { eachPair } from '../../../../tools/mocha/combinations';

export interface Ordinary {
  readonly stores: number;
  /** `zones` deals the stores out to three zones, and `isolated` adds `isolation-level: zone`. */
  readonly labels: 'none' | 'zones' | 'isolated';
  readonly diskBytes: number;
  readonly platform: 'tiup' | 'kubernetes';
  readonly replicas?: number;
}

export const gib = 2 ** 30;

export const ordinaryValues = {
  stores: [3, 4, 5, 6, 9, 12],
  labels: ['none', 'zones', 'isolated'],
  diskBytes: [10 * gib, 100 * gib, 2e12],
  platform: ['tiup', 'kubernetes'],
} as const;

/** Returns clusters in which each value meets each other one. `values` replaces some lists of `ordinaryValues`. */
export function pairedClusters(
  values: { [Key in keyof Ordinary]?: readonly Ordinary[Key][] } = {},
): Ordinary[] {
  const all = { ...ordinaryValues, ...values };
  return eachPair(all.stores, all.labels, all.diskBytes, all.platform).map(
    ([stores, labels, diskBytes, platform]) => ({ stores, labels, diskBytes, platform }),
  );
}

export const nameOf = ({ stores, labels, diskBytes, platform }: Ordinary) =>
  `${stores} TiKV of ${Math.round(diskBytes / gib)} GiB, labels ${labels}, ${platform}`;

/** Returns the used space of all TiKV at the limit of `in-place`, and at that of `anywhere`. */
export function roomByHand({ stores, labels, diskBytes, platform }: Ordinary): [number, number] {
  // TiKV keeps 5 GiB free and 1 GiB in its placeholder file. From 100 GiB on, PD's 80 % less a file of 1 % are the limit.
  const isSmall = diskBytes <= 25 * gib;
  // On machines, ext4 reserves another 5 %.
  const reserved = platform === 'tiup' ? 0.05 * diskBytes : 0;
  const usable = (isSmall ? diskBytes - 6 * gib : 0.79 * diskBytes) - reserved;
  const allButOne = Math.max(3, stores - 1);
  if (labels === 'none') return [allButOne * usable, allButOne * usable];
  // Each zone holds one replica, so the smallest decides.
  const smallestZone = Math.floor(stores / 3);
  const inPlace = 3 * Math.max(1, smallestZone - 1);
  const anywhere = labels === 'isolated' || isSmall ? inPlace : Math.min(allButOne, 3 * smallestZone);
  return [inPlace * usable, anywhere * usable];
}

/** Returns the topology and its plan file, which begins with `plan`. */
export function filesOf(cluster: Ordinary, plan = ''): InputFile[] {
  const { labels, replicas = 3, platform } = cluster;
  const replication = Object.entries({
    'max-replicas': replicas,
    ...(labels !== 'none' && { 'location-labels': ['zone', 'host'] }),
    ...(labels === 'isolated' && { 'isolation-level': 'zone' }),
  })
    .map(([key, value]) => `${key}${platform === 'tiup' ? ':' : ' ='} ${JSON.stringify(value)}`)
    .join('\n      ');
  const [topology, facts] = (platform === 'tiup' ? tiup : kubernetes)(cluster, replication);
  return [
    { path: 'topology.yaml', text: topology },
    { path: 'topology.plan.yaml', text: `${plan}\n${facts}\n` },
  ];
}

export function descriptionOf(files: readonly InputFile[]) {
  const { clusters, plans } = openWorkspace(files);
  const [cluster] = clusters;
  assert.ok(cluster);
  return describeCluster(cluster, plans.get(cluster));
}

function tiup({ stores, labels, diskBytes }: Ordinary, replication: string): [string, string] {
  const zones = [1, 2, 3];
  const store = (index: number) => {
    const zone = (index % 3) + 1;
    const config = `\n    config: { server.labels: { zone: z${zone}, host: h${index + 1} } }`;
    return `  - host: 10.0.${zone}.${11 + Math.floor(index / 3)}${labels === 'none' ? '' : config}`;
  };
  const hosts = zones.flatMap((zone) =>
    [1, 2].map((last) => `10.0.${zone}.${last}: { labels: { zone: z${zone} } }`),
  );
  return [
    [
      `server_configs:\n  pd:\n    replication:\n      ${replication}`,
      'pd_servers:',
      ...zones.map((zone) => `  - host: 10.0.${zone}.1`),
      'tidb_servers:',
      ...zones.map((zone) => `  - host: 10.0.${zone}.2`),
      'tikv_servers:',
      ...Array.from({ length: stores }, (_, index) => store(index)),
      '',
    ].join('\n'),
    `hardware: { tikv: { cpu: 16, memory: 64 GiB, disk: ${diskBytes} B }, tidb: { cpu: 16, memory: 48 GiB } }
${labels === 'none' ? '' : `hosts: { ${hosts.join(', ')} }`}`,
  ];
}

function kubernetes({ stores, labels, diskBytes }: Ordinary, replication: string): [string, string] {
  const spread = labels === 'none' ? '' : '\n    - topologyKey: topology.kubernetes.io/zone';
  return [
    `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: shop }
spec:
  version: v8.5.0
  topologySpreadConstraints:${spread}
    - topologyKey: kubernetes.io/hostname
  pd:
    replicas: 3
    requests: { storage: 20Gi }
    config: |
      [replication]
      ${replication}
  tikv:
    replicas: ${stores}
    requests: { storage: "${diskBytes}" }
    limits: { cpu: 16, memory: 64Gi }
    config: {}
  tidb:
    replicas: 3
    limits: { cpu: 16, memory: 48Gi }
    config: {}
`,
    labels === 'none' ? '' : 'sites: [z1, z2, z3]',
  ];
}
