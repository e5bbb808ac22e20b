/** Writes the topology for TiUP, with the reason for each setting. */

import { shellWord } from '../../answers/actions/shell';
import type { SizedRole } from '../../base/facts/hardware';
import type { Role } from '../../base/facts/roles';
import type { Arguments, Language } from '../../base/messages/message';
import { stringText } from '../../base/text/edit/render';
import { defaultCacheShare } from '../../model/sizing/memory/cache-bytes';
import { gracefulSeconds, type Layout, type Machine } from './layout';
import { comment, survivalWords } from './messages';
import { hostLine, serverSection } from './sections';
import { cacheCapacity, isOnS3, policyFileName, s3Settings } from './tiflash-s3';
import { type Purpose, replicas } from './wishes';

export function tiupFile(layout: Layout, wishes: Purpose, name: string, language: Language): string {
  const { machines, hasZones, copies, version, split, tidbMemoryBytes } = layout;
  const hasAllInEachZone = hasZones && layout.zones.length <= copies;
  const hasProxy = machines.some(({ tiproxy }) => tiproxy);
  const format = (word: Parameters<typeof comment>[0], column: number, args = {}) =>
    comment(word, language, column, args);
  const section = (role: SizedRole, more: Lines = () => [], as: Role = role) =>
    serverSection(
      as,
      machines
        .filter((machine) => machine[role])
        .flatMap((machine, index) => [hostLine(machine.address), ...more(machine, index)]),
    );
  const labels = (machine: Machine, host: string) =>
    `      server.labels: { ${hasZones || machine.rack ? `${placeLabels(machine)}, ` : ''}host: ${host} }`;
  const tidbLimit = ({ tikv, pd }: Machine) =>
    tikv ? '24G' : pd && tidbMemoryBytes !== undefined && `${Math.floor(tidbMemoryBytes / mib)}M`;
  return [
    ...format(survivalWords[wishes.survive], 0, { machines: machines.length, zones: layout.zones.length }),
    ...(wishes.machines.given === undefined ? format('exampleAddresses', 0) : []),
    ...format('deploy', 0),
    `#   tiup cluster check ${shellWord(name)} --user root`,
    `#   tiup cluster deploy NAME ${version} ${shellWord(name)} --user root`,
    `# regionwise: version=${version}`,
    '',
    'global:',
    '  user: tidb',
    '  ssh_port: 22',
    '  deploy_dir: /tidb-deploy',
    '  data_dir: /tidb-data',
    '',
    'server_configs:',
    '  pd:',
    ...replicationLines(layout, format),
    ...(layout.isShared
      ? ['  tikv:', ...format('sharedMemory', 4), '    storage.block-cache.capacity: 20GiB']
      : []),
    ...(split === undefined
      ? []
      : ['  tikv:', ...format('severalStores', 4, { stores: split.stores }), ...shareLines(split)]),
    ...(isOnS3(layout) || hasProxy ? ['  tidb:'] : []),
    ...(hasProxy ? [...format('graceful', 4), `    graceful-wait-before-shutdown: ${gracefulSeconds}`] : []),
    ...(isOnS3(layout)
      ? [
          '    disaggregated-tiflash: true',
          '  tiflash:',
          ...format('bucket', 4, { policy: policyFileName }),
          ...Object.entries(s3Settings).map(([key, value]) => `    storage.s3.${key}: ${value}`),
        ]
      : []),
    '',
    ...(layout.stores < replicas ? [] : format(copies > replicas ? 'fiveMembers' : 'members', 0)),
    ...section('pd'),
    '',
    ...format(layout.stores < replicas ? 'oneTidb' : hasProxy ? 'behindProxy' : 'tidb', 0),
    ...(tidbMemoryBytes === undefined ? [] : format('besidePd', 0)),
    ...section('tidb', (machine) => [
      ...(hasZones ? ['    config:', `      labels: { ${placeLabels(machine)} }`] : []),
      ...(tidbLimit(machine) ? ['    resource_control:', `      memory_limit: ${tidbLimit(machine)}`] : []),
    ]),
    '',
    ...format(hasAllInEachZone ? 'storesInZones' : layout.stores < replicas ? 'oneStore' : 'stores', 0),
    ...section('tikv', (machine, index) =>
      layout.stores < replicas
        ? []
        : Array.from({ length: split?.stores ?? 1 }, (_, at) => [
            ...(at === 0 ? [] : [hostLine(machine.address)]),
            // TiUP names the directories of a store after its port.
            ...(split === undefined ? [] : [`    port: ${20160 + at}`, `    status_port: ${20180 + at}`]),
            '    config:',
            labels(machine, `h${index + 1}`),
          ]).flat(),
    ),
    '',
    ...(machines.some(({ tiflash }) => tiflash)
      ? [
          ...format('tiflash', 0, {
            labels: levelsOf(layout)
              .map((level) => `"${level}"`)
              .join(', '),
          }),
          ...section('tiflash', (machine, index) => [
            ...modeLines(machine, layout),
            '    learner_config:',
            labels(machine, `f${index + 1}`),
          ]),
          '',
        ]
      : []),
    ...(hasProxy ? [...format('tiproxy', 0), ...section('tiproxy'), ''] : []),
    ...(machines.some(({ ticdc }) => ticdc) ? [...format('ticdc', 0), ...section('ticdc'), ''] : []),
    ...section('monitoring'),
    ...section('monitoring', undefined, 'grafana'),
    ...section('monitoring', undefined, 'alertmanager'),
    '',
  ].join('\n');
}

