import { strict as assert } from 'node:assert';

import { differenceOf } from '#core/model/difference/difference';
import { adding, base, beside, cluster, configured, table } from './table';
import { type DumpedStore, healthDump, inputFiles, opened, runbookOf, storeDump } from './written';

type Shown = Readonly<Record<string, Partial<DumpedStore>>>;

/** The stores of `base`, with what differs by host. Other hosts are stores that the file lacks. */
function dump(shown: Shown, all: Partial<DumpedStore> = {}): string {
  const listed = [1, 2, 3].flatMap((zone) => [1, 2].map((at) => `10.0.${zone}.${at}`));
  return storeDump(
    [...new Set([...listed, ...Object.keys(shown)])].map((host) => {
      const [, , zone, at] = host.split('.');
      return { host, labels: { zone: `z${zone}`, host: `z${zone}h${at}` }, ...all, ...shown[host] };
    }),
  );
}

const running = (shown: Shown, text = base, all: Partial<DumpedStore> = {}) =>
  beside({ 'state/store.json': dump(shown, all) }, text);
const at = (version: string, text = base) => text.replace('v8.5.1', version);
const tuned = (text = base) => configured('tidb: { token-limit: 2000 }', text);
const without = (host: string) => base.replace(new RegExp(`  - host: ${host}\n    config:\n.*\n`), '');
const members = ['10.0.1.1', '10.0.2.1', '10.0.3.1'];

const halfway = (text: string) => running({ '10.0.1.1': { version: '8.5.1' } }, text, { version: '7.5.6' });

table('an upgrade that broke off', [
  [
    'goes to no older version',
    halfway(at('v7.5.6')),
    at('v8.1.2'),
    ['refused: The pd-ctl output shows v8.5.1 on 10.0.1.1'],
  ],
  ['goes to no older patch', halfway(at('v7.5.6')), at('v8.5.0'), ['refused', 'v8.5.0 is a downgrade']],
  ['is run again', halfway(at('v7.5.6')), base, ['tiup upgrade v8.5.1']],
  ['is finished although the old file has the version', halfway(base), base, ['tiup upgrade v8.5.1']],
  ['allows no restart', halfway(at('v7.5.6')), tuned(at('v7.5.6')), ['refused', 'finish it first']],
  [
    'is named where nothing changes',
    halfway(at('v7.5.6')),
    at('v7.5.6'),
    ['risk: The pd-ctl output shows v8.5.1'],
    ['tiup'],
  ],
  [
    'is not made up from a Tombstone',
    running({ '10.0.1.7': { version: '8.5.1', state: 'Tombstone' } }, at('v7.5.6'), { version: '7.5.6' }),
    at('v8.1.2'),
    ['tiup upgrade v8.1.2'],
  ],
  [
    'is not made up from stores that are all behind',
    running({}, base, { version: '8.5.0' }),
    tuned(),
    ['tiup reload', 'risk: The pd-ctl output shows v8.5.0'],
    ['tiup upgrade'],
  ],
  [
    'is not made up from a pinned version',
    running({}, `${at('v7.5.6')}component_versions: { tikv: v8.1.2 }\n`, { version: '8.1.2' }),
    `${at('v8.1.0')}component_versions: { tikv: v8.1.2 }\n`,
    ['tiup upgrade v8.1.0'],
  ],
]);

const dead = { state: 'Down' };
const replaced = base.replaceAll('10.0.3.1', '10.0.3.9');
const storeReplaced = base.replace('10.0.3.1\n    config', '10.0.3.9\n    config');
const withHealth = (files: Readonly<Record<string, string>>, down: string) => ({
  ...files,
  'state/health.json': healthDump(members, down),
});

