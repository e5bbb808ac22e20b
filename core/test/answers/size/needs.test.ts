import { strict as assert } from 'node:assert';
import { ordersOf } from '#core/answers/size/verdict/accepted-orders';
import type { SizeResult } from '#core/model/results/size-result';
import { describedIn } from '../../generate/reshape/clusters';
import { size } from '../../lazy-size/command';

interface Shape {
  readonly tikv?: number;
  readonly tidb?: number;
  /** The stores stand in so many zones; 0: no labels. */
  readonly zones?: number;
  readonly isolated?: boolean;
}

function topology({ tikv = 3, tidb = 2, zones = 0, isolated = false }: Shape): string {
  const many = (count: number, of: (index: number) => string) =>
    Array.from({ length: count }, (_, index) => `  - ${of(index)}\n`).join('');
  const labels = (index: number) =>
    zones === 0 ? '' : `, config: { server.labels: { zone: z${index % zones}, host: h${index} } }`;
  const pd = zones === 0 ? '' : 'replication.location-labels: [zone, host], ';
  return `server_configs: { pd: { ${pd}replication.isolation-level: ${isolated ? 'zone' : "''"} } }
pd_servers: [{ host: 10.0.2.1 }, { host: 10.0.2.2 }, { host: 10.0.2.3 }]
tidb_servers:
${many(tidb, (index) => `{ host: 10.0.3.${index} }`)}tikv_servers:
${many(tikv, (index) => `{ host: 10.0.1.${index}${labels(index)} }`)}`;
}

const filesOf = (shape: Shape, plan: string) => [
  { path: 'a.yaml', text: topology(shape) },
  { path: 'a.plan.yaml', text: plan },
];

/** Returns only the orders for a year, which need no verdict and no dates. */
const ordersFor = (shape: Shape, plan: string) => ordersOf(describedIn(filesOf(shape, plan)), 12);

function sized(shape: Shape, plan: string, horizon = 12): SizeResult {
  const answer = size(filesOf(shape, plan), { language: 'en', horizon });
  assert.ok(answer.ok);
  return answer.result;
}

const machines =
  'hardware: { tikv: { cpu: 10, memory: 64 GiB, disk: 1 TB }, tidb: { cpu: 10, memory: 32 GiB } }\n';

/** Data that fills so many disks of 1 TB up to the headroom of 20 %, all copies together. */
const used = (share: number, more = '') => `observed: { storeUsed: ${share * 1000} GB${more} }\n${machines}`;

