import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { sum } from '#core/base/collections/sum';
import { analyse } from '#core/check/analyse';
import { check } from '#core/check/check';
import { spaceBudgetsOf } from '#core/model/budgets/disk/space';
import { placedFleetOf } from '#core/model/capacity/assumed-domains';
import { judgeCapacity } from '#core/model/capacity/judge';
import { describeCluster } from '#core/model/description/describe';
import { namedParts, tightestBudgetOf } from '#core/present/summaries/size/budgets';
import { costlyRuns } from '../../../../tools/mocha/runs';
import {
  byZone,
  exampleTopology,
  grid,
  sections,
  serverAt,
  twoPerMachine,
  withLabels,
} from '../../examples/topology';
import { size } from '../../lazy-size/command';

const measured = 'formulas: { compression_ratio: 0.5, space_amplification: 1.2 }';

function descriptionOf(topology: string, plan: string) {
  const analysis = analyse(
    [
      { path: 'a.yaml', text: topology },
      { path: 'a.plan.yaml', text: `version: v8.5.0\n${plan}\n` },
    ],
    { language: 'en' },
  );
  const [cluster] = analysis.clusters;
  assert.ok(cluster);
  return describeCluster(cluster, analysis.plans.get(cluster));
}

/** The status, the size and the parts in GB. */
function budgetOf(scope: string, topology: string, plan: string, month = 0): string {
  const budget = spaceBudgetsOf(descriptionOf(topology, plan), month).find((one) => one.scope === scope);
  assert.ok(budget, scope);
  const gb = (bytes: number) => Math.round(bytes / 1e9);
  const parts = budget.parts.map(({ name, bytes }) => `${name} ${gb(bytes.mid)}`);
  return `${budget.status} ${budget.totalBytes && gb(budget.totalBytes)}: ${parts.join(', ')}`;
}

const zones = (machines: number, isolation = 'replication.isolation-level: zone') =>
  exampleTopology({ levels: 'zone', pdConfig: [isolation], tikv: grid(byZone, 3, machines) });