table('a dead machine', [
  [
    'takes its PD and its TiDB with it',
    running({ '10.0.3.1': dead }),
    replaced,
    [
      'tiup scale-in -N 10.0.3.1:2379 --force',
      'pd_servers',
      'risk: No pd-ctl output shows the state of 10.0.3.1:2379',
    ],
    ['leader transfer'],
  ],
  [
    'takes its store with it',
    withHealth(beside({}), '10.0.3.1'),
    replaced,
    ['tiup scale-in -N 10.0.3.1:20160\n', 'tiup prune --force'],
  ],
  [
    'is alive if its PD member is',
    withHealth(running({ '10.0.3.1': dead }), ''),
    replaced,
    ['pd_servers', 'tiup scale-in -N 10.0.3.1:2379'],
    ['No dump shows'],
  ],
  [
    'is named as a risk where nodes on it stay',
    running({ '10.0.1.1': dead }),
    base.replace('10.0.1.1\n    config', '10.0.1.9\n    config'),
    ['tiup prune --force', 'If the machine is dead, replace these too'],
  ],
  [
    'may have a member that stays, so no other one joins',
    running({ '10.0.3.1': dead }),
    adding('pd_servers', 'host: 10.0.4.1', storeReplaced),
    ['refused: No pd-ctl output shows whether 10.0.3.1:2379 is up', '`pd-ctl health`'],
  ],
  [
    'may have a store that stays, so no other one leaves',
    withHealth(beside({}), '10.0.3.1'),
    without('10.0.1.2'),
    ['refused: No pd-ctl output shows whether 10.0.3.1:20160 is up', '`pd-ctl store`'],
  ],
]);

table('a repair together with another change', [
  [
    'a dead store is gone before the upgrade',
    running({ '10.0.3.2': dead }, at('v8.1.2')),
    base.replace('10.0.3.2', '10.0.3.9'),
    ['tiup scale-out', 'tiup prune --force', 'tiup upgrade v8.5.1'],
  ],
  [
    'a dead machine is gone before the upgrade',
    running({ '10.0.3.1': dead }, at('v8.1.2')),
    replaced,
    ['tiup scale-in -N 10.0.3.1:2379 --force', 'tiup prune --force', 'tiup upgrade v8.5.1'],
  ],
  [
    'a dead member leaves first, and a healthy one after a new one has joined',
    withHealth(running({}), '10.0.1.1'),
    base.replace('10.0.1.1', '10.0.1.8').replace('10.0.2.1', '10.0.2.8'),
    ['tiup scale-in -N 10.0.1.1:2379 --force', 'tiup scale-out', 'tiup scale-in -N 10.0.2.1:2379\n'],
  ],
  [
    'an upgrade that broke off ends before a restart',
    halfway(at('v7.5.6')),
    tuned(),
    ['tiup upgrade v8.5.1', 'tiup reload -R tidb'],
  ],
]);

const extra = { '10.0.1.7': {}, '10.0.2.7': {}, '10.0.3.7': {} };
const fourMembers = beside({ 'state/health.json': healthDump([...members, '10.0.4.1'], '') });

table('a node that only a dump has', [
  [
    'stays',
    running(extra),
    tuned(),
    ['tiup reload', 'risk: Only the pd-ctl output has 10.0.1.7'],
    ['scale-in', 'prune'],
  ],
  [
    'stays while another leaves',
    running(extra),
    without('10.0.1.2'),
    ['tiup scale-in -N 10.0.1.2:20160\n'],
    ['-N 10.0.1.7'],
  ],
  [
    'stays if it is a PD member',
    fourMembers,
    tuned(),
    ['risk: Only the pd-ctl output has 10.0.4.1:2379'],
    ['scale-in'],
  ],
  [
    'does not join again',
    fourMembers,
    adding('pd_servers', 'host: 10.0.4.1'),
    ['refused', 'is a PD member already'],
  ],
]);

describe('a store that only a dump has', () => {
  it('is part of the cluster after the change', () =>
    assert.equal(runbookOf(running(extra), tuned()).sides.wanted.described.stores.length, 9));

  it('is removed if the file is compared with the dumps alone', () => {
    const files = { today: inputFiles(running(extra)), wanted: inputFiles(base), isFromDumps: true };
    const { today, wanted } = opened(files).sides;
    assert.equal(differenceOf(today.cluster, wanted.cluster).removed.length, 3);
  });
});

const tombstone = running({ '10.0.1.2': { state: 'Tombstone' } });
const offline = (heartbeat: string) =>
  running({ '10.0.1.2': { state: 'Offline', heartbeat } }, base, { heartbeat: '10:00' });

