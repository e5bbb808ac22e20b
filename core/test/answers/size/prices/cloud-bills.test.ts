import assert from 'node:assert/strict';
import { costIn, priceAfterOrder } from '#core/answers/size/prices/bill';
import { hourlyPriceOf } from '#core/base/facts/clouds/cloud';
import { machineType, machineTypesOf } from '#core/base/facts/clouds/machine-types';
import { clouds, priceList, priceListNames } from '#core/base/facts/clouds/price-lists';
import { check } from '#core/check/check';
import { sizeDescribed } from '#core/commands/size';
import { openWorkspace } from '#core/workspace/workspace';

const servers = (subnet: number, count: number, more = (_index: number) => '') =>
  Array.from({ length: count }, (_, index) => `{ host: 10.0.${subnet}.${index + 1}${more(index)} }`).join(
    ', ',
  );

/** Returns three machines for each role. Each store has its own value of the label `level`. */
const topology = (level = 'zone') => `server_configs: { pd: { replication.location-labels: [${level}] } }
pd_servers: [${servers(1, 3)}]
tidb_servers: [${servers(2, 3)}]
tikv_servers: [${servers(3, 3, (index) => `, config: { server.labels: { ${level}: s${index} } }`)}]
`;
const filesOf = (plan: string, text = topology()) => [
  { path: 'topology.yaml', text },
  { path: 'topology.plan.yaml', text: plan },
];
const planOf = (prices: string, tikv: string, more = '') =>
  `prices: { list: ${prices} }\nhardware: { tikv: { ${tikv} }${more} }\n`;

function sized(plan: string, text?: string) {
  const { clusters, plans } = openWorkspace(filesOf(plan, text));
  const cluster = clusters[0] ?? assert.fail('no cluster');
  return sizeDescribed(cluster, plans.get(cluster), 'en');
}

/** The sources round the price of each machine to cents. */
function assertNear(actual: number | null | undefined, expected: number) {
  assert.ok(Math.abs((actual ?? 0) - expected) < 0.1, `${actual} is not ${expected}`);
}

describe('the price lists', () => {
  it('price the usual families, the volumes and the object storage in every region', () => {
    for (const name of priceListNames) {
      const list = priceList(name);
      assert.ok(list && list.volumePerGib > 0 && list.s3PerGib > 0, name);
      for (const family of list.cloud.usualFamilies) assert.ok(list.families[family], `${name} ${family}`);
    }
  });

  it('refer only to families and types that are described', () => {
    for (const { name, usualFamilies, localDisks } of clouds) {
      const described = machineTypesOf(name).map(({ family }) => family);
      for (const family of usualFamilies) assert.ok(described.includes(family), family);
      for (const type of Object.keys(localDisks)) assert.ok(machineType(type)?.localDiskBytes, type);
    }
  });

  // From the sources that the records name. N4 and C4 get no discount for a full month.
  for (const [name, typeName, monthly] of [
    ['gcp', 'n2-standard-48', 1361.55],
    ['gcp/europe-west3', 'n2-highmem-32', 1577.55],
    ['gcp/asia-northeast1', 'n2d-standard-16', 506.55],
    ['gcp/us-east4', 'n4-standard-8', 730 * 0.3628],
    ['gcp/asia-southeast1', 'c4-standard-16', 730 * 0.9755],
    ['aws', 'm7g.4xlarge', 730 * 0.6528],
  ] as const)
    it(`${name} asks ${monthly.toFixed(2)} USD a month for ${typeName}`, () => {
      const [list, type] = [priceList(name), machineType(typeName)];
      assertNear(730 * ((list && type && hourlyPriceOf(list, type)) ?? 0), monthly);
    });

  for (const [name, problem] of [
    ['azure', /no prices for “azure”\. Give your own/],
    ['gcp/europe-wset4', /did you mean “gcp\/europe-west4”/],
    ['gcp/us-central1-a', /did you mean “gcp\/us-central1”/],
    ['aws/eu-west-1', /It has them for us-east-1/],
    ['cheap', /one of aws, gcp, gcp\/REGION/],
  ] as const)
    it(`refuse the name ${name}, and give no bill`, () => {
      const plan = planOf(name, 'cpu: 16');
      assert.match(JSON.stringify(check(filesOf(plan), { language: 'en' }).files), problem);
      assert.equal(sized(plan).costPerMonth, null);
    });
});

