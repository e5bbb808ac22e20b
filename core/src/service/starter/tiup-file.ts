/** The topology for TiUP, with the reason for each setting. */

import { shellWord } from '../../answers/actions/shell';
import { newestLts } from '../../base/facts/versions';
import type { Language } from '../../base/messages/message';
import { stringText } from '../../base/text/render';
import type { Layout, Machine } from './layout';
import { comment } from './said';
import { replicas, type Wishes } from './wishes';

export function tiupFile(layout: Layout, wishes: Wishes, name: string, language: Language): string {
  const { machines, hasZones } = layout;
  const say = (word: Parameters<typeof comment>[0], column: number, args = {}) =>
    comment(word, language, column, args);
  const section = (key: string, role: 'pd' | 'tidb' | 'tikv' | 'monitoring', more: Lines = () => []) => [
    `${key}:`,
    ...machines
      .filter((machine) => machine[role])
      .flatMap((machine, index) => [`  - host: ${stringText(machine.address)}`, ...more(machine, index)]),
  ];
  const survives = { zone: 'survivesZone', machine: 'survivesMachine', nothing: 'survivesNothing' } as const;
  return lines([
    ...say(survives[wishes.survive], 0, { machines: machines.length, zones: layout.zones.length }),
    ...(wishes.machines.given === undefined ? say('exampleAddresses', 0) : []),
    ...say('deploy', 0),
    `#   tiup cluster check ${shellWord(name)} --user root`,
    `#   tiup cluster deploy NAME ${newestLts} ${shellWord(name)} --user root`,
    `# regionwise: version=${newestLts}`,
    '',
    'global:',
    '  user: tidb',
    '  ssh_port: 22',
    '  deploy_dir: /tidb-deploy',
    '  data_dir: /tidb-data',
    '',
    'server_configs:',
    '  pd:',
    ...replicationLines(layout, say),
    ...(layout.isShared
      ? ['  tikv:', ...say('sharedMemory', 4), '    storage.block-cache.capacity: 20GiB']
      : []),
    '',
    ...(layout.stores < replicas ? [] : say('members', 0)),
    ...section('pd_servers', 'pd'),
    '',
    ...say(layout.stores < replicas ? 'oneTidb' : 'tidb', 0),
    ...section('tidb_servers', 'tidb', ({ tikv }) =>
      tikv ? ['    resource_control:', '      memory_limit: 24G'] : [],
    ),
    '',
    ...say(hasZones ? 'storesInZones' : layout.stores < replicas ? 'oneStore' : 'stores', 0),
    ...section('tikv_servers', 'tikv', ({ zone }, index) =>
      layout.stores < replicas
        ? []
        : [
            '    config:',
            `      server.labels: { ${hasZones ? `zone: ${stringText(zone)}, ` : ''}host: h${index + 1} }`,
          ],
    ),
    '',
    ...section('monitoring_servers', 'monitoring'),
    ...section('grafana_servers', 'monitoring'),
    ...section('alertmanager_servers', 'monitoring'),
  ]);
}

type Lines = (machine: Machine, index: number) => readonly string[];

function replicationLines(
  { hasZones, stores, zones }: Layout,
  say: (word: Parameters<typeof comment>[0], column: number) => readonly string[],
): readonly string[] {
  if (stores < replicas) return [...say('oneCopy', 4), '    replication.max-replicas: 1'];
  return [
    ...say('copies', 4),
    `    replication.max-replicas: ${replicas}`,
    ...say(hasZones ? 'zoneLevels' : zones.length > 1 ? 'twoZones' : 'hostLevel', 4),
    `    replication.location-labels: [${hasZones ? 'zone, ' : ''}host]`,
    // With as many machines as copies it would keep PD from nothing and be told as a risk.
    ...(stores > replicas ? [...say('isolation', 4), '    replication.isolation-level: host'] : []),
  ];
}

function lines(all: readonly string[]): string {
  return `${all.join('\n')}\n`;
}