describe('the space budget of a store', () => {
  const plan = (more = '', disk = '1 TB') =>
    `workload: { data: 2 TB, growth: 100 %/year }\nhardware: { tikv: { disk: ${disk} } }\n${measured}\n${more}`;
  const zone = 'objectives: { survive: zone }';
  // One copy takes 1,000 GB, and 200 GB of old versions. A repair also spreads the lost Raft logs, of 10.7 GB each.
  const rows = [
    [
      'four in a zone',
      zones(4),
      plan(),
      0,
      'ok 1000: data 250, old-versions 50, raft-log 11, repair 104, reserve 260',
    ],
    [
      'a year later',
      zones(4),
      plan(),
      12,
      'failed 1000: data 500, old-versions 100, raft-log 11, repair 204, reserve 260',
    ],
    [
      'two in a zone',
      zones(2),
      plan(),
      0,
      'failed 1000: data 500, old-versions 100, raft-log 11, repair 611, reserve 260',
    ],
    [
      'one in a zone',
      zones(1),
      plan('', '2 TB'),
      0,
      'ok 2000: data 1000, old-versions 200, raft-log 11, repair 0, reserve 520',
    ],
    [
      'a lost zone that stays lost',
      zones(4),
      plan(zone),
      0,
      'ok 1000: data 250, old-versions 50, raft-log 11, repair 104, reserve 260',
    ],
    [
      'a lost zone that is rebuilt',
      zones(4, ''),
      plan(zone).replace('survive', 'rebuild'),
      0,
      'ok 1000: data 250, old-versions 50, raft-log 11, repair 155, reserve 260',
    ],
    [
      'no failure',
      zones(4),
      plan('objectives: { survive: none, headroom: 30 % }'),
      0,
      'ok 1000: data 250, old-versions 50, raft-log 11, repair 0, reserve 360',
    ],
    [
      'an unknown disk',
      zones(4),
      `workload: { data: 2 TB }\n${measured}`,
      0,
      'unknown null: data 250, old-versions 50, raft-log 11, repair 104, reserve 146',
    ],
    ['unknown data', zones(4), 'hardware: { tikv: { disk: 1 TB } }', 0, 'unknown 1000: '],
    [
      'the textbook',
      zones(4),
      'profile: textbook\nworkload: { data: 1 TB }\nhardware: { tikv: { disk: 1.2 TB } }',
      0,
      'ok 1200: data 250, old-versions 200, reserve 200',
    ],
  ] as const;
  for (const [name, topology, text, month, expected] of rows)
    it(name, () => assert.equal(budgetOf('10.0.3.1:20160', topology, text, month), expected));

  it('counts a disk once, with all that the plan puts on it', () => {
    const tikv = twoPerMachine((machine) => [withLabels(`host: h${machine}`)]);
    const text = `workload: { data: 1 TB }\nhardware: { default: { disk: 2 TB } }\nobjectives: { survive: none }\n${measured}`;
    const store = 'data 250, old-versions 50, raft-log 11, repair 0';
    assert.equal(
      budgetOf('10.0.1.1:2379', exampleTopology({ levels: 'host', tikv }), text),
      `ok 2000: data 1, temporary 130, ${store}, ${store}, reserve 520`,
    );
  });

  it('subtracts other components on the disk, both in the count of stores and in check', () => {
    const answers = (tidb: readonly string[]) => {
      const files = [
        { path: 'a.yaml', text: exampleTopology({ tidb, pd: ['10.0.9.1'] }) },
        {
          path: 'a.plan.yaml',
          text: `workload: { data: 1.2 TB }\nhardware: { default: { disk: 1 TB } }\n${measured}`,
        },
      ];
      const answer = size(files, { language: 'en' });
      assert.ok(answer.ok);
      const findings = check(files, { language: 'en' }).files.flatMap((file) => file.findings);
      const stores = answer.result.needs.find(({ component }) => component === 'tikv');
      return [stores?.short !== null, findings.some(({ code }) => code === 'resources/low-space')];
    };
    // A store holds 731 of the usable 740 GB, and a TiDB 130 GB.
    assert.deepEqual(answers(['10.0.8.1', '10.0.8.2']), [false, false]);
    assert.deepEqual(answers(['10.0.1.1', '10.0.2.1']), [true, true]);
  });

  it('has two files of Raft Engine, however little data there is', () => {
    const { sheet } = descriptionOf(zones(1), 'workload: { data: 1 MB }').demand;
    assert.equal(sheet.value('raft_log')?.mid, 256 * 2 ** 20);
  });

  it('adds up, and fails exactly where the judge finds too little space', () => {
    const drawn = fc.record({
      machines: fc.array(fc.integer({ min: 1, max: 6 }), { minLength: 3, maxLength: 4 }),
      hasRacks: fc.boolean(),
      isolation: fc.constantFrom('', 'replication.isolation-level: zone'),
      survive: fc.constantFrom('none', 'store', 'host', 'zone'),
      gigabytes: fc.integer({ min: 500, max: 6000 }),
      ownDisk: fc.constantFrom('500 GB', '1 TB', '3 TB'),
      month: fc.constantFrom(0, 12),
      neighbour: fc.constantFrom('tidb', 'cdc', 'monitoring'),
      neighbourHost: fc.constantFrom('10.1.0.1', '10.1.1.1', '10.2.0.1'),
    });
    const property = fc.property(
      drawn,
      ({ machines, hasRacks, isolation, survive, gigabytes, ownDisk, month, neighbour, neighbourHost }) => {
        const tikv = machines.flatMap((count, zone) =>
          Array.from({ length: count }, (_, at) =>
            serverAt(
              `10.1.${zone}.${at + 1}`,
              withLabels(`zone: z${zone}${hasRacks ? `, rack: r${at}` : ''}`),
            ),
          ),
        );
        const described = descriptionOf(
          exampleTopology({
            levels: hasRacks ? 'zone, rack' : 'zone',
            pdConfig: [isolation],
            tikv,
            tidb: [],
          }) + sections({ [neighbour]: [neighbourHost] }),
          `workload: { data: ${gigabytes} GB, growth: 40 %/year, qps: 20k, qpsGrowth: 200 %/year }\nobjectives: { survive: ${survive} }
hardware: { default: { disk: 1 TB } }\nhosts: { 10.1.0.1: { disk: ${ownDisk} } }`,
        );
        const budgets = spaceBudgetsOf(described, month).filter(({ components }) =>
          components.includes('tikv'),
        );
        assert.equal(budgets.length, tikv.length);
        for (const { parts, neededBytes, totalBytes, status } of budgets) {
          assert.equal(sum(parts.map(({ bytes }) => bytes.mid)), neededBytes.mid);
          assert.equal(status, neededBytes.mid > (totalBytes ?? 0) ? 'failed' : 'ok');
        }
        const { shortfalls } = judgeCapacity(placedFleetOf(described), described.demand, {
          month,
          end: 'mid',
        });
        assert.equal(
          budgets.some(({ status }) => status === 'failed'),
          shortfalls.some(({ resource }) => resource === 'disk-space'),
        );
      },
    );
    // PD fills the one small disk first. From about 4.9 TB, it passes its limit although every repair would fit.
    const smallDisk = {
      hasRacks: false,
      isolation: '',
      survive: 'host',
      ownDisk: '500 GB',
      month: 0,
      neighbour: 'monitoring',
      neighbourHost: '10.1.0.1',
    } as const;
    fc.assert(property, {
      ...costlyRuns(50, 3),
      examples: [4800, 4895, 5200].map((gigabytes) => [{ ...smallDisk, machines: [5, 4, 4], gigabytes }]),
    });
  });
});

