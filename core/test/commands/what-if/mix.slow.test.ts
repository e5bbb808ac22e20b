/** Each shortage gets its own cheapest cure, and no mix of cures is cheaper than the recommended option. */

import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { priceAfterOrder } from '#core/answers/size/prices/bill';
import { optionTitles, partFor } from '#core/answers/size/verdict/option-headline';
import { sum } from '#core/base/collections/sum';
import { render } from '#core/base/messages/message';
import { toEnd } from '#core/base/steps';
import { comparing } from '#core/commands/compare/compare';
import { size } from '#core/commands/size';
import { chosenRemedy } from '#core/model/results/remedy';
import type { InputFile } from '#core/workspace/files';
import { costlyRuns } from '../../../../tools/mocha/runs';
import { whatIfOn } from './tried';

const options = { language: 'en', today: '2027-01-04' } as const;

interface Machines {
  readonly count: number;
  readonly cpu: number;
  readonly gib: number;
  readonly tb?: number;
}

interface Drawn {
  readonly isKubernetes?: boolean;
  readonly tikv: Machines;
  readonly tidb: Machines;
  readonly tiflash?: Machines;
  readonly cdc?: Machines;
  readonly workload: string;
  readonly prices: string;
  readonly cache?: string;
}

/** Enough for 20,000 queries a second with all nodes up, and for 6 TB on disk. */
const usual = {
  tikv: { count: 6, cpu: 16, gib: 64, tb: 2 },
  tidb: { count: 3, cpu: 16, gib: 32 },
  prices: 'prices: { list: aws }',
};

