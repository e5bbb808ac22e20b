import { strict as assert } from 'node:assert';
import { answered, chipsIn, pasted } from './pasted';

const planned = (plan: string, topology: keyof typeof pasted = 'tiup') => [
  ...pasted[topology](),
  { path: 'topology.plan.yaml', text: plan },
];

describe('a chip', () => {
  const speed = 'hardware.tikv.disks';
  const fast = 'iops: 20000, bandwidth: 500 MB/s';
  const tiflash = 'workload.tables[].tiflash';
  // The plan, the chip with its answers, and the plan afterwards or the problem.
  const rows: [string, string, Record<string, string>, string | RegExp, (keyof typeof pasted)?][] = [
    [
      '# ours\nworkload:\n  qps: 9k # peak\n  data: 1 TB\n',
      '80 % reads',
      { 'workload.reads': '70 %' },
      '# ours\nworkload:\n  qps: 9k # peak\n  data: 1 TB\n  reads: 70 %\n',
    ],
    ['workload: { qps: 9k }\n', '80 % reads', { 'workload.reads': '170 %' }, /100 %/],
    [
      'workload: { data: 1 TB }\n',
      'compression 40 %',
      { 'formulas.compression_ratio': '57 %' },
      'workload: { data: 1 TB }\nformulas:\n  compression_ratio: 0.57\n',
    ],
    ['workload: { data: 1 TB }\n', 'compression 40 %', { 'formulas.compression_ratio': '3' }, /up to 100 %/],
    [
      'hardware:\n  tikv:\n    disk: 2 TB # NVMe\n    cpu: 8\n',
      'ordinary SSDs',
      { [speed]: '500 MB/s, 20,000 IOPS' },
      `hardware:\n  tikv:\n    disks: [{ size: 2 TB, ${fast} }] # NVMe\n    cpu: 8\n`,
    ],
    [
      'hardware:\n  default: { disks: [{ size: 1 TB, iops: 9000 }] }\nhosts:\n  10.1.1.1: { disk: 2 TB }\n',
      'ordinary SSDs',
      { [speed]: '20000 IOPS, 500 MB/s' },
      `hardware:\n  default: { disks: [{ size: 1 TB, iops: 9000, bandwidth: 500 MB/s }] }\nhosts:\n  10.1.1.1: { disks: [{ size: 2 TB, ${fast} }] }\n`,
    ],
    [
      '',
      'ordinary SSDs',
      { [speed]: '20000 IOPS, 500 MB/s' },
      `hardware:\n  tikv:\n    disks: [{ ${fast} }]\n`,
      'TidbCluster',
    ],
    [
      'hardware: { tikv: { disks: [{ iops: 9000 }] } }\n',
      'ordinary SSDs',
      { [speed]: '20000 IOPS, 500 MB/s' },
      'hardware: { tikv: { disks: [{ iops: 9000, bandwidth: 500 MB/s }] } }\n',
      'TidbCluster',
    ],
    [
      'hardware: { tikv: { disk: 1 TB } }\n',
      'ordinary SSDs',
      { [speed]: '-5 IOPS, 1 MB/s' },
      /Type the IOPS/,
    ],
    [
      'workload:\n  data: 1 TB\n  tables:\n    - name: a # big\n    - { name: b }\n',
      '2 TiFlash replicas',
      { [tiflash]: '2', [`${tiflash}.1.tiflash`]: '0' },
      'workload:\n  data: 1 TB\n  tables:\n    - name: a # big\n      tiflash: 2\n    - { name: b, tiflash: 0 }\n',
      'all components',
    ],
    [
      'workload: { data: 1 TB, tables: [{ name: a, rows: 1e9 }] }\n',
      'tables of equal size',
      { 'workload.tables[].row': '220 B' },
      'workload: { data: 1 TB, tables: [{ name: a, rows: 1e9, row: 220 B }] }\n',
    ],
    [
      'objectives: { p99: 50 ms }\n',
      '1 ms between zones',
      { 'network.zone': '2 ms' },
      'objectives: { p99: 50 ms }\nnetwork:\n  zone: 2 ms\n',
    ],
    [
      'objectives: { p99: 50 ms }\n',
      'application in any zone',
      { 'workload.zone': 'z2' },
      'objectives: { p99: 50 ms }\nworkload:\n  zone: z2\n',
    ],
    [
      'prices: { tikv: 1 USD/h, tidb: 1 USD/h, pd: 1 USD/h, tiflash: 1 USD/h }\n',
      'other machines not priced',
      { 'prices.node': '2 USD/h' },
      'prices: { tikv: 1 USD/h, tidb: 1 USD/h, pd: 1 USD/h, tiflash: 1 USD/h, node: 2 USD/h }\n',
      'all components',
    ],
  ];
  for (const [plan, label, given, after, topology] of rows)
    it(`“${label}” takes ${Object.values(given).join(' and ')}`, () => {
      const files = planned(plan, topology);
      const chip = chipsIn(files).find((one) => one.label === label);
      assert.ok(chip);
      const result = answered(files, chip.key, given);
      if (after instanceof RegExp) return assert.match(result.problem ?? '', after);
      assert.equal(result.text, after);
      assert.ok(chipsIn(result.files).every((one) => one.label !== label));
    });

  it('writes no table of unknown size, because that table would count as all the data', () => {
    const plan = 'workload: { data: 1 TB }\n';
    const given = { [tiflash]: 'unknown' };
    assert.equal(answered(planned(plan, 'all components'), tiflash, given).text, plan);
  });
});

describe('the zones of PD and TiDB, where all machines are in one subnet', () => {
  it('need only one answer if each component’s machines alternate between the zones', () => {
    const files = pasted['one subnet']();
    const { text } = answered(files, 'hosts', { hosts: 'in-turn' });
    assert.deepEqual(
      [...text.matchAll(/10\.1\.1\.(\d+):\s+labels:\s+zone: (\w+)/g)].map(
        ([, host, zone]) => `${host} ${zone}`,
      ),
      ['18 z1', '28 z2', '38 z3', '19 z1', '29 z2', '39 z3'],
    );
  });
});

describe('the labels of the chips', () => {
  it('name the values that are in use', () => {
    const labels = (plan: string) => chipsIn(planned(plan)).map(({ label }) => label);
    assert.deepEqual(labels('').filter(Boolean).slice(1, 3), [
      // 95 % of 74 % / 2, because one store of a zone must take the replicas of the other.
      'disks 35.1 % full',
      'TiKV with 16 cores, 64 GB',
    ]);
    const sized = labels('workload: { data: 1 TB, qps: 9k }\nhardware: { tikv: { cpu: 24 } }\n');
    for (const label of ['no growth', 'compression 40 %', '80 % reads', 'TiKV with 24 cores, 64 GB'])
      assert.ok(sized.includes(label), `${label} is not in ${sized}`);
  });

  for (const [name, files] of Object.entries(pasted))
    it(`have no question mark and no empty figure in ${name}`, () => {
      const plan = { path: 'topology.plan.yaml', text: 'workload: { data: 1 TB, qps: 9k }\n' };
      const labels = [files(), [...files(), plan]].flatMap(chipsIn).map(({ label }) => label);
      assert.doesNotMatch(labels.join(), /\?|NaN|\b0 (%|B|cores)/);
    });
});
