import { strict as assert } from 'node:assert';
import { zoned } from '../../../cluster-of';
import { adding, beside, table } from '../table';
import { answered, manifest } from './answered';

/** Returns `pd-ctl store` for stores with full disks, of which the first `down` are Down. */
const fullStores = (addresses: readonly string[], down = addresses.length) => ({
  'state/store.json': JSON.stringify({
    count: addresses.length,
    stores: addresses.map((address, at) => ({
      store: { id: at + 1, address: `${address}:20160`, state_name: at < down ? 'Down' : 'Up' },
      status: { capacity: '100GiB', available: '9MiB', used_size: '98GiB', region_count: 900 },
    })),
  }),
});

const topology = `# regionwise: version=v8.5.1\n${zoned(3, 1)}`;
const machines = (disk: string, text = topology) =>
  beside({ 'topology.plan.yaml': `hardware: { tikv: { ${disk} } }\n` }, text);
const downMachines = (down?: number) => ({
  ...machines('cpu: 8, disk: 100 GiB'),
  ...fullStores(['10.0.1.1', '10.0.2.1', '10.0.3.1'], down),
});
const pods = (tikv: string) => ({ 'db.yaml': manifest({ tikv: `replicas: 3, ${tikv}` }) });
const downPods = (tikv: string, down?: number) => ({
  ...pods(tikv),
  ...fullStores(
    [0, 1, 2].map((n) => `db-tikv-${n}.db-tikv-peer.prod.svc`),
    down,
  ),
});
const request = (size: string) => `requests: { storage: ${size} }`;
const limited = (size: string) => `${request(size)}, limits: { storage: ${size} }`;
const raft = (size: string) =>
  `${request('100Gi')}, storageVolumes: [{ name: raft, storageSize: ${size}, mountPath: /raft }]`;
const claims = 'patch pvc -n prod tikv-db-tikv-0 tikv-db-tikv-1 tikv-db-tikv-2';
const onlyDisks = ['refused', 'Only larger disks are safe'];

table('a change during an outage', [
  [
    'grows the disks, and starts the stores',
    downMachines(),
    machines('cpu: 8, disk: 300 GiB'),
    ['Each file system', 'tiup start -N 10.0.1.1:20160,10.0.2.1:20160,10.0.3.1:20160'],
    ['tiup stop'],
  ],
  [
    'starts only those that are down',
    downMachines(2),
    machines('cpu: 8, disk: 300 GiB'),
    ['tiup start -N 10.0.1.1:20160,10.0.2.1:20160\n'],
  ],
  ['does not shrink the disks', downMachines(), machines('cpu: 8, disk: 50 GiB'), onlyDisks],
  ['does not add cores with the disks', downMachines(), machines('cpu: 16, disk: 300 GiB'), onlyDisks],
  [
    'does not add a node with the disks',
    downMachines(),
    machines('cpu: 8, disk: 300 GiB', adding('tidb_servers', 'host: 10.0.9.1', topology)),
    onlyDisks,
  ],
  [
    'patches the claims, which Operator v1 would leave alone',
    downPods(request('100Gi')),
    pods(request('300Gi')),
    ['patch -n prod tidbcluster db', claims, '300Gi'],
  ],
  ['does so with a new limit too', downPods(limited('100Gi')), pods(limited('300Gi')), [claims]],
  [
    'patches only the claims that grow',
    downPods(raft('10Gi')),
    pods(raft('20Gi')),
    ['tikv-raft-db-tikv-0', '20Gi'],
    [claims],
  ],
  ['adds no volume, which needs restarts', downPods(request('100Gi')), pods(raft('20Gi')), ['refused']],
  ['does not shrink a volume', downPods(request('100Gi')), pods(request('50Gi')), ['refused']],
]);

table('larger volumes without an outage', [
  [
    'have their claims patched if a store is down',
    downPods(request('100Gi'), 1),
    pods(request('300Gi')),
    [claims],
  ],
  [
    'are left to the operator otherwise',
    downPods(request('100Gi'), 0),
    pods(request('300Gi')),
    ['300Gi'],
    ['patch pvc'],
  ],
]);

describe('a step that adds space during an outage', () => {
  it('does not say that the Regions serve', () => {
    const { ok, steps, outcome } = answered(downMachines(), machines('cpu: 8, disk: 300 GiB'));
    assert.deepEqual([ok, outcome.status], [true, 'failed']);
    for (const { effect } of steps) assert.doesNotMatch(effect.sentence, /keep serving/);
  });
});