table('a store that has begun to leave', [
  ['is only pruned as a Tombstone', tombstone, without('10.0.1.2'), ['tiup prune'], ['scale-in']],
  [
    'is not deployed again unasked',
    tombstone,
    tuned(),
    ['tiup reload', 'PD shows Tombstone'],
    ['scale-out', 'tiup prune'],
  ],
  ['is waited for', offline('10:00'), without('10.0.1.2'), ['is Tombstone', 'tiup prune'], ['--force']],
  ['is pruned by force without heartbeats', offline('08:00'), without('10.0.1.2'), ['tiup prune --force']],
  [
    'is named if the new file keeps it',
    offline('10:00'),
    tuned(),
    ['risk: The new file keeps 10.0.1.2:20160'],
  ],
  [
    'holds up the next one',
    offline('10:00'),
    without('10.0.2.2'),
    ['refused: 10.0.1.2:20160 is still Offline'],
  ],
]);

const strict = cluster({ 'replication.strictly-match-label': 'true' });
const flash = (labels: string) =>
  adding('tiflash_servers', `{ host: 10.0.5.1, learner_config: { server.labels: { ${labels} } } }`, strict);

table('a new TiFlash under strictly-match-label', [
  ['needs labels', strict, flash(''), ['refused', 'PD would refuse 10.0.5.1:9000', 'zone, host']],
  ['may have no other label', strict, flash('zone: z1, host: f1, disk: ssd'), ['refused', 'in disk']],
  ['joins with the location labels', strict, flash('zone: z1, host: f1'), ['tiup scale-out']],
]);

const v1 = (version: string, replicas: number) => `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: shop, namespace: db }
spec:
  version: ${version}
  pd: { replicas: 3, requests: { storage: 20Gi } }
  tikv: { replicas: ${replicas}, requests: { storage: 500Gi } }
  tidb: { replicas: 2 }
`;
const v2 = (version: string, replicas: number) =>
  [
    'apiVersion: core.pingcap.com/v1alpha1\nkind: Cluster\nmetadata: { name: shop, namespace: db }\nspec: {}\n',
    ...Object.entries({ PD: 3, TiKV: replicas, TiDB: 2 }).map(
      ([kind, count]) => `apiVersion: core.pingcap.com/v1alpha1
kind: ${kind}Group
metadata: { name: shop, namespace: db }
spec:
  cluster: { name: shop }
  replicas: ${count}
  template: { spec: { version: ${version}, volumes: [{ name: data, mounts: [{ type: data }], storage: 500Gi }] } }
`,
    ),
  ].join('---\n');

for (const [name, manifest] of Object.entries({ v1, v2 })) {
  const pods = (replicas: number, ...stores: readonly Partial<DumpedStore>[]) => {
    const all = stores.map((one, n) => ({
      host: `shop-tikv-${n}.shop-tikv-peer.db.svc`,
      labels: {},
      ...one,
    }));
    return beside({ 'state/store.json': storeDump(all) }, manifest('v8.5.1', replicas));
  };
  table(`the running state under TiDB Operator ${name}`, [
    [
      'no Pod is downgraded',
      pods(3, {}, {}, { version: '8.5.3' }),
      manifest('v8.5.2', 3),
      ['refused', 'v8.5.3'],
    ],
    [
      'a Pod that only the dump has stays',
      pods(3, {}, {}, {}, {}),
      manifest('v8.5.2', 3),
      ['Only the pd-ctl output has'],
      ['replicas'],
    ],
    [
      'replicas are not patched over such Pods',
      pods(3, {}, {}, {}, {}, {}),
      manifest('v8.5.1', 4),
      ['refused', 'could remove Pods'],
    ],
    [
      'no upgrade while a store is dead',
      pods(4, {}, dead, {}, {}),
      manifest('v8.5.2', 4),
      ['refused', 'is down'],
    ],
    [
      'the Pod of a Tombstone is scaled in',
      pods(4, {}, {}, {}, { state: 'Tombstone' }),
      manifest('v8.5.1', 3),
      ['"replicas":3'],
    ],
    [
      'no volume grows while a store is Offline',
      pods(4, {}, {}, {}, { state: 'Offline' }),
      manifest('v8.5.1', 4).replaceAll('500Gi', '800Gi'),
      ['refused', 'is still Offline'],
    ],
  ]);
}
