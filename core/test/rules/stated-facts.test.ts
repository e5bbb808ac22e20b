import { strict as assert } from 'node:assert';
import { check, simulate, why } from '#core/index';
import type { InputFile } from '#core/workspace/files';
import { resultOf } from '../commands/standings/imports';
import { exampleTopology } from '../examples/topology';
import { size } from '../lazy-size/library';

const findingsOf = (files: readonly InputFile[], code: string) =>
  resultOf(check(files)).files.flatMap(({ findings }) => findings.filter((one) => one.code === code));

/** A TidbCluster with `count` PD and TiKV. `tikv` has further fields of `spec.tikv`. */
const manifest = (tikv: string, status = '{}', count = 3) => ({
  path: 'a.yaml',
  text: `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: a }
spec:
  version: v8.5.0
  pd: { replicas: ${count} }
  tidb: { replicas: 2 }
  tiflash: { replicas: 1 }
  tikv: { replicas: ${count}, ${tikv} }
status: ${status}
`,
});

describe('TiKV without a reserve', () => {
  const tiup = (value: string, version = 'v8.5.0') => ({
    path: 'a.yaml',
    text: exampleTopology({ version, tikvConfig: [`storage.reserve-space: ${value}`] }),
  });
  const pods = (disk: string, count?: number) =>
    manifest(`requests: { storage: ${disk} }, config: { storage: { reserve-space: 0MB } }`, '{}', count);
  for (const [title, file, count] of [
    ['0MB', tiup('0MB'), 1],
    ['0', tiup('0'), 1],
    ['1GB', tiup('1GB'), 0],
    ['three volumes of 500Gi', pods('500Gi'), 1],
    ['three volumes of 10Gi', pods('10Gi'), 0],
    ['one volume of 500Gi', pods('500Gi', 1), 0],
  ] as const)
    it(`gives ${count} findings for ${title}`, () => {
      assert.equal(findingsOf([file], 'tikv/no-reserve').length, count);
    });

  const plan = {
    path: 'a.plan.yaml',
    text: 'hardware: { tikv: { disk: 500 GB } }\nworkload: { sizeOnDisk: 1100 GB, growth: 100 GB/day }\n',
  };
  for (const [value, version, goesDown, tag = ''] of [
    ['5GB', 'v8.5.0', false, ' @all'],
    ['0MB', 'v8.5.0', true],
    ['5GB', 'v5.1.0', true, ' @all'],
  ] as const)
    it(`${goesDown ? 'goes down' : 'refuses writes'} on a full disk, with ${value} in ${version}${tag}`, () => {
      const files = [tiup(value, version), plan];
      const written = resultOf(simulate(files, { writes: true, untilMs: 10 * 86_400_000 }));
      assert.match(written.outcome.headline, goesDown ? /goes down/ : /refuses writes/);
      const fail = `store=${written.stores[0]?.address}`;
      const filled = resultOf(simulate(files, { fail, how: 'full-disk', untilMs: 60_000 }));
      assert.equal(/refuses writes/.test(JSON.stringify(filled)), !goesDown);
    });
});

describe('the policy of a database', () => {
  const statements = {
    db: 'CREATE DATABASE shop',
    dbWithPolicy: 'CREATE DATABASE shop PLACEMENT POLICY = five',
    alterDb: 'ALTER DATABASE shop PLACEMENT POLICY = five',
    resetDb: 'ALTER DATABASE shop PLACEMENT POLICY = DEFAULT',
    table: 'USE shop; CREATE TABLE orders (id INT)',
    alterTable: 'ALTER TABLE shop.orders PLACEMENT POLICY = five',
    resetTable: 'ALTER TABLE shop.orders PLACEMENT POLICY = DEFAULT',
    drop: 'DROP TABLE shop.orders',
    old: 'CREATE TABLE shop.old (id INT)',
    rename: 'RENAME TABLE shop.old TO shop.orders',
  };
  const rows: readonly (readonly [(keyof typeof statements)[], replicas: number, findings: number])[] = [
    [['db', 'table', 'alterDb'], 3, 1],
    [['db', 'alterDb', 'table'], 5, 0],
    [['dbWithPolicy'], 5, 0],
    [['alterDb'], 3, 1],
    [['table', 'alterDb', 'alterTable'], 5, 0],
    [['table', 'alterDb', 'drop', 'table'], 5, 0],
    [['dbWithPolicy', 'table', 'resetDb'], 5, 0],
    [['dbWithPolicy', 'table', 'resetTable'], 3, 0],
    [['old', 'alterDb', 'rename'], 3, 1],
  ];
  const stores = [1, 2, 3, 4, 5].map((n) => `{ host: 10.0.1.${n} }`).join(', ');
  for (const [names, replicas, count] of rows)
    it(`gives the table ${replicas} replicas after ${names.join(', ')}`, () => {
      const sql = ['CREATE PLACEMENT POLICY five FOLLOWERS=4', ...names.map((name) => statements[name])];
      const files = [
        { path: 'a.yaml', text: `pd_servers: [{ host: 10.0.0.1 }]\ntikv_servers: [${stores}]\n` },
        {
          path: 'a.plan.yaml',
          text: 'workload: { tables: [{ name: shop.orders, rows: 1000000000, row: 1 kB }] }',
        },
        { path: 'a.sql', text: `${sql.join(';\n')};\n` },
      ];
      const { figures } = resultOf(size(files));
      const bytes = figures.find(({ name }) => name === 'storage.replicated')?.value ?? 0;
      assert.equal(Math.round(bytes / 1e12), replicas);
      assert.equal(findingsOf(files, 'policies/older-tables').length, count);
    });
});

describe('the Pods that a failover has added', () => {
  const stores = (role: string) =>
    `{ ${role}: { failoverUID: u, failureStores: { "2": { podName: a-${role}-0 } } } }`;
  const members = (role: string, isDeleted = true) =>
    `{ ${role}: { failureMembers: { a-${role}-0: { memberDeleted: ${isDeleted} } } } }`;
  for (const [spec, status, expected] of [
    ['', stores('tikv'), ['warning', 'failover-kept', 'a-tikv-3']],
    ['', stores('tiflash'), ['warning', 'failover-kept', 'a-tiflash-1']],
    ['recoverFailover: true', stores('tikv'), ['information', 'failover', 'a-tikv-3']],
    ['failover: { recoverByUID: u }', stores('tikv'), ['information', 'failover', 'a-tikv-3']],
    ['failover: { recoverByUID: old }', stores('tikv'), ['warning', 'failover-kept', 'a-tikv-3']],
    ['', members('tidb'), ['information', 'failover', 'a-tidb-2']],
    ['', members('pd'), ['information', 'failover', 'a-pd-3']],
    ['', members('pd', false), [undefined, undefined, undefined]],
    ['', '{ tikv: { failureStores: {} } }', [undefined, undefined, undefined]],
  ] as const)
    it(`finds ${expected[2] ?? 'none'} in ${status} ${spec}`, () => {
      const files = [manifest(spec, status)];
      const [group] = resultOf(why(files)).notUp ?? [];
      const [finding] = findingsOf(files, 'state/failover-pods');
      assert.deepEqual([finding?.severity, group?.what, group?.nodes[0]?.address], expected);
    });
});
