import { strict as assert } from 'node:assert';
import { adding, base, beside, cluster, configured, table, withDisk } from './table';
import { configDump, healthDump, runbookOf, storeDump } from './written';

const old = base.replace('v8.5.1', 'v7.5.1');
const binlog = (text: string) =>
  configured(
    'tidb: { binlog.enable: true }',
    adding('drainer_servers', 'host: 10.0.4.2', adding('pump_servers', 'host: 10.0.4.1', text)),
  );
const tiflash = (fields: string, text = base) =>
  adding('tiflash_servers', `{ host: 10.0.5.1${fields} }`, adding('tiflash_servers', 'host: 10.0.5.2', text));
const proxied = adding('tiproxy_servers', 'host: 10.0.6.1');
const pinned = (version: string) => `${proxied}component_versions: { tiproxy: ${version} }\n`;
const oneTidb = (text: string) => text.replace(/(tidb_servers:\n.*\n).*\n.*\n/, '$1');
const monitored = (host: string) =>
  adding('grafana_servers', `host: ${host}`, adding('monitoring_servers', `host: ${host}`));
const cache = 'storage.block-cache.capacity: 8GB';
const ownCache = base.replaceAll('    config:\n', `    config:\n      ${cache}\n`);
const named = (host: string) => base.replace('host: 10.0.1.1', `{ host: ${host}, name: pd-0 }`);

table('a change of servers', [
  [
    'a PD member that keeps its name leaves first',
    named('10.0.1.1'),
    named('10.0.1.5'),
    ['leader transfer pd-10.0.2.1-2379', 'tiup scale-in -N 10.0.1.1:2379', 'tiup scale-out'],
  ],
  ['IPv6', adding('tidb_servers', 'host: "fd00::11"'), base, ["tiup scale-in -N '[fd00::11]:4000'"]],
  [
    'PD’s microservices',
    base,
    `global: { pd_mode: ms }\n${adding('tso_servers', 'host: 10.0.7.1')}`,
    ['refused: A change of pd_mode causes an outage'],
  ],
  [
    'TiCDC replaces Binlog before the upgrade',
    binlog(old),
    adding('cdc_servers', 'host: 10.0.4.3'),
    [
      'cdc_servers',
      'changefeed',
      'reload -R tidb',
      '-N 10.0.4.1:8250',
      '-N 10.0.4.2:8249',
      'tiup upgrade v8.5.1',
    ],
  ],
  ['Pump runs before TiDB needs it', old, binlog(old), ['pump_servers', 'tiup reload -R tidb']],
  [
    'TiFlash from before v5.3',
    tiflash('', base.replace('v8.5.1', 'v5.2.4')),
    tiflash(''),
    ['refused: TiFlash cannot be upgraded online'],
  ],
  [
    'TiFlash on another disk',
    tiflash(''),
    tiflash(', data_dir: /new'),
    ['SET TIFLASH REPLICA 1', 'tiup scale-in', 'tiup prune', 'tiup scale-out', 'SET TIFLASH REPLICA 2'],
  ],
  [
    'TiFlash’s obsolete port',
    tiflash(', http_port: 8124', base.replace('v8.5.1', 'v6.5.9')),
    tiflash('', old),
    ['tiup upgrade'],
    ['scale-in'],
  ],
  ['the first TiProxy', base, proxied, ['tiup scale-out', 'tiup reload -R tidb']],
  ['a newer TiProxy', pinned('v1.2.0'), pinned('v1.3.0'), ['tiup upgrade v8.5.1 --tiproxy-version v1.3.0']],
  ['a first TiProxy with its version', base, pinned('v1.3.0'), ['component_versions: tiproxy: v1.3.0']],
  [
    'a second TiDB joins before the upgrade',
    oneTidb(old),
    adding('tidb_servers', 'host: 10.0.8.1', oneTidb(base)),
    ['tiup scale-out', 'tiup upgrade'],
  ],
  [
    'a setting that became a variable',
    base,
    configured('tidb: { mem-quota-query: 1000000 }'),
    ['SET GLOBAL tidb_mem_quota_query = 1000000'],
    ['tiup reload'],
  ],
  [
    'a shared value that only new stores feel',
    ownCache,
    configured(`tikv: { ${cache} }`, cluster({}, 3)),
    [`+ server_configs > tikv > ${cache}`, 'tiup scale-out'],
  ],
  [
    'an own value gives way to the shared one',
    configured('tikv: { storage.block-cache.capacity: 4GB }', ownCache),
    configured('tikv: { storage.block-cache.capacity: 4GB }'),
    ['- 10.0.1.1:20160 > config > storage.block-cache.capacity'],
    ['capacity: 4GB'],
  ],
  [
    'old stores get the shared value of their successors',
    base,
    configured(`tikv: { ${cache} }`, base.replace(/(10\.0\.\d\.)(\d\n {4}config)/g, '$11$2')),
    ['risk: The scale-out also writes storage.block-cache.capacity'],
  ],
  [
    'a password of a new node',
    base,
    adding('grafana_servers', '{ host: 10.0.9.2, password: hunter2 }', monitored('10.0.9.1')),
    ['{GRAFANA_10_0_9_2_3000_PASSWORD:?}'],
    ['hunter', '•'],
  ],
  [
    'a token in a header',
    base,
    adding(
      'monitoring_servers',
      '{ host: 10.0.9.1, remote_config: { remote_write: [{ url: "http://a", headers: { Authorization: Bearer hunter2 } }] } }',
    ),
    ['{MONITORING_10_0_9_1_9090_REMOTE_CONFIG_REMOTE_WRITE_0_HEADERS_AUTHORIZATION:?}'],
    ['hunter', '•'],
  ],
  [
    'monitoring moves',
    monitored('10.0.9.1'),
    monitored('10.0.9.2'),
    ['monitoring_servers', 'grafana_servers', 'destroys: Grafana’s', 'destroys: Prometheus’s'],
  ],
  ['the last TiCDC leaves', adding('cdc_servers', 'host: 10.0.4.3'), base, ['gc-ttl', 'tiup scale-in']],
  [
    'Titan off',
    configured('tikv: { rocksdb.titan.enabled: true }'),
    configured('tikv: { rocksdb.titan.enabled: false }'),
    ['instead: ', 'fallback'],
  ],
  [
    'a field without a procedure',
    base,
    `global: { listen_host: 10.0.0.1, os: darwin }\n${base}`,
    ['refused: '],
    ['tiup reload'],
  ],
  [
    'new stores are wiped only once they are no longer Offline',
    base,
    cluster({}, 3),
    ['rollback: tiup scale-in', 'grep Offline', 'tiup prune'],
  ],
]);

