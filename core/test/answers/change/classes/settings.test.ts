import { strict as assert } from 'node:assert';
import { changeVerdict } from '#core/answers/change/outcome';
import { message, render } from '#core/base/messages/message';
import { type Manifests, objectsOf, v1, v2, yamlOf } from '../manifest-pairs';
import { adding, base, cluster, configured, table } from '../table';
import { runbookOf } from '../written';

const tikv = (setting: string, text = base) => configured(`tikv: { ${setting} }`, text);
const old = base.replace('v8.5.1', 'v7.5.1');
const withTiflash = adding('tiflash_servers', 'host: 10.0.5.1', adding('tiflash_servers', 'host: 10.0.5.2'));
const withCdc = (fields = '') => adding('cdc_servers', `{ host: 10.0.4.3${fields} }`);
const otherStores = base.replace(/(10\.0\.\d\.)(\d\n {4}config)/g, '$11$2');
const certificate = (folder: string) =>
  ['ca', 'cert', 'key'].map((name) => `security.${name}-path: /${folder}/${name}.pem`).join();

const apiV2 = 'storage.api-version: 2, storage.enable-ttl: true';
const withoutTiDB = base.replace(/tidb_servers:\n(?: {2}.*\n)+/, '');

table('the class of a setting', [
  [
    'Titan off where it is on by default',
    base,
    tikv('rocksdb.titan.enabled: false'),
    ['refused: ', 'fallback'],
  ],
  ['Titan on', tikv('rocksdb.titan.enabled: false'), tikv('rocksdb.titan.enabled: true'), ['reload -R tikv']],
  ['Titan left to a default that is off', tikv('rocksdb.titan.enabled: true', old), old, ['refused: ']],
  [
    'certificates for TiKV alone',
    base,
    tikv(certificate('a')),
    ['refused: ', 'TLS', 'instead: ', 'enable_tls'],
  ],
  [
    'other certificates',
    tikv(certificate('a')),
    tikv(certificate('b')),
    ['before: The files that security.ca-path', 'reload -R tikv'],
  ],
  ['a WAL on another disk', base, tikv('rocksdb.wal-dir: /wal'), ['refused: ', 'instead: ', 'scale out new']],
  [
    'the same for new stores',
    base,
    tikv('rocksdb.wal-dir: /wal', otherStores),
    ['wal-dir', 'tiup scale-out'],
  ],
  [
    'API V2 for all stores',
    base,
    tikv(apiV2),
    ['before: TiKV holds only TiDB’s data', 'api-version: 2', 'enable-ttl: true', 'reload -R tikv'],
    ['refused'],
  ],
  [
    'back to API V1',
    tikv(apiV2),
    base,
    ['before: TiKV holds only TiDB’s data', 'reload -R tikv'],
    ['refused'],
  ],
  ['TTL without API V2', base, tikv('storage.enable-ttl: true'), ['refused: storage.enable-ttl']],
  [
    'API V2 for one store',
    base,
    base.replace(
      '      server.labels:',
      '      storage: { api-version: 2, enable-ttl: true }\n      server.labels:',
    ),
    ['refused: ', 'all stores'],
  ],
  [
    'API V2 where other clients wrote the data',
    withoutTiDB,
    tikv(apiV2, withoutTiDB),
    ['refused: ', 'only TiDB’s data'],
  ],
  ['new stores with another API', base, tikv(apiV2, otherStores), ['refused: ', 'is stored']],
  [
    'another encoding for TiFlash',
    withTiflash,
    configured('tiflash: { storage.api_version: 2 }', withTiflash),
    ['refused: storage.api_version'],
  ],
  [
    'another id for TiCDC',
    withCdc(),
    configured('cdc: { cluster-id: b }', withCdc()),
    ['refused: All nodes'],
  ],
  ['an id for the first TiCDC', base, configured('cdc: { cluster-id: b }', withCdc()), ['tiup scale-out']],
  ['a field of TiCDC', withCdc(), withCdc(', gc-ttl: 172800'), ['gc-ttl: 172800', 'reload -R cdc']],
]);

