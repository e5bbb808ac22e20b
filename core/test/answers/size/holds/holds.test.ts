import { strict as assert } from 'node:assert';
import { holdingsOf } from '#core/answers/size/holds/holdings';
import { holdsOf } from '#core/answers/size/holds/holds';
import { quickSize } from '#core/answers/size/quick-size';
import { render } from '#core/base/messages/message';
import { describeCluster } from '#core/model/description/describe';
import { roleTable } from '#core/present/summaries/size/table';
import { openWorkspace } from '#core/workspace/workspace';

/** Each letter is a machine, and each of its repeats one more process on it. */
function topology(machines: Readonly<Record<string, string>>, rest = ''): string {
  const sections = Object.entries(machines).map(([role, hosts]) => {
    const nodes = [...hosts].map(
      (host, at) => `{ host: ${host}${role === 'tikv' ? `, port: ${20160 + at}` : ''} }`,
    );
    return `${role}_servers: [${nodes.join(', ')}]\n`;
  });
  return sections.join('') + rest;
}

function descriptionOf(text: string, plan = '') {
  const planFiles = plan === '' ? [] : [{ path: 'topology.plan.yaml', text: plan }];
  const { clusters, plans } = openWorkspace([{ path: 'topology.yaml', text }, ...planFiles]);
  const [cluster] = clusters;
  assert.ok(cluster);
  return describeCluster(cluster, plans.get(cluster));
}

const sized = (text: string, plan = '') => quickSize(descriptionOf(text, plan), { language: 'en' });

const apart = { pd: 'abc', tidb: 'de', tikv: 'fgh' };
const [plain, shared, stores] = [
  topology(apart),
  topology({ pd: 'abc', tidb: 'abc', tikv: 'abc' }),
  topology({ tikv: 'abc' }),
];
const laptop = topology({ pd: 'a', tidb: 'a', tikv: 'aaa', tiflash: 'a' });
const hardware = (disk: string) =>
  `hardware: { tikv: { cpu: 16, disk: ${disk} }, tidb: { cpu: 16, memory: 32 GiB } }\n`;

describe('what the nodes hold', () => {
  const [disk, cores] = ['hardware.tikv.disk=1.5 TB', 'hardware.tidb.cpu=16, hardware.tikv.cpu=16'];
  // Each of three stores has a whole copy. A disk is filled to 74 %, and a byte of data takes 0.45 bytes on it.
  for (const [name, text, plan, assumed, diskBytes] of [
    ['own machines', plain, '', `${disk}, ${cores}`, 1.5e12],
    ['shared machines', shared, '', `${disk}, hardware.tidb.cpu=32, hardware.tikv.cpu=32`, 1.5e12],
    [
      'the cores of a shared machine',
      shared,
      'hardware: { tikv: { cpu: 8 } }',
      `${disk}, hardware.tidb.cpu=8`,
      1.5e12,
    ],
    [
      'one stated disk',
      plain,
      'hosts: { f: { disk: 1 TB } }',
      `hosts.g.disk=1.5 TB, hosts.h.disk=1.5 TB, ${cores}`,
      1e12,
    ],
    [
      'a capacity',
      topology(apart, 'server_configs: { tikv: { raftstore.capacity: 2TiB } }'),
      '',
      cores,
      2 ** 41,
    ],
    ['a quota', topology(apart, 'global: { resource_control: { cpu_quota: 800% } }'), '', disk, 1.5e12],
    ['all hardware', plain, hardware('3 TB'), '', 3e12],
    ['only stores', stores, '', disk, 1.5e12],
    ['one machine', laptop, '', '', 0],
  ] as const)
    it(`assumes only what is not stated, with ${name}`, () => {
      const holds = holdsOf(descriptionOf(text, plan));
      assert.equal(holds.assumed.map(({ key, value }) => `${key}=${value}`).join(', '), assumed);
      const expected = (diskBytes * 0.74) / 0.45;
      assert.ok(Math.abs((holds.data?.mid ?? 0) - expected) <= 0.03 * expected, `${holds.data?.mid}`);
      assert.equal(holds.qps === null, text === stores || text === laptop);
    });

  // PD stops at 80 %, and TiKV's placeholder file takes 1 %. Measured space replaces the 5 % that ext4 may reserve.
  for (const [name, plan] of [
    ['no plan file', undefined],
    ['no hardware', 'version: v8.5.0'],
    ['the cores of TiKV alone', 'hardware: { tikv: { cpu: 16 } }'],
    ['all hardware', hardware('1 TiB')],
  ] as const)
    it(`keeps what the saved stores show, with ${name}`, () => {
      const status = { capacity: '1TiB', available: '724GiB', used_size: '300GiB', region_count: 3000 };
      const saved = [...'fgh'].map((host, at) => ({
        store: { id: at + 1, address: `${host}:${20160 + at}`, state_name: 'Up' },
        status,
      }));
      const { clusters, plans } = openWorkspace([
        { path: 'topology.yaml', text: plain },
        { path: 'state/store.json', text: JSON.stringify({ count: 3, stores: saved }), state: true },
        ...(plan === undefined ? [] : [{ path: 'topology.plan.yaml', text: plan }]),
      ]);
      const [cluster] = clusters;
      assert.ok(cluster);
      const { fill } = holdsOf(describeCluster(cluster, plans.get(cluster)));
      assert.ok(fill !== null && fill >= 0.789 && fill <= 0.801, `${fill}`);
    });

  it('gives TiFlash a figure at which the verdict turns', () => {
    const text = topology({ ...apart, tiflash: 'ij' });
    // Each of two nodes has a whole replica: 2 TB × 79 % ÷ 0.444.
    assert.equal(
      render(holdingsOf(descriptionOf(text)).at(-1)?.amount ?? '', 'en'),
      'about 3.6 TB of tables',
    );
    const isShort = (size: string) =>
      sized(
        text,
        `hardware: { tiflash: { disk: 2 TB } }\nworkload: { tables: [{ name: t, size: ${size}, tiflash: 2 }] }`,
      ).needs.some(({ component, short }) => component === 'tiflash' && short !== null);
    assert.deepEqual(['3.4 TB', '3.7 TB'].map(isShort), [false, true]);
  });
});