function filesOf(drawn: Drawn): InputFile[] {
  const pd = { count: 3, cpu: 8, gib: 16, tb: 0.2 };
  const roles = Object.entries({
    pd,
    tikv: drawn.tikv,
    tidb: drawn.tidb,
    tiflash: drawn.tiflash,
    cdc: drawn.cdc,
  })
    .flatMap(([role, machines], index) => (machines ? { role, index, ...machines } : []))
    .map((one) => ({
      ...one,
      places: Array.from({ length: one.count }, (_, at) => ({
        host: `10.${one.index}.${at % 3}.${at + 1}`,
        zone: `z${(at % 3) + 1}`,
      })),
    }));
  const plan = `version: v8.5.1\nasOf: ${options.today}\nworkload: { ${drawn.workload} }\nobjectives: { survive: zone }\n${drawn.prices}\n`;
  if (drawn.isKubernetes) {
    const pods = roles.map(
      ({ role, count, cpu, gib, tb }) => `  ${role}:
    replicas: ${count}
    baseImage: pingcap/${role}
    requests: { cpu: ${cpu}, memory: ${gib}Gi${tb ? `, storage: ${tb * 1024}Gi` : ''} }
    limits: { cpu: ${cpu}, memory: ${gib}Gi }
    config: '${role === 'pd' ? 'replication.location-labels = ["zone", "host"]' : ''}'
`,
    );
    const manifest = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: shop }
spec:
  version: v8.5.1
  topologySpreadConstraints: [{ topologyKey: topology.kubernetes.io/zone }, { topologyKey: kubernetes.io/hostname }]
${pods.join('')}`;
    return [
      { path: 'shop.yaml', text: manifest },
      { path: 'shop.plan.yaml', text: `${plan}sites: [z1, z2, z3]\n` },
    ];
  }
  const labelled = (role: string, labels: string) =>
    ({
      tikv: `, config: { server.labels: ${labels} }`,
      tiflash: `, learner_config: { server.labels: ${labels} }`,
    })[role] ?? '';
  const topology = [
    'server_configs:',
    '  pd: { replication.location-labels: [zone, host] }',
    ...(drawn.cache ? [`  tikv: { storage.block-cache.capacity: ${drawn.cache} }`] : []),
    ...roles.flatMap(({ role, places }) => [
      `${role}_servers:`,
      ...places.map(
        ({ host, zone }) => `  - { host: ${host}${labelled(role, `{ zone: ${zone}, host: h${host} }`)} }`,
      ),
    ]),
  ];
  const hardware = [
    'hardware:',
    ...roles.map(
      ({ role, cpu, gib, tb }) =>
        `  ${role.replace('cdc', 'ticdc')}: { cpu: ${cpu}, memory: ${gib} GiB${tb ? `, disk: ${tb} TB` : ''} }`,
    ),
    'hosts:',
    ...roles.flatMap(({ role, places }) =>
      labelled(role, '') ? [] : places.map(({ host, zone }) => `  ${host}: { labels: { zone: ${zone} } }`),
    ),
  ];
  return [
    { path: 'shop.yaml', text: `${topology.join('\n')}\n` },
    { path: 'shop.plan.yaml', text: `${plan}${hardware.join('\n')}\n` },
  ];
}

function sized(drawn: Drawn) {
  const answer = size(filesOf(drawn), options);
  assert.ok(answer.ok);
  return { result: answer.result, option: chosenRemedy(answer.result) ?? assert.fail('no option') };
}

const disks = 'sizeOnDisk: 6.6 TB, growthOnDisk: 8 GB/day';
const both = `${disks}, qps: 20000`;
const sale = (from: string) => `{ name: Sale, from: ${from}-11, until: ${from}-12, qps: 3x }`;

describe('the recommended option', () => {
  // At AWS, a larger volume is far cheaper than a machine, and a core costs the same in a small and in a large machine.
  const rows: readonly (readonly [string, Partial<Drawn>, string, string, string?])[] = [
    ['disks and TiDB', { workload: both }, 'machines', 'hardware.tikv.disk tidb'],
    [
      'the same with TiDB that are paid once',
      { workload: both, prices: 'prices: { list: aws, tidb: 9000 USD }' },
      'machines',
      'hardware.tikv.disk tidb',
      ' @all',
    ],
    ['the same without prices', { workload: both, prices: '' }, 'nodes', 'tikv tidb'],
    [
      'the same without prices, if TiDB would more than triple',
      { workload: `${disks}, qps: 60000`, prices: '' },
      'machines',
      'hardware.tidb.cpu tikv tidb',
    ],
    [
      'disks and a cache that is too large',
      { workload: `${disks}, qps: 5000`, cache: '60GiB' },
      'machines',
      'storage.block-cache.capacity hardware.tikv.disk',
    ],
    [
      'disks and TiCDC',
      { workload: `${disks}, qps: 5000, cdc: 80000`, cdc: { count: 3, cpu: 16, gib: 32 } },
      'machines',
      'hardware.tikv.disk ticdc',
      ' @all',
    ],
    [
      'TiFlash’s disks and TiDB',
      {
        workload: 'qps: 20000, tables: [{ name: log, rows: 5e9, row: 300 B, tiflash: 2 }]',
        tiflash: { count: 3, cpu: 16, gib: 128, tb: 0.2 },
      },
      'machines',
      'hardware.tiflash.disk tidb',
    ],
    [
      'disks, and TiDB for two sales',
      { workload: `${disks}, qps: 12000, events: [${sale('2027-06')}, ${sale('2027-11')}]` },
      'machines',
      'hardware.tikv.disk tidb',
      ' @all',
    ],
    [
      'TiDB for a sale, after which some stay',
      { workload: `sizeOnDisk: 1 TB, qps: 13000, qpsGrowth: 50 %, events: [${sale('2027-02')}]` },
      'nodes',
      'tidb',
    ],
  ];
  for (const [what, own, kind, keys, tag = ''] of rows)
    it(`cures ${what} by ${keys}${tag}`, () => {
      const { result, option } = sized({ ...usual, workload: '', ...own });
      assert.deepEqual([option.kind, option.changes.map(({ key }) => key).join(' ')], [kind, keys]);
      assert.deepEqual(option.remains, []);
      if (result.costPerMonth === null) return;
      // The bill rises by the purchases that stay.
      const staying = option.purchases.filter(({ costInAll }) => costInAll === undefined);
      const rise = (priceAfterOrder(result) ?? Number.NaN) - result.costPerMonth;
      assert.ok(Math.abs(rise - sum(staying.map(({ costPerMonth }) => costPerMonth ?? 0))) < 1, `${rise}`);
    }).timeout(0);

  for (const isKubernetes of [false, true])
    it(`is applied as a whole, and each role has its own part of it, ${isKubernetes ? 'on Kubernetes' : 'with TiUP @all'}`, () => {
      const drawn = { ...usual, workload: both, isKubernetes };
      const { option } = sized(drawn);
      const { tried } = toEnd(whatIfOn(filesOf(drawn)).remedying());
      const applied = tried.find(({ remedy }) => remedy.title === option.title)?.proposal.files ?? [];
      const after = size(applied, options);
      assert.ok(after.ok);
      assert.deepEqual(after.result.remedies, []);
      // TiDB is due now, and the disks later.
      const [title] = optionTitles(partFor(option, 'tikv'), [], options.today);
      assert.match(render(title ?? '', 'en'), /\bdisks before /);
    }).timeout(0);

  it('has a larger PD in its title and in the whole bill', () => {
    const large = { count: 9, cpu: 32, gib: 128 };
    const workload = 'sizeOnDisk: 1 TB, qps: 300000';
    const { result, option } = sized({ ...usual, tikv: { ...large, tb: 2 }, tidb: large, workload });
    assert.match(option.title, /PD 16 cores/);
    const rise = (priceAfterOrder(result) ?? Number.NaN) - (result.costPerMonth ?? 0);
    assert.ok(Math.abs(rise - sum(option.purchases.map(({ costPerMonth }) => costPerMonth ?? 0))) < 1);
  }).timeout(0);

  /** TiKV lacks disk space within the year, and TiDB lacks CPU after the loss of a zone. */
  const twoShortages = fc
    .record({
      isKubernetes: fc.boolean(),
      stores: fc.constantFrom(6, 9),
      fill: fc.integer({ min: 50, max: 70 }),
      growth: fc.integer({ min: 40, max: 70 }),
      servers: fc.constantFrom(3, 6),
      cores: fc.constantFrom(8, 16),
      qpsPerCore: fc.integer({ min: 420, max: 750 }),
    })
    .map(
      ({ isKubernetes, stores, fill, growth, servers, cores, qpsPerCore }): Drawn => ({
        ...usual,
        isKubernetes,
        tikv: { count: stores, cpu: 32, gib: 128, tb: 2 },
        tidb: { count: servers, cpu: cores, gib: 64 },
        workload: `sizeOnDisk: ${stores * 20 * fill} GB, growth: ${growth} %, qps: ${servers * cores * qpsPerCore}`,
      }),
    );

  it('is never dearer than a mix of cures that lasts the period', () => {
    const law = (drawn: Drawn) => {
      const { result, option } = sized(drawn);
      const needed = (role: string) =>
        result.needs.find(({ component }) => component === role)?.count.mid ?? 0;
      const { tikv, tidb } = drawn;
      assert.ok(needed('tikv') > tikv.count && needed('tidb') > tidb.count, 'both are short');
      const mixes = [{ count: needed('tikv') }, { tb: 3 }, { tb: 4 }].flatMap((stores) =>
        [{ count: needed('tidb') }, { cpu: 2 * tidb.cpu }].map((servers) =>
          filesOf({ ...drawn, tikv: { ...tikv, ...stores }, tidb: { ...tidb, ...servers } }),
        ),
      );
      const compared = toEnd(comparing(filesOf(drawn), mixes, options));
      assert.ok(compared.ok);
      const [today = 0, ...lasting] = compared.result.result.options.flatMap((one, index) => {
        assert.ok(one.problem === undefined);
        return index === 0 || (one.untilMonth ?? 0) > 12 ? (one.costPerMonth ?? Number.NaN) : [];
      });
      const least = Math.min(...lasting) - today;
      assert.ok(lasting.length > 0, 'a mix lasts');
      assert.ok((option.costPerMonth ?? Number.NaN) <= least + 1, `${option.title} costs more than ${least}`);
    };
    fc.assert(fc.property(twoShortages, law), { ...costlyRuns(6, 2), endOnFailure: true });
  }).timeout(0);
});