describe('the rollback of a setting that changes in one direction', () => {
  it('does not switch Titan off again', () => {
    const [off = '', on = ''] = [false, true].map((isOn) => tikv(`rocksdb.titan.enabled: ${isOn}`));
    assert.match(runbookOf(off, on).rollback[0]?.refusal?.template.en ?? '', /without Titan/);
  });
});

const prometheus = (fields: string) => adding('monitoring_servers', `{ host: 10.0.9.1, ${fields} }`);
const kubernetes = ({ base: objects }: typeof v1, ...edits: Manifests[]) => yamlOf(objectsOf(objects, edits));
const monitor = (fields: Manifests) =>
  kubernetes(v1, { 'TidbMonitor watch': { spec: { clusters: [{ name: 'orders' }], prometheus: fields } } });

describe('a new retention', () => {
  const rows = [
    [prometheus, '', 'storage_retention: 7d', true],
    [prometheus, '', 'storage_retention: 60d', false],
    [prometheus, 'storage_retention: 60d', '', true],
    [prometheus, 'storage_retention: 60d', 'storage_retention_time: 60d', false],
    [prometheus, '', 'storage_retention_size: 50GB', true],
    [prometheus, 'storage_retention_size: 50GB', 'storage_retention_size: 1TB', false],
  ] as const;
  const deletes = (today: string, wanted: string) => {
    const { steps } = runbookOf(today, wanted);
    assert.equal(steps.length, 1);
    return steps[0]?.deletesDataOf.includes('Prometheus');
  };
  for (const [file, from, to, expected] of rows)
    it(`“${from}” to “${to}” deletes ${expected ? 'metrics' : 'nothing'}`, () =>
      assert.equal(deletes(file(from), file(to)), expected));
  it('deletes the metrics of a TidbMonitor only if it is shorter', () => {
    assert.equal(deletes(monitor({ reserveDays: 30 }), monitor({ retentionTime: '2w' })), true);
    assert.equal(deletes(monitor({ reserveDays: 8 }), monitor({ retentionTime: '2w' })), false);
  });
});

table('TLS for the clients of TiDB', [
  [
    'v1 needs two Secrets',
    kubernetes(v1),
    kubernetes(v1, { 'TidbCluster orders': { spec: { tidb: { tlsClient: { enabled: true } } } } }),
    ['before: The Secrets orders-tidb-server-secret and orders-tidb-client-secret', 'patch'],
  ],
  [
    'v2 needs that of the group',
    kubernetes(v2),
    kubernetes(v2, {
      'TiDBGroup db': { spec: { template: { spec: { security: { tls: { mysql: { enabled: true } } } } } } },
    }),
    ['before: The Secret db-tidb-server-secret', 'patch'],
  ],
]);

describe('the verdict of a change of settings', () => {
  const withDashboard = adding('tidb_dashboard_servers', 'host: 10.0.9.1');
  const rows = [
    [base, configured('tidb: { token-limit: 2000 }'), undefined],
    [base, configured('tidb: { labels.team: shop }'), undefined],
    [base, configured('tidb: { performance.warp: 9 }'), 'performance.warp'],
    [base, cluster({ 'force-new-cluster': 'true' }), 'force-new-cluster'],
    [withDashboard, configured('tidb_dashboard: { theme: dark }', withDashboard), 'theme'],
    [
      withTiflash,
      configured('tiflash: { storage.format_version: 5 }', withTiflash),
      'storage.format_version',
    ],
  ] as const;
  for (const [today, wanted, key] of rows)
    it(key === undefined ? 'has no doubt about a known key' : `is unknown for ${key}`, () => {
      const { status, conditions } = changeVerdict(runbookOf(today, wanted), [], message({ en: '' })).outcome;
      const doubt = conditions.find(({ what }) => what === 'settings');
      assert.equal(status, key === undefined ? 'ok' : 'unknown');
      assert.equal(doubt?.reason && render(doubt.reason, 'en').includes(key ?? ''), key && true);
    });
});