/** Returns the location labels of a machine, such as `region: east, zone: z1` or `rack: rack1`. */
export function placeLabels({ region, zone, rack }: Machine): string {
  if (rack !== undefined) return `rack: ${rack}`;
  return `${region === undefined ? '' : `region: ${stringText(region)}, `}zone: ${stringText(zone)}`;
}

const mib = 1024 ** 2;

/**
 * Returns the settings that divide a machine between its stores. The memory limit is TiKV's default of 75 % of a
 * store's share. Source: TiDB documentation, hybrid-deployment-topology.
 */
function shareLines({ stores, cpuCores, memoryBytes, diskBytes }: NonNullable<Layout['split']>): string[] {
  const each = (bytes: number) => `${Math.floor(bytes / stores / mib)}MiB`;
  return [
    `    storage.block-cache.capacity: ${each(defaultCacheShare() * memoryBytes)}`,
    `    memory-usage-limit: ${each(0.75 * memoryBytes)}`,
    `    readpool.unified.max-thread-count: ${Math.floor((0.8 * cpuCores) / stores)}`,
    `    raftstore.capacity: ${each(diskBytes)}`,
  ];
}

function modeLines({ tiflash }: Machine, layout: Layout): string[] {
  if (tiflash === 'coupled') return [];
  const cache = [
    '      storage.remote.cache.dir: /tidb-data/tiflash-cache',
    `      storage.remote.cache.capacity: ${cacheCapacity(layout)}`,
  ];
  return [
    '    config:',
    `      flash.disaggregated_mode: tiflash_${tiflash}`,
    '      storage.main.dir: [/tidb-data/tiflash-9000]',
    ...(tiflash === 'compute' ? cache : []),
  ];
}

/** Returns the location labels, widest first. */
export function levelsOf({ hasZones, machines }: Layout): string[] {
  if (!hasZones) return machines[0]?.rack === undefined ? ['host'] : ['rack', 'host'];
  return [...(machines[0]?.region === undefined ? [] : ['region']), 'zone', 'host'];
}

type Lines = (machine: Machine, index: number) => readonly string[];

function replicationLines(
  layout: Layout,
  format: (word: Parameters<typeof comment>[0], column: number, args?: Arguments) => readonly string[],
): readonly string[] {
  const { hasZones, stores, zones, copies, isolation, machines } = layout;
  if (stores < replicas) return [...format('oneCopy', 4), '    replication.max-replicas: 1'];
  const inOneZone = zones.length > 1 ? 'twoZones' : machines[0]?.rack ? 'rackLevels' : 'hostLevel';
  const isolated = [
    ...format(isolation === 'host' ? 'isolation' : 'wideIsolation', 4, { level: isolation }),
    `    replication.isolation-level: ${isolation}`,
  ];
  return [
    ...format(copies > replicas ? 'fiveCopies' : 'copies', 4),
    `    replication.max-replicas: ${copies}`,
    ...format(hasZones ? 'zoneLevels' : inOneZone, 4),
    `    replication.location-labels: [${levelsOf(layout).join(', ')}]`,
    // With one store on each of as many machines as copies, isolation changes nothing and would be reported as a
    // risk.
    ...(stores > copies || layout.split || isolation !== 'host' ? isolated : []),
  ];
}