describe('the headline of size', () => {
  const load = (data: string, qps = 5000, rest = '') => `workload: { data: ${data}, qps: ${qps}${rest} }\n`;
  for (const [text, plan, status, headline] of [
    [plain, '', 'unknown', /^The cluster has room for 3.3 TB on disk, and can serve .* QPS$/],
    [
      plain,
      hardware('3 TB'),
      'unknown',
      /^The cluster has room for 6.6 TB on disk, and can serve about \S+ QPS$/,
    ],
    [plain, hardware('8 TB'), 'unknown', /^Holds 17.7 TB on disk.*above the advised 4 TB$/],
    [plain, hardware('1 GB'), 'unknown', /lower storage.reserve-space$/],
    [
      plain,
      load('2 TB'),
      'unknown',
      /^Each TiKV needs 1.2\d TB of disk, and 64 GB of memory is recommended$/,
    ],
    [shared, load('2 TB'), 'unknown', /^Each TiKV needs 1.2\d TB of disk$/],
    [
      plain,
      `${load('2 TB')}hardware: { tikv: { disk: 3 TiB } }`,
      'unknown',
      /^Each TiKV needs 1.2\d TB, which fits its disk\. 64 GB/,
    ],
    [
      shared,
      `${load('2 TB')}hardware: { tikv: { disk: 3 TiB } }`,
      'unknown',
      /^Each TiKV needs 1.\d+ TB, which fits its disk$/,
    ],
    [plain, load('10 TB'), 'unknown', /needs 6.\d+ TB of disk, above the advised 4 TB$/],
    [
      plain,
      'workload: { qps: 5000 }',
      'unknown',
      /^Holds 3.3 TB on disk with the recommended disks\. 64 GB of memory is recommended$/,
    ],
    [
      plain,
      `${load('1 TB')}hardware: { tikv: { disk: 2 TB, memory: 64 GiB } }`,
      'unknown',
      /enough if each TiKV has 16 cores/,
    ],
    // One TiDB of 16 cores is left after a failure. At 80 % use and 1.42 ms for a query, it serves 9,000 QPS.
    [plain, load('1 TB', 5000) + hardware('2 TB'), 'ok', /probably enough/],
    // It serves 26,000 of a stated mix, which can only cost more than in sysbench.
    [
      plain,
      load('1 TB', 25_500, ', statements: { pointGet: 50 %, rangeScan: 20 %, write: 30 % }') +
        hardware('2 TB'),
      'ok',
      /enough only if .* TiDB’s CPU/,
    ],
    [stores, load('1 TB') + hardware('2 TB'), 'unknown', /enough .*, but the file lists only stores$/],
    [stores, load('3 TB', 5000, ', growth: 50 %/year') + hardware('2 TB'), 'warning', /^Add \d TiKV/],
  ] as const)
    it(`is ${status} and matches ${headline}`, () => {
      const { outcome } = sized(text, plan);
      assert.match(outcome.headline, headline);
      assert.equal(outcome.status, status);
    });

  const cellsOf = (text: string, plan = '') => JSON.stringify(roleTable(sized(text, plan), 'en').rows);

  it('stands above a table without question marks, which advises no memory for a trial machine', () => {
    for (const text of [plain, shared, stores, laptop]) assert.doesNotMatch(cellsOf(text), /\?/);
    assert.doesNotMatch(cellsOf(laptop), /needs/);
  });

  it('stands above the limit of TiDB’s memory, which is 80 %, or above its measured use', () => {
    const plan = load('1 TB') + hardware('2 TB');
    assert.match(cellsOf(plain, plan), /limit 25.6 of 32 GiB/);
    assert.match(cellsOf(plain, `${plan}observed: { tidbMemory: 30 GiB }`), /94 % of 32 GiB, measured/);
  });
});
