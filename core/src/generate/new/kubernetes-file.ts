/** Writes the TidbCluster manifest for TiDB Operator, with the reason for each setting. */

import { shellWord } from '../../answers/actions/shell';
import type { SizedRole } from '../../base/facts/hardware';
import type { Language } from '../../base/messages/message';
import { stringText } from '../../base/text/edit/render';
import type { TiFlashMode } from '../../input/cluster/cluster';
import { gracefulSeconds, type Layout } from './layout';
import { comment, survivalWords } from './messages';
import { componentHead, objectHead } from './sections';
import { cacheCapacity, isOnS3, policyFileName, s3Settings } from './tiflash-s3';
import { levelsOf } from './tiup-file';
import { type Purpose, replicas } from './wishes';

const zoneKey = 'topology.kubernetes.io/zone';
const hostKey = 'kubernetes.io/hostname';

/** Returns PD's location label for a level. Close reads need the short name `zone`, which TiDB Operator translates. */
export function storeLabel({ readsClose }: Layout, level: string): string {
  if (readsClose) return level;
  return level === 'host' ? hostKey : `topology.kubernetes.io/${level}`;
}

/** The resources of one Pod of each component. */
export type Pods = Readonly<
  Record<'pd' | 'tikv' | 'tidb', Resources> & Partial<Record<SizedRole, Resources>>
>;

/** Returns the Pods that `new` writes. `diskBytes` is undefined if the disk has not been sized yet. */
export function usualPods(diskBytes: number | undefined): Pods {
  return {
    pd: { cpu: 2, memory: '8Gi', storage: '100Gi' },
    // The smallest production Node has 16 cores and 64 GiB. This is what remains after the system's share.
    tikv: { cpu: 15, memory: '57Gi', storage: volume(diskBytes) },
    tidb: { cpu: 4, memory: '16Gi' },
  };
}

export function kubernetesFile(
  layout: Layout,
  wishes: Purpose,
  { name, pods }: { readonly name: string; readonly pods: Pods },
  language: Language,
): string {
  const { machines, zones, hasZones, stores, copies, isolation, version } = layout;
  const format = (word: Parameters<typeof comment>[0], column: number, args = {}) =>
    comment(word, language, column, args);
  const count = (role: SizedRole) => machines.filter((machine) => machine[role]).length;
  const levels = hasZones ? [zoneKey, hostKey] : [hostKey];
  const labels = levelsOf(layout).map((level) => storeLabel(layout, level));
  const header = (clusterName: string) => [
    ...objectHead('TidbCluster', clusterName, 'tidb'),
    'spec:',
    `  version: ${version}`,
    '  timezone: UTC',
    ...format('retain', 2),
    '  pvReclaimPolicy: Retain',
    '  enableDynamicConfiguration: true',
    '  configUpdateStrategy: RollingUpdate',
    ...format('spread', 2),
    '  topologySpreadConstraints:',
    ...levels.map((key) => `    - topologyKey: ${key}`),
    ...(hasZones ? zoneLines(zones, wishes.zones.given === undefined ? format('zoneNames', 16) : []) : []),
  ];
  const tidbConfig = [
    ...(pods.tiproxy
      ? [...format('graceful', 6), `      graceful-wait-before-shutdown = ${gracefulSeconds}`]
      : []),
    ...(isOnS3(layout) ? ['      disaggregated-tiflash = true'] : []),
  ];
  const hint = format('tiflash', 4, { labels: labels.map((key) => JSON.stringify(key)).join(', ') });
  const tiflash = (mode: TiFlashMode) =>
    tiflashLines(
      layout,
      mode,
      pods.tiflash,
      mode === 'compute' ? [] : hint,
      format('bucket', 8, { policy: policyFileName }),
    );
  return [
    ...format(survivalWords[wishes.survive], 0, { machines: machines.length, zones: zones.length }),
    ...format('deploy', 0),
    '#   kubectl create namespace tidb',
    `#   kubectl apply -f ${shellWord(name)}`,
    ...header('tidb'),
    ...componentHead(
      'pd',
      count('pd'),
      stores < replicas ? [] : format(copies > replicas ? 'fiveMembers' : 'members', 4),
    ),
    ...format('failover', 4),
    '    maxFailoverCount: 0',
    ...resources(pods.pd),
    '    config: |',
    '      [replication]',
    ...format(stores < replicas ? 'oneCopy' : copies > replicas ? 'fiveCopies' : 'copies', 6),
    `      max-replicas = ${stores < replicas ? 1 : copies}`,
    ...format(hasZones ? 'zoneLevels' : 'hostLevel', 6),
    ...(layout.readsClose ? format('shortLabels', 6) : []),
    `      location-labels = [${labels.map((key) => JSON.stringify(key)).join(', ')}]`,
    ...(isolation === 'host'
      ? []
      : [
          ...format('wideIsolation', 6, { level: isolation }),
          `      isolation-level = "${storeLabel(layout, isolation)}"`,
        ]),
    ...componentHead('tikv', stores),
    '    maxFailoverCount: 0',
    ...format('memoryLimit', 4),
    ...resources(pods.tikv),
    '    config: {}',
    ...componentHead('tidb', count('tidb')),
    '    maxFailoverCount: 0',
    '    service:',
    '      type: ClusterIP',
    ...resources(pods.tidb),
    ...(tidbConfig.length === 0 ? ['    config: {}'] : ['    config: |', ...tidbConfig]),
    ...(pods.tiproxy ? tiproxyLines(count('tiproxy'), pods.tiproxy) : []),
    ...(pods.ticdc ? ticdcLines(count('ticdc'), pods.ticdc, format('ticdc', 4)) : []),
    ...(isOnS3(layout)
      ? [
          ...tiflash('write'),
          '---',
          ...format('computePart', 0),
          ...header('tidb-compute'),
          '  cluster:',
          '    name: tidb',
          ...tiflash('compute'),
        ]
      : tiflash('coupled')),
    ...(pods.monitoring ? monitorLines(pods.monitoring, version, isOnS3(layout)) : []),
    '',
  ].join('\n');
}

