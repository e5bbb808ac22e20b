/** The TidbCluster for TiDB Operator, with the reason for each setting. */

import { shellWord } from '../../answers/actions/shell';
import { newestLts } from '../../base/facts/versions';
import type { Language } from '../../base/messages/message';
import { stringText } from '../../base/text/render';
import type { Layout } from './layout';
import { comment } from './said';
import { replicas, type Wishes } from './wishes';

const zoneKey = 'topology.kubernetes.io/zone';
const hostKey = 'kubernetes.io/hostname';

/** `diskBytes` is left out where it is still to be found. */
export function kubernetesFile(
  layout: Layout,
  wishes: Wishes,
  { name, diskBytes }: { readonly name: string; readonly diskBytes: number | undefined },
  language: Language,
): string {
  const { machines, zones, hasZones, stores } = layout;
  const say = (word: Parameters<typeof comment>[0], column: number, args = {}) =>
    comment(word, language, column, args);
  const survives = { zone: 'survivesZone', machine: 'survivesMachine', nothing: 'survivesNothing' } as const;
  const count = (role: 'pd' | 'tidb') => machines.filter((machine) => machine[role]).length;
  const levels = hasZones ? [zoneKey, hostKey] : [hostKey];
  return [
    ...say(survives[wishes.survive], 0, { machines: machines.length, zones: zones.length }),
    ...say('deploy', 0),
    '#   kubectl create namespace tidb',
    `#   kubectl apply -f ${shellWord(name)}`,
    'apiVersion: pingcap.com/v1alpha1',
    'kind: TidbCluster',
    'metadata:',
    '  name: tidb',
    '  namespace: tidb',
    'spec:',
    `  version: ${newestLts}`,
    '  timezone: UTC',
    ...say('retain', 2),
    '  pvReclaimPolicy: Retain',
    '  enableDynamicConfiguration: true',
    '  configUpdateStrategy: RollingUpdate',
    ...say('spread', 2),
    '  topologySpreadConstraints:',
    ...levels.map((key) => `    - topologyKey: ${key}`),
    ...(hasZones ? zoneLines(zones, wishes.zones.given === undefined ? say('zoneNames', 16) : []) : []),
    '  pd:',
    '    baseImage: pingcap/pd',
    ...(stores < replicas ? [] : say('members', 4)),
    `    replicas: ${count('pd')}`,
    ...say('failover', 4),
    '    maxFailoverCount: 0',
    ...resources({ cpu: 2, memory: '8Gi', storage: '100Gi' }),
    '    config: |',
    '      [replication]',
    ...say(stores < replicas ? 'oneCopy' : 'copies', 6),
    `      max-replicas = ${stores < replicas ? 1 : replicas}`,
    ...say(hasZones ? 'zoneLevels' : 'hostLevel', 6),
    `      location-labels = [${levels.map((key) => JSON.stringify(key)).join(', ')}]`,
    '  tikv:',
    '    baseImage: pingcap/tikv',
    `    replicas: ${stores}`,
    '    maxFailoverCount: 0',
    ...say('memoryLimit', 4),
    ...resources({ cpu: 8, memory: '32Gi', storage: volume(diskBytes) }),
    '    config: {}',
    '  tidb:',
    '    baseImage: pingcap/tidb',
    `    replicas: ${count('tidb')}`,
    '    maxFailoverCount: 0',
    '    service:',
    '      type: ClusterIP',
    ...resources({ cpu: 4, memory: '16Gi' }),
    '    config: {}',
    '',
  ].join('\n');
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

/** As much is reserved as may be used. */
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

/** In the unit that manifests have; never less than asked for. */
function volume(bytes = 500e9): string {
  return `${Math.ceil(bytes / 1024 ** 3 / 10) * 10}Gi`;
}