describe('the verdict of size for Pods that are spread over zones without names', () => {
  it('gives the likely answer, and no ✓', () => {
    const manifest = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: db }
spec:
  version: v8.5.0
  topologySpreadConstraints: [{ topologyKey: topology.kubernetes.io/zone }]
  pd: { replicas: 3, requests: { storage: 20Gi }, config: { replication: { location-labels: [zone, host] } } }
  tikv: { replicas: 6, requests: { storage: 1Ti }, config: {} }
  tidb: { replicas: 3, config: {} }
`;
    const plan = `objectives: { survive: zone }\nworkload: { data: 100 GB, qps: 1000 }\n${machines}`;
    const files = [
      { path: 'a.yaml', text: manifest },
      { path: 'a.plan.yaml', text: plan },
    ];
    const answer = size(files, { language: 'en' });
    assert.ok(answer.ok);
    assert.equal(answer.result.outcome.status, 'unknown');
    assert.match(answer.result.outcome.headline, /enough .*, if the nodes are spread out$/);
  });
});

describe('TiKV stores needed', () => {
  const rows: readonly (readonly [why: string, shape: Shape, plan: string, count: number])[] = [
    // Three copies on three stores: nothing is rebuilt.
    ['three replicas fill three stores', { tikv: 3 }, used(0.7), 3],
    // 4 × 0.7 = 2.8 TB; three that are left take 3 × 0.74 = 2.22, four 2.96.
    ['a lost store of four is rebuilt on the others', { tikv: 4 }, used(0.7), 5],
    [
      'nothing has to be rebuilt where nothing may fail',
      { tikv: 4 },
      `objectives: { survive: none }\n${used(0.7)}`,
      4,
    ],
    // 6 × 0.5 = 3 TB fit on the four stores that a zone leaves. But a lost store's 0.5 TB fill the other store of its zone.
    [
      'a zone of three that PD may make up for',
      { tikv: 6, zones: 3 },
      `objectives: { survive: zone, repair: in-place }\n${used(0.5)}`,
      9,
    ],
    [
      'the same, if the repair may use other zones',
      { tikv: 6, zones: 3 },
      `objectives: { survive: zone }\n${used(0.5)}`,
      6,
    ],
    // 6 × 0.6 = 3.6 TB on 4 × 0.74 = 2.96: too little; with nine stores six are left.
    ['a fuller one', { tikv: 6, zones: 3 }, `objectives: { rebuild: zone }\n${used(0.6)}`, 9],
    // Each zone has one copy, 1.2 TB; a single store of a zone cannot take that alone.
    [
      'an isolated zone makes its replicas again itself',
      { tikv: 6, zones: 3, isolated: true },
      `objectives: { survive: zone }\n${used(0.6)}`,
      9,
    ],
  ];
  for (const [why, shape, plan, count] of rows) {
    it(`${count}: ${why}`, () => {
      const [tikv] = ordersFor(shape, plan);
      assert.equal(tikv?.count.mid, count);
    });
  }

  it('grow month by month, and name the month of each increase', () => {
    const result = sized({ tikv: 5 }, `workload: { growth: 100 %/year }\n${used(0.4)}`, 24);
    const [tikv] = result.needs;
    // 2 TB now, on three stores of which none is rebuilt; 4 after a year, 8 after two.
    assert.deepEqual(
      [0, 12, 24].map((month) => tikv?.byMonth[month]?.count),
      [3, 7, 12],
    );
    assert.equal(tikv?.because, 'disk-space');
    assert.match(
      result.answer,
      /^Buy 7 more TiKV with 10 cores, 64 GiB and 1 TB each, for a total of 12 TiKV\. From month \d+, the other disks have no room to rebuild the data of a failed store\.$/,
    );
  });
});

describe('nodes for the CPU', () => {
  const rows: readonly (readonly [why: string, plan: string, tidb: number, tikv: number])[] = [
    // 60 % of 20 cores are 12, of 30 cores 18; a node gives 8. Two TiKV of three have a copy less to write.
    ['as measured', 'observed: { qps: 1000, tidbCpu: 60 %, tikvCpu: 60 % }', 3, 3],
    // Four TiDB are exactly at their limit after a loss. The error of the measurement orders nothing.
    [
      'with twice the queries',
      'workload: { qps: 2000 }\nobserved: { qps: 1000, tidbCpu: 60 %, tikvCpu: 60 % }',
      4,
      6,
    ],
    [
      'with queries that double in a year',
      'workload: { qps: 1000, qpsGrowth: 100 %/year }\nobserved: { qps: 1000, tidbCpu: 60 %, tikvCpu: 60 % }',
      4,
      6,
    ],
  ];
  for (const [why, plan, tidb, tikv] of rows) {
    it(why, () => {
      const needs = ordersFor({}, `${plan}\n${machines}`);
      const count = (component: string) => needs.find((need) => need.component === component)?.count.mid;
      assert.deepEqual([count('tidb'), count('tikv')], [tidb, tikv]);
    });
  }
});

describe('the bottleneck', () => {
  const rows: readonly (readonly [plan: string, scope: string, resource: string, month: number | null])[] = [
    // 70 % reach 74 % after ln(74 / 70) / ln(1.2) years, which is in the fourth month.
    [`workload: { growth: 20 %/year }\n${used(0.7)}`, 'tikv', 'disk-space', 4],
    [`workload: { growth: 1 %/year }\n${used(0.7)}`, 'tikv', 'disk-space', null],
    [`workload: { qps: 100 }\n${used(0.7, ', qps: 100, tidbCpu: 90 %, tikvCpu: 85 %')}`, 'tidb', 'cpu', 0],
    [`workload: { data: 50 GB }\nobserved: { regions: 3e6 }\n${machines}`, 'tikv', 'regions', 0],
    [
      `workload: { data: 50 GB }\nobserved: { regions: 90000 }\nhardware: { tikv: { memory: 16 GiB } }\n`,
      'tikv',
      'regions',
      null,
    ],
  ];
  const disk = (more: string) =>
    `hardware: { tikv: { cpu: 64, memory: 64 GiB, disks: [{ size: 4 TB, ${more} }] }, tidb: { cpu: 64, memory: 32 GiB } }\n`;
  const reads = 'workload: { data: 3 TB, qps: 50000, statements: { pointGet: 100 % } }\n';
  const devices: typeof rows = [
    // A fifth of the reads miss the caches: 10,000 a second for three disks of 3,000.
    [`${reads}${disk('iops: 3000')}`, 'tikv', 'iops', 0],
    // Twelve times 50 MB/s on each disk.
    [
      `workload: { data: 1 TB }\nobserved: { ingest: 50 MB/s }\n${disk('bandwidth: 500 MB/s')}`,
      'tikv',
      'disk-bandwidth',
      0,
    ],
    // 50,000 rows of 10 kB are 250 MB/s for each of two servers, on a line of 125.
    [
      `workload: { qps: 50000, statements: { pointGet: 100 % }, tables: [{ rows: 1e7, row: 10 kB }] }\nnetwork: { bandwidth: 1 Gbit/s }\n${disk('iops: 1e6')}`,
      'tidb',
      'network',
      0,
    ],
    // All inserts go to one Region: half of their work is that of one store.
    [
      `workload: { qps: 100000, statements: { write: 100 % }, tables: [{ rows: 1e7, row: 1 kB, primary: auto_increment }] }\n${machines.replace('cpu: 10, memory: 32', 'cpu: 99, memory: 32').replace('cpu: 10', 'cpu: 30')}`,
      'tikv',
      'cpu',
      0,
    ],
  ];
  for (const [plan, scope, resource, month] of [...rows, ...devices]) {
    it(`${resource} of ${scope}, ${month === null ? 'not within a year' : `month ${month}`}`, () => {
      const { bottleneck } = sized({}, plan);
      assert.deepEqual(
        [bottleneck?.scope, bottleneck?.resource, bottleneck?.month],
        [scope, resource, month],
      );
    });
  }

  it('is the zone with the fewest stores', () => {
    const { bottleneck } = sized({ tikv: 8, zones: 3, isolated: true }, used(0.5));
    assert.deepEqual([bottleneck?.scope, bottleneck?.use.toFixed(3)], ['zone=z2', '0.667']);
  });
});

describe('the cost of the needed nodes', () => {
  const tikv = { zones: 3, tikv: 3 };
  const s3 = `workload: { data: 1 TB, tables: [{ name: a, rows: 1e9, row: 1 kB, tiflash: 1 }] }\nformulas: { compression_ratio: 1, space_amplification: 1 }\n`;
  const nodes = (mode: string, count: number, from: number) =>
    Array.from(
      { length: count },
      (_, index) =>
        `  - { host: 10.0.4.${from + index}, config: { flash.disaggregated_mode: tiflash_${mode} } }\n`,
    ).join('');
  const flash = `tiflash_servers:\n${nodes('write', 2, 1)}${nodes('compute', 4, 10)}`;
  it('does not miss the Compute Nodes that a schedule starts at night', () => {
    const plan = `${s3}schedule: { computeNodes: [{ hours: 22-4, replicas: 9 }] }\n`;
    const files = [
      { path: 'a.yaml', text: topology(tikv) + flash },
      { path: 'a.plan.yaml', text: plan },
    ];
    const answer = size(files, { language: 'en' });
    assert.ok(answer.ok);
    const need = answer.result.needs.find(({ component }) => component === 'tiflash-compute');
    assert.deepEqual([need?.present, need?.count?.mid], [4, 4]);
  });
  const rows: readonly (readonly [why: string, more: string, plan: string, usd: number])[] = [
    ['eight machines', '', `workload: { data: 100 GB }\nprices: { node: 1 USD/h }\n`, 8 * 730],
    // Two Write Nodes all day, four Compute Nodes for six hours of it.
    [
      'Compute Nodes by the hours that they run',
      flash,
      `${s3}prices: { node: 0, tiflash: 1 USD/h }\nschedule: { computeNodes: [{ hours: 22-4, replicas: 4 }] }\n`,
      (2 + 4 / 4) * 730,
    ],
    ['a terabyte in S3', flash, `${s3}prices: { node: 0, s3: 0.02 USD/GB/month }\n`, 20],
    // 30 MB/s written: of three copies two go to other zones, half of the time on average.
    [
      'traffic between zones',
      '',
      'observed: { ingest: 30 MB/s }\nworkload: { data: 100 GB }\nprices: { node: 0, traffic: 0.01 USD/GB }\nformulas: { overhead_factor: 0 }\n',
      Math.round((60 * 0.5 * 0.01 * 730 * 3600) / 1000),
    ],
  ];
  for (const [why, more, plan, usd] of rows) {
    it(`${usd} USD a month for ${why}`, () => {
      const files = [
        { path: 'a.yaml', text: topology(tikv) + more },
        { path: 'a.plan.yaml', text: plan },
      ];
      const answer = size(files, { language: 'en' });
      assert.ok(answer.ok);
      assert.equal(Math.round(answer.result.costPerMonth ?? 0), usd);
    });
  }

  it('counts a machine that several components share once', () => {
    const hosts = '[{ host: 10.0.0.1 }, { host: 10.0.0.2 }, { host: 10.0.0.3 }]';
    const text = `pd_servers: ${hosts}\ntidb_servers: ${hosts}\ntikv_servers: ${hosts}\n`;
    const plan =
      'workload: { data: 10 GB, qps: 10 }\nhardware: { default: { cpu: 8, memory: 16 GiB, disk: 1 TB } }\n';
    const files = [
      { path: 'a.yaml', text },
      { path: 'a.plan.yaml', text: plan },
    ];
    const answer = size(files, { language: 'en' });
    assert.ok(answer.ok);
    const total = (what: string) => answer.result.figures.find(({ name }) => name === `total.${what}`)?.value;
    assert.deepEqual([total('cores'), total('memory'), total('disk')], [24, 3 * 16 * 1024 ** 3, 3e12]);
  });
});

describe('the disks of new PD members', () => {
  // `pd/small-disk` asks for 20 GB below 10 GB.
  for (const [disk, advised, tier = ''] of [
    ['1 GiB', '20 GiB'],
    ['5 GB', '20 GB', ' @all'],
    ['50 GB', '50 GB', ' @all'],
  ])
    it(`have ${advised} beside one of ${disk}${tier}`, () => {
      const answer = size(
        [
          { path: 'a.yaml', text: topology({}).replace(', { host: 10.0.2.2 }, { host: 10.0.2.3 }', '') },
          {
            path: 'a.plan.yaml',
            text: `objectives: { survive: machine }\nhardware: { pd: { disk: ${disk} } }\n`,
          },
        ],
        { language: 'en' },
      );
      assert.ok(answer.ok);
      assert.match(JSON.stringify(answer.result), new RegExp(`2 more PD with [^.]* and ${advised} each`));
    });
});
