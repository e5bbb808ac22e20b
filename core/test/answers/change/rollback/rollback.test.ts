import { strict as assert } from 'node:assert';
import { change } from '#core/commands/change';
import { zoned } from '../../../cluster-of';
import { adding, base, beside, cluster, configured, table } from '../table';
import { type Files, inputFiles, storeDump } from '../written';

const withFlash = adding('tiflash_servers', '{ host: 10.0.7.1 }');
const flash = (server: string) => adding('tiflash_servers', server, withFlash);
const store = (zone: number, more = '', text = base) =>
  adding(
    'tikv_servers',
    `{ host: 10.0.${zone}.9, ${more}config: { server.labels: { zone: z${zone}, host: h9 } } }`,
    text,
  );
const withDeadStore = beside({
  'state/store.json': storeDump(
    [1, 2, 3].flatMap((zone) =>
      [1, 2].map((at) => ({
        host: `10.0.${zone}.${at}`,
        labels: { zone: `z${zone}`, host: `z${zone}h${at}` },
        state: zone === 3 && at === 2 ? 'Down' : 'Up',
      })),
    ),
  ),
});
const isolated = (zones: number) => zoned(zones, 2, { 'replication.isolation-level': 'zone' });

table('the rollback of a scale-in finds a store by the address that PD has', [
  ['TiFlash', flash('{ host: 10.0.7.2 }'), withFlash, ['-N 10.0.7.2:9000', 'rollback: ', '10.0.7.2:3930']],
  [
    'TiFlash with its own port',
    flash('{ host: 10.0.7.2, flash_service_port: 3940 }'),
    withFlash,
    ['rollback: ', '10.0.7.2:3940'],
  ],
  [
    'TiKV behind another address',
    store(1, 'advertise_addr: "kv9.example:20160", '),
    base,
    ['-N 10.0.1.9:20160', 'rollback: ', 'kv9.example:20160'],
  ],
]);

table('the rollback of a scale-out', [
  [
    'empties the stores of one zone at a time',
    base,
    store(1, '', store(2)),
    [
      'rollback: tiup scale-in -N 10.0.1.9:20160\n',
      'Offline',
      'scale-in -N 10.0.2.9:20160\n',
      'Offline',
      'prune',
    ],
    ['no rollback'],
  ],
  [
    'takes the replicas off the first TiFlash before it leaves',
    base,
    withFlash,
    ['rollback: ', 'SET TIFLASH REPLICA 0', 'rollback: tiup scale-in'],
  ],
]);

table('the rollback of an online setting', [
  [
    'sets the old value',
    configured('tikv: { storage.block-cache.capacity: 4GB }'),
    configured('tikv: { storage.block-cache.capacity: 8GB }'),
    ['rollback: ', 'SET CONFIG', '4GB'],
    ['reload'],
  ],
  [
    'restarts for a default that depends on the machine',
    base,
    configured('tikv: { storage.block-cache.capacity: 8GB }'),
    [
      'SET CONFIG',
      'rollback: # - server_configs > tikv > storage.block-cache.capacity: 8GB tiup edit-config',
      'rollback: tiup reload -R tikv',
    ],
    ['destroys'],
  ],
]);

table('a rollback that a change would be refused is not printed', [
  [
    'stores leave while another is down',
    withDeadStore,
    store(1),
    ['no rollback: Once step 1 has ended', '10.0.3.2:20160 is down'],
    ['tiup scale-in'],
  ],
  [
    'fewer replicas while a store is down',
    withDeadStore,
    cluster({ 'replication.max-replicas': 5 }),
    ['max-replicas 5', 'no rollback: ', '10.0.3.2:20160 is down'],
    ['config set max-replicas 3'],
  ],
  [
    'too few zones would be left',
    isolated(2),
    store(3, '', isolated(2)),
    ['no rollback: ', 'isolation-level zone allows one replica'],
    ['tiup scale-in'],
  ],
  [
    'Titan would go off over its blob files',
    configured('tikv: { rocksdb.titan.enabled: false }'),
    configured('tikv: { rocksdb.titan.enabled: true }'),
    ['reload -R tikv', 'no rollback: ', 'blob files'],
    ['rollback: tiup'],
  ],
]);

describe('the answer on a rollback', () => {
  const resultOf = (today: Files, wanted: Files) => {
    const answer = change({ today: inputFiles(today), wanted: inputFiles(wanted) }, { language: 'en' });
    return answer.ok ? answer.result : assert.fail('The files cannot be used.');
  };

  it('ends at the step that makes a store Tombstone, although that step has rollback commands', () => {
    const { steps, rollback, noRollback } = resultOf(store(1), store(2));
    assert.deepEqual(
      [rollback, noRollback].map((all) => all.map(({ n }) => n)),
      [
        [3, 2, 1],
        [4, 3],
      ],
    );
    assert.match(noRollback[1]?.reason ?? '', /^Once step 3 has ended, .* not once it is Tombstone/);
    assert.match(steps[2]?.undo ?? '', /the rollbacks of earlier steps no longer apply/);
  });

  it('gives no ✓ to a step whose rollback is refused', () => {
    const { steps, outcome } = resultOf(withDeadStore, store(1));
    assert.match(steps[0]?.undo ?? '', /^There is no safe rollback\. 10\.0\.3\.2:20160 is down/);
    assert.equal(outcome.conditions.find(({ what }) => what === 'rollback')?.status, 'warning');
  });

  it('names what the rollback keeps', () => {
    const key = 'master-key: { type: file, path: /keys/a }';
    const small = cluster({}, 1);
    const encrypted = configured(
      `tikv: { security.encryption: { data-encryption-method: aes128-ctr, ${key} } }`,
      small,
    );
    assert.match(resultOf(small, encrypted).steps[0]?.undo ?? '', /does not restore .*master-key\.path/);
  });
});