/** Returns `spec.tiflash` for the nodes of one mode. TiDB Operator labels them with the labels of their Nodes. */
function tiflashLines(
  layout: Layout,
  mode: TiFlashMode,
  pod: Resources | undefined,
  about: readonly string[],
  aboutBucket: readonly string[],
): readonly string[] {
  if (pod === undefined) return [];
  // TiDB Operator 1 reads no dotted keys.
  const table = (name: string, settings: Readonly<Record<string, string | number>>) => [
    `        [${name}]`,
    ...Object.entries(settings).map(([key, value]) => `        ${key} = ${JSON.stringify(value)}`),
  ];
  const cache = { dir: '/data0/cache', capacity: cacheCapacity(layout) };
  return [
    ...componentHead('tiflash', layout.machines.filter(({ tiflash }) => tiflash === mode).length, about),
    '    maxFailoverCount: 0',
    ...resources({ cpu: pod.cpu, memory: pod.memory }),
    '    storageClaims:',
    '      - resources:',
    '          requests:',
    `            storage: ${pod.storage}`,
    ...(mode === 'coupled'
      ? ['    config: {}']
      : [
          '    config:',
          '      config: |',
          ...table('flash', { disaggregated_mode: `tiflash_${mode}` }),
          ...aboutBucket,
          ...table('storage.s3', s3Settings),
          ...(mode === 'compute' ? table('storage.remote.cache', cache) : []),
        ]),
  ];
}

/** Returns `spec.tiproxy`. TiProxy has its own releases, so it cannot use the cluster's version. */
function tiproxyLines(count: number, pod: Resources): readonly string[] {
  return [...componentHead('tiproxy', count, ['    version: v1.3.2']), ...resources(pod), '    config: {}'];
}

function ticdcLines(
  count: number,
  { storage, ...pod }: Resources,
  about: readonly string[],
): readonly string[] {
  const directory = '/var/lib/ticdc-data';
  return [
    ...componentHead('ticdc', count, about),
    ...resources(pod),
    '    storageVolumes:',
    `      - { name: data, storageSize: ${storage}, mountPath: ${directory} }`,
    '    config: |',
    `      data-dir = "${directory}"`,
  ];
}

/**
 * Returns the TidbMonitor. Grafana and the helper containers request no resources. Source: TiDB Operator v1.6,
 * examples/basic/tidb-monitor.yaml.
 */
function monitorLines(
  { storage, ...pod }: Resources,
  version: string,
  hasComputePart: boolean,
): readonly string[] {
  const image = (key: string, name: string, tag: string) => [
    `  ${key}:`,
    `    baseImage: ${name}`,
    `    version: ${tag}`,
  ];
  return [
    '---',
    ...objectHead('TidbMonitor', 'tidb', 'tidb'),
    'spec:',
    '  clusters:',
    '    - name: tidb',
    ...(hasComputePart ? ['    - name: tidb-compute'] : []),
    '  persistent: true',
    `  storage: ${storage}`,
    ...image('prometheus', 'prom/prometheus', 'v2.27.1'),
    '    reserveDays: 30',
    ...resources(pod),
    ...image('grafana', 'grafana/grafana', '7.5.11'),
    ...image('initializer', 'pingcap/tidb-monitor-initializer', version),
    ...image('reloader', 'pingcap/tidb-monitor-reloader', 'v1.0.1'),
    ...image('prometheusReloader', 'quay.io/prometheus-operator/prometheus-config-reloader', 'v0.49.0'),
  ];
}

function zoneLines(zones: readonly string[], about: readonly string[]): readonly string[] {
  return [
    '  affinity:',
    '    nodeAffinity:',
    '      requiredDuringSchedulingIgnoredDuringExecution:',
    '        nodeSelectorTerms:',
    '          - matchExpressions:',
    `              - key: ${zoneKey}`,
    '                operator: In',
    ...about,
    `                values: [${zones.map(stringText).join(', ')}]`,
  ];
}

interface Resources {
  readonly cpu: number;
  readonly memory: string;
  readonly storage?: string;
}

/** Returns the resources of a Pod, with requests equal to limits. */
function resources({ cpu, memory, storage }: Resources): readonly string[] {
  const own = [`      cpu: "${cpu}"`, `      memory: ${memory}`];
  return [
    '    requests:',
    ...own,
    ...(storage === undefined ? [] : [`      storage: ${storage}`]),
    '    limits:',
    ...own,
  ];
}

/** Formats a volume size for a manifest, rounded up to a multiple of 10 Gi. */
function volume(bytes = 500e9): string {
  return `${Math.ceil(bytes / 1024 ** 3 / 10) * 10}Gi`;
}