describe('the space budget of the other components', () => {
  const flash = (host: string, mode: string) =>
    serverAt(
      host,
      `config: { flash.disaggregated_mode: ${mode}, storage.s3.bucket: columns, storage.remote.cache.capacity: ${3e11} }`,
    );
  const others = sections({
    cdc: ['10.0.8.1', '10.0.8.2'],
    monitoring: [
      '10.0.9.1',
      serverAt('10.0.9.2', 'storage_retention: 60d'),
      serverAt('10.0.9.3', 'storage_retention_size: 100GB'),
    ],
  });
  const onS3 =
    exampleTopology({ tiflash: [flash('10.0.7.1', 'tiflash_write'), flash('10.0.7.2', 'tiflash_compute')] }) +
    others;
  const local = exampleTopology({ tiflash: ['10.0.7.1', '10.0.7.2', '10.0.7.3'] });
  const plan = `workload: { qps: 1000, tables: [{ name: t, rows: 1e9, row: 300 B, tiflash: 2 }] }
observed: { ingest: 10 MB/s }\nhardware: { default: { disk: 200 GB } }\n${measured}`;
  const rows = [
    ['10.0.7.1:9000', local, 'failed 200: data 100, old-versions 20, repair 60, reserve 42'],
    ['10.0.7.1:9000', onS3, 'ok 200: data 6, raft-log 11, temporary 9, reserve 42'],
    ['10.0.7.2:9000', onS3, 'failed 200: cache 300'],
    ['columns', onS3, 'ok null: data 300, old-versions 60'],
    ['10.0.8.1:8300', onS3, 'ok 200: temporary 72'],
    ['10.0.9.1:9090', onS3, 'ok 200: metrics 43, temporary 74'],
    ['10.0.9.2:9090', onS3, 'ok 200: metrics 87, temporary 74'],
    ['10.0.9.3:9090', onS3, 'ok 200: metrics 107, temporary 74'],
  ] as const;
  for (const [scope, topology, expected] of rows)
    it(`${scope}: ${expected}`, () => assert.equal(budgetOf(scope, topology, plan), expected));
});

describe('the name of a part', () => {
  for (const language of ['en', 'zh-cn'] as const)
    it(`is the same in the bars and in the figures, in ${language}`, () => {
      const plan = 'workload: { data: 1 TB }\nhardware: { tikv: { disk: 1 TB } }\n';
      const files = [
        { path: 'a.yaml', text: zones(4) },
        { path: 'a.plan.yaml', text: plan },
      ];
      const answer = size(files, { language });
      assert.ok(answer.ok);
      const { budgets, figures } = answer.result;
      const disk = tightestBudgetOf(budgets, 'disk', 'tikv') ?? assert.fail('no disk');
      const titles = figures.map(({ derivation }) => derivation.title.toLowerCase());
      const labels = namedParts(disk, language).map(({ label }) => label.toLowerCase());
      assert.deepEqual([labels.length, labels.filter((label) => !titles.includes(label))], [5, []]);
    });
});