const stores = (down = '', extra = {}) =>
  [1, 2, 3].flatMap((zone) =>
    [1, 2].map((at) => {
      const host = `10.0.${zone}.${at}`;
      const labels = { zone: `z${zone}`, host: `z${zone}h${at}`, ...extra };
      return { host, labels, state: host === down ? 'Down' : 'Up' };
    }),
  );
const down = (host: string, text = base) => beside({ 'state/store.json': storeDump(stores(host)) }, text);

const members = ['10.0.1.1', '10.0.2.1', '10.0.3.1'];
const deadPd = (text = base) => beside({ 'state/health.json': healthDump(members, '10.0.1.1') }, text);
const fiveCopies = beside({ 'state/config.json': configDump({ 'max-replicas': 5 }) });
const oneMore = adding('tidb_servers', 'host: 10.0.8.1');

table('a change of a running cluster', [
  ['drift of a setting stays', fiveCopies, oneMore, ['risk: Drift', 'max-replicas'], ['config set']],
  [
    'a value that is in force is only recorded',
    fiveCopies,
    cluster({ 'replication.max-replicas': 5 }),
    ['tiup edit-config'],
    ['config set'],
  ],
  [
    'a label that only PD has stays',
    beside({ 'state/store.json': storeDump(stores('', { owner: 'ops' })) }, withDisk),
    base,
    ['tiup reload'],
    ['owner --delete'],
  ],
  [
    'a restart takes back a label that has drifted',
    beside({ 'state/store.json': storeDump(stores()).replace('"z1h1"', '"moved"') }),
    configured('tikv: { server.grpc-concurrency: 8 }'),
    ['tiup reload -R tikv', 'risk: The restart gives 10.0.1.1:20160 the labels of the file again'],
  ],
  [
    'a dead store is replaced',
    down('10.0.3.2'),
    base.replace('10.0.3.2', '10.0.3.9'),
    ['ends with an error there', 'tiup scale-out', 'before: All other stores are Up', 'tiup prune --force'],
    ['down-peer'],
  ],
  [
    'a TiDB on the machine of a dead store is removed by force',
    down('10.0.3.2', adding('tidb_servers', 'host: 10.0.3.2')),
    base.replace('10.0.3.2', '10.0.3.9'),
    ['tiup scale-in -N 10.0.3.2:4000 --force', 'tiup scale-in -N 10.0.3.2:20160\n', 'tiup prune --force'],
  ],
  [
    'TiDB is not reloaded while a store is dead',
    down('10.0.3.2'),
    configured('tidb: { token-limit: 2000 }'),
    ['refused: 10.0.3.2:20160 is down. TiUP must reach every machine'],
  ],
  [
    'no upgrade while a TiFlash is down',
    beside(
      {
        'state/store.json': storeDump([
          ...stores(),
          { host: '10.0.5.1', port: 3930, labels: { engine: 'tiflash' }, state: 'Down' },
          { host: '10.0.5.2', port: 3930, labels: { engine: 'tiflash' } },
        ]),
      },
      tiflash('', old),
    ),
    tiflash(''),
    ['refused: 10.0.5.1:9000 is down'],
    ['add stores'],
  ],
  [
    'no upgrade while a PD member is dead',
    deadPd(old),
    base,
    ['refused: The PD member 10.0.1.1:2379 is down'],
  ],
  [
    'a dead PD member leaves before its successor joins',
    deadPd(),
    base.replace('10.0.1.1', '10.0.1.5'),
    ['tiup scale-in -N 10.0.1.1:2379 --force', 'tiup scale-out'],
    ['leader transfer'],
  ],
]);

describe('a change between two clusters', () => {
  const manifest = (name: string, namespace: string) =>
    `apiVersion: pingcap.com/v1alpha1\nkind: TidbCluster\nmetadata: { name: ${name}, namespace: ${namespace} }\nspec: { pd: { replicas: 3 }, tikv: { replicas: 3 }, tidb: { replicas: 2 } }\n`;
  const rows = [
    [manifest('shop', 'a'), manifest('pay', 'a'), /\(a\/shop\) and .*\(a\/pay\) describe different clusters/],
    [
      manifest('shop', 'a'),
      manifest('shop', 'b'),
      /\(a\/shop\) and .*\(b\/shop\) describe different clusters/,
    ],
  ] as const;
  for (const [today, wanted, expected] of rows)
    it(`names both: ${expected}`, () => assert.throws(() => runbookOf(today, wanted), expected));
});
