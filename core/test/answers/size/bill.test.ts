import assert from 'node:assert/strict';
import { costIn, priceAfterOrder } from '#core/answers/size/prices/bill';
import { check } from '#core/check/check';
import { read } from '../../generate/plan/pasted';

const hosts = (subnet: number, count = 3) =>
  Array.from({ length: count }, (_, index) => `{ host: 10.0.${subnet}.${index + 1} }`).join(', ');
const tiup = (tikv = hosts(3), tidb = hosts(2)) =>
  `pd_servers: [${hosts(1)}]\ntidb_servers: [${tidb}]\ntikv_servers: [${tikv}]\n`;
const filesOf = (plan: string, text = tiup()) => [
  { path: 'topology.yaml', text },
  { path: 'topology.plan.yaml', text: plan },
];
const sized = (plan: string, text?: string) => read(filesOf(plan, text)).size;
const listed = (tikv: string) => `prices: { list: aws }\nhardware: { tikv: { cpu: 16, ${tikv} } }\n`;
const usual = 'memory: 64 GiB, disk: 1 TiB';

/** The monthly price of gp3 with 4,000 IOPS and 400 MiB/s, of which 3,000 and 125 are free. */
const volume = (gib: number) => gib * 0.08 + 1000 * 0.005 + 275 * 0.04;

describe('the AWS list', () => {
  const twoEach = `${hosts(3)}, ${hosts(3).replaceAll(' }', ', port: 20161, status_port: 20181 }')}`;
  const rows: [title: string, hardware: string, type: string, monthly: number, topology?: string][] = [
    ['a usual machine', usual, 'm6i.4xlarge', 730 * 0.768 + volume(1024)],
    ['a larger disk', 'memory: 64 GiB, disk: 3 TiB', 'm6i.4xlarge', 730 * 0.768 + volume(3072)],
    ['more memory', 'memory: 128 GiB, disk: 1 TiB', 'r6i.4xlarge', 730 * 1.008 + volume(1024)],
    [
      'a faster disk',
      'memory: 64 GiB, disks: [{ size: 1 TiB, iops: 6000 }]',
      'm6i.4xlarge',
      730 * 0.768 + volume(1024) + 10,
    ],
    ['two stores on one disk', usual, 'm6i.4xlarge', 730 * 0.768 + volume(1024), tiup(twoEach)],
    ['TiDB beside TiKV', usual, 'm6i.4xlarge', 730 * 0.768 + volume(1024), tiup(hosts(3), hosts(3))],
  ];
  for (const [title, hardware, type, monthly, topology] of rows)
    it(`prices ${title} as one instance with one volume`, () => {
      const size = sized(listed(hardware), topology);
      assert.equal(costIn(size, 'tikv').toFixed(2), (3 * monthly).toFixed(2));
      assert.equal(size.needs.find(({ component }) => component === 'tikv')?.machineType, type);
      assert.match(
        size.priceSource ?? '',
        /^The costs are AWS list prices for us-east-1, on demand, as of [\d-]+\.$/,
      );
    });

  it('never asks less for more memory @all', () => {
    const prices = [8, 64, 128, 192, 256, 512].map((gib) =>
      costIn(sized(listed(`memory: ${gib} GiB`)), 'tikv'),
    );
    assert.deepEqual(
      prices,
      prices.toSorted((a, b) => a - b),
    );
  });

  it('bills the promised price once the order is bought @all', () => {
    const plan = `${listed(usual)}workload: { data: 3 TB }`;
    const before = sized(plan);
    const count = before.needs.find(({ component }) => component === 'tikv')?.count.mid;
    assert.equal(priceAfterOrder(before), sized(plan, tiup(hosts(3, count))).costPerMonth);
  });

  it('bills the traffic between the zones of Pods', () => {
    const manifest = `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: db }
spec:
  topologySpreadConstraints: [{ topologyKey: topology.kubernetes.io/zone }]
  pd: { replicas: 3, config: 'replication.location-labels = ["topology.kubernetes.io/zone", "kubernetes.io/hostname"]' }
  tidb: { replicas: 3 }
  tikv: { replicas: 3 }
`;
    const plan = `prices: { list: aws }
sites: [{ zone: a }, { zone: b }, { zone: c }]
workload: { qps: 1000 }
formulas: { crossing_traffic: 1 MiB/s, mean_load: 1 }`;
    assert.equal(
      costIn(sized(plan, manifest), 'traffic').toFixed(2),
      (((730 * 3600) / 1024) * 0.02).toFixed(2),
    );
  });

  it('refuses a price in another currency', () => {
    const { files } = check(filesOf('prices: { list: aws, tikv: 900 EUR/month }'), { language: 'en' });
    assert.match(JSON.stringify(files), /The other prices are in USD/);
  });
});

describe('the prices of three machines for each role', () => {
  for (const [prices, monthly, once] of [
    ['node: 9000 EUR', null, 81_000],
    ['tikv: 9000 EUR, node: 100 EUR/month', 600, 27_000],
    ['tikv: 100 EUR/month, node: 9k EUR once', 300, 54_000],
    ['tikv: 9000 EUR', null, undefined],
    // PD gets the advised 8 cores, for 3 × 730 × 0.34 = 744.6 USD.
    ['list: aws, tikv: 9000 USD, tidb: 100 USD/month', 1044.6, 27_000],
    ['list: aws, node: 100 USD/month', 900, undefined],
  ] as const)
    it(`are ${monthly} a month and ${once} once with ${prices}`, () => {
      const { costPerMonth, oneTimeCost } = sized(`prices: { ${prices} }`);
      assert.deepEqual([costPerMonth, oneTimeCost], [monthly, once]);
    });
});