describe('a bill from a list', () => {
  it('equals one for GCP in the Netherlands that was worked out by hand', () => {
    const others = ', tidb: { type: n2d-standard-16 }, pd: { type: n2-standard-8, disk: 200 GiB }';
    const size = sized(`${planOf('gcp/europe-west4', 'type: n2-highmem-16, disk: 2000 GiB', others)}
workload: { qps: 1000 }
formulas: { crossing_traffic: 1 MiB/s, mean_load: 1 }`);
    const byHand = {
      tikv: 3 * (674.0 + 2000 * 0.187),
      tidb: 3 * 434.7,
      pd: 3 * (249.82 + 200 * 0.187),
      traffic: ((730 * 3600) / 1024) * 0.01,
    };
    for (const what of ['tikv', 'tidb', 'pd', 'traffic'] as const)
      assertNear(costIn(size, what), byHand[what]);
    assertNear(size.costPerMonth, 5335.42);
    assert.match(
      size.priceSource ?? '',
      /^The costs are GCP list prices for europe-west4, .*full month, as of 2026-07-30\.$/,
    );
  });

  const gp3 = (gib: number) => gib * 0.08 + 1000 * 0.005 + 275 * 0.04;
  for (const [list, tikv, type, monthly] of [
    ['gcp', 'cpu: 16, memory: 64 GiB, disk: 1000 GiB', 'n2-standard-16', 453.85 + 170],
    [
      'gcp',
      'type: n2d-standard-16, disks: [{ size: 1000 GiB, iops: 20000 }]',
      'n2d-standard-16',
      394.85 + 170,
    ],
    ['gcp', 'type: n2-standard-32, cpu: 8, disk: 1000 GiB', 'n2-standard-32', 907.7 + 170],
    ['gcp', 'type: n2-standard-16, memory: 128 GiB, disk: 1000 GiB', 'n2-highmem-16', 612.25 + 170],
    ['aws', 'type: m7g.4xlarge, disk: 1000 GiB', 'm7g.4xlarge', 730 * 0.6528 + gp3(1000)],
    ['aws', 'type: i4i.4xlarge', 'i4i.4xlarge', 730 * 1.373],
  ] as const)
    it(`prices { ${tikv} } as ${type}`, () => {
      const size = sized(planOf(list, tikv));
      assertNear(costIn(size, 'tikv'), 3 * monthly);
      assert.equal(size.needs.find(({ component }) => component === 'tikv')?.machineType, type);
    });

  it('prices the nodes to add as the stated type', () => {
    const plan = `${planOf('gcp', 'type: n2d-standard-16, disk: 1000 GiB')}workload: { data: 3 TB }`;
    const before = sized(plan);
    const count = before.needs.find(({ component }) => component === 'tikv')?.count.mid ?? 0;
    assertNear((priceAfterOrder(before) ?? 0) - (before.costPerMonth ?? 0), (count - 3) * (394.85 + 170));
  });

  const load = 'workload: { qps: 1000, data: 100 GB }';
  const monitored = `${topology()}monitoring_servers: [{ host: 10.0.4.1 }]\n`;
  for (const [title, plan, text, named, tier = ''] of [
    ['a type of another cloud', planOf('gcp', 'type: m6i.4xlarge'), topology(), /m6i\.4xlarge/, ' @all'],
    [
      'a family in a region',
      planOf('gcp/europe-west10', 'type: n4-standard-16'),
      topology(),
      /west10.*n4/,
      ' @all',
    ],
    ['an unknown type', planOf('gcp', 'type: z9-huge-16, cpu: 16, memory: 64 GiB'), topology(), /z9-huge-16/],
    [
      'a companion',
      planOf('aws', 'cpu: 16', ', monitoring: { type: n2-standard-8 }'),
      monitored,
      /n2-standard-8/,
      ' @all',
    ],
    ['traffic between regions', planOf('gcp', 'cpu: 16'), topology('region'), /between regions/],
  ] as const)
    it(`has no total, and names the price that is missing for ${title}${tier}`, () => {
      const { bill, costPerMonth, billToday, priceSource, figures } = sized(plan + load, text);
      assert.deepEqual([bill, costPerMonth, billToday], [[], null, undefined]);
      assert.ok(!figures.some(({ name }) => name === 'total.cost'));
      assert.match(priceSource ?? '', named);
    });

  for (const [prices, tikv, text] of [
    ['gcp, tikv: 1 USD/h', 'type: m6i.4xlarge', topology()],
    ['gcp, traffic: 0.05 USD/GB', 'cpu: 16', topology('region')],
    ['aws', 'cpu: 16', topology('region')],
  ] as const)
    it(`is whole with list: ${prices}`, () => {
      const { costPerMonth, priceList: list } = sized(planOf(prices, tikv) + load, text);
      assert.ok(costPerMonth !== null && list?.isComplete);
    });
});
