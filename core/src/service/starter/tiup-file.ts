/** The topology for TiUP, with the reason for each setting. */

import { shellWord } from '../../answers/actions/shell';
import type { Arguments, Language } from '../../base/messages/message';
import { stringText } from '../../base/text/render';
import type { Layout, Machine } from './layout';
import { comment, survivalWords } from './said';
import { type Purpose, replicas } from './wishes';

export function tiupFile(layout: Layout, wishes: Purpose, name: string, language: Language): string {
  const { machines, hasZones, copies, version } = layout;
  const hasAllInEachZone = hasZones && layout.zones.length <= copies;
  const say = (word: Parameters<typeof comment>[0], column: number, args = {}) =>
    comment(word, language, column, args);
  const section = (key: string, role: 'pd' | 'tidb' | 'tikv' | 'monitoring', more: Lines = () => []) => [
    `${key}:`,
    ...machines
      .filter((machine) => machine[role])
      .flatMap((machine, index) => [`  - host: ${stringText(machine.address)}`, ...more(machine, index)]),
  ];
  return lines([
    ...say(survivalWords[wishes.survive], 0, { machines: machines.length, zones: layout.zones.length }),
    ...(wishes.machines.given === undefined ? say('exampleAddresses', 0) : []),
    ...say('deploy', 0),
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
    ...replicationLines(layout, say),
    ...(layout.isShared
      ? ['  tikv:', ...say('sharedMemory', 4), '    storage.block-cache.capacity: 20GiB']
      : []),
    '',
    ...(layout.stores < replicas ? [] : say(copies > replicas ? 'fiveMembers' : 'members', 0)),
    ...section('pd_servers', 'pd'),
    '',
    ...say(layout.stores < replicas ? 'oneTidb' : 'tidb', 0),
    ...section('tidb_servers', 'tidb', ({ tikv }) =>
      tikv ? ['    resource_control:', '      memory_limit: 24G'] : [],
    ),
    '',
    ...say(hasAllInEachZone ? 'storesInZones' : layout.stores < replicas ? 'oneStore' : 'stores', 0),
    ...section('tikv_servers', 'tikv', (machine, index) =>
      layout.stores < replicas
        ? []
        : [
            '    config:',
            `      server.labels: { ${hasZones ? `${placeLabels(machine)}, ` : ''}host: h${index + 1} }`,
          ],
    ),
    '',
    ...section('monitoring_servers', 'monitoring'),
    ...section('grafana_servers', 'monitoring'),
    ...section('alertmanager_servers', 'monitoring'),
  ]);
}

/** `region: east, zone: z1`. */
export function placeLabels({ region, zone }: Machine): string {
  return `${region === undefined ? '' : `region: ${stringText(region)}, `}zone: ${stringText(zone)}`;
}

type Lines = (machine: Machine, index: number) => readonly string[];

function replicationLines(
  { hasZones, stores, zones, copies, isolation, machines }: Layout,
  say: (word: Parameters<typeof comment>[0], column: number, args?: Arguments) => readonly string[],
): readonly string[] {
  if (stores < replicas) return [...say('oneCopy', 4), '    replication.max-replicas: 1'];
  const wide = machines[0]?.region === undefined ? 'zone, ' : 'region, zone, ';
  const isolated = [
    ...say(isolation === 'host' ? 'isolation' : 'wideIsolation', 4, { level: isolation }),
    `    replication.isolation-level: ${isolation}`,
  ];
  return [
    ...say(copies > replicas ? 'fiveCopies' : 'copies', 4),
    `    replication.max-replicas: ${copies}`,
    ...say(hasZones ? 'zoneLevels' : zones.length > 1 ? 'twoZones' : 'hostLevel', 4),
    `    replication.location-labels: [${hasZones ? wide : ''}host]`,
    // With as many machines as copies it would keep PD from nothing and be told as a risk.
    ...(stores > copies || isolation !== 'host' ? isolated : []),
  ];
}

function lines(all: readonly string[]): string {
  return `${all.join('\n')}\n`;
}
