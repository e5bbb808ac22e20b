import { adding, base, beside, configured, table } from './table';

const planned = (tikv: string, text = own, more = '') =>
  beside(
    {
      'topology.plan.yaml': `hardware:\n  default: { cpu: 16, memory: 64 GiB, disk: 1 TB }\n  tikv: { ${tikv} }\n${more}`,
    },
    text,
  );

/** The usual cluster, in which the first machine of each zone also runs PD and TiDB. */
const shared = base;
/** The same with a machine for each TiKV. */
const own = base.replace(/10\.0\.(\d)\.(\d)\n {4}config/g, '10.0.$1.1$2\n    config');
const stopAndStart = (host: string, work: string) => [
  `stores=${host}:20160 && within 2 may_stop`,
  'evict_leaders all',
  ` -N ${host}:20160 --yes`,
  `# ${host}: ${work}`,
  ` -N ${host}:20160 --wait-timeout 900 && until_caught_up`,
  'scheduler remove',
];
const unlabelled = `pd_servers: [{ host: 10.0.0.1 }]
tidb_servers: [{ host: 10.0.0.1 }]
tikv_servers:
${[1, 2, 3].map((n) => `  - { host: 10.0.1.${n} }\n  - { host: 10.0.1.${n}, port: 20161, status_port: 20181 }\n`).join('')}`;

table('a change of hardware', [
  [
    'larger disks grow without a restart',
    planned(''),
    planned('disk: 2 TB'),
    ['Each file system has the new size', 'no rollback'],
    ['--yes', 'tiup restart'],
  ],
  [
    'more cores stop one machine at a time',
    planned(''),
    planned('cpu: 32'),
    ['10.0.1.11', '10.0.1.12', '10.0.2.11', '10.0.3.12'].flatMap((host) =>
      stopAndStart(host, 'cpu 16 -> 32'),
    ),
    ['10.0.1.1:'],
  ],
  [
    'cores and memory stop a machine once',
    planned(''),
    planned('cpu: 32, memory: 128 GiB'),
    stopAndStart('10.0.1.11', 'cpu 16 -> 32, memory 64 GiB -> 128 GiB'),
  ],
  [
    'a rollback gives the old hardware back',
    planned(''),
    planned('cpu: 32'),
    ['rollback: # 10.0.3.12: cpu 32 -> 16'],
  ],
  [
    'only the machine that changes stops',
    planned(''),
    planned('', own, 'hosts: { 10.0.2.11: { cpu: 32 } }\n'),
    stopAndStart('10.0.2.11', 'cpu 16 -> 32'),
    ['10.0.1.11', '10.0.2.12'],
  ],
  [
    'a smaller disk needs a replica of the data',
    planned(''),
    planned('disk: 500 GB'),
    ['copy the data to the smaller disk', '--yes'],
  ],
  [
    'more memory comes before the larger cache',
    planned(''),
    planned('memory: 128 GiB', configured('tikv: { storage.block-cache.capacity: 56GiB }', own)),
    ['10.0.3.12: memory 64 GiB -> 128 GiB', 'block-cache.capacity'],
  ],
  [
    'less memory comes after the smaller cache',
    planned(''),
    planned('memory: 32 GiB', configured('tikv: { storage.block-cache.capacity: 12GiB }', own)),
    ['block-cache.capacity', '10.0.1.11: memory 64 GiB -> 32 GiB'],
  ],
  [
    'a new machine is bought with its hardware',
    planned(''),
    planned('', adding('tidb_servers', 'host: 10.0.9.9', own), 'hosts: { 10.0.9.9: { cpu: 32 } }\n'),
    ['tiup scale-out'],
    ['--yes'],
  ],
  [
    'new nodes join before those of their role stop for more cores',
    planned(''),
    planned('', adding('tidb_servers', 'host: 10.0.9.9', own), '  tidb: { cpu: 32 }\n'),
    ['tiup scale-out', '--yes'],
  ],
  [
    'all nodes of a machine stop together',
    planned('', shared),
    planned('', shared, 'hosts: { 10.0.1.1: { cpu: 32 } }\n'),
    ['move_pd_leader', '-N 10.0.1.1:2379 --yes', '-N 10.0.1.1:4000,10.0.1.1:20160 --yes'],
    ['--restore-leaders'],
  ],
  [
    'a disk that PD, TiDB and TiKV share grows once',
    beside({ 'topology.plan.yaml': 'hardware: { default: { disk: 1 TB } }' }, shared),
    beside({ 'topology.plan.yaml': 'hardware: { default: { disk: 2 TB } }' }, shared),
    ['Once step 1 has ended'],
    ['step 2'],
  ],
  [
    'a machine with two replicas of a Region cannot stop',
    planned('', unlabelled),
    planned('cpu: 32', unlabelled),
    ['refused: While 10.0.1.1 is stopped'],
  ],
  [
    'the only PD stops without a check, which could never pass',
    planned('', unlabelled),
    planned('', unlabelled, 'hosts: { 10.0.0.1: { cpu: 32 } }\n'),
    ['tiup stop -N 10.0.0.1:2379', 'until_caught_up'],
    ['may_stop'],
  ],
  ['hardware that was unknown has not changed', own, planned('cpu: 32'), [], ['tiup']],
]);
