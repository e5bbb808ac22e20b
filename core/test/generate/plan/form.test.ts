import { strict as assert } from 'node:assert';
import { check } from '#core/check/check';
import { type Answers, filled, type topologies } from './filled';
import { chipsIn, read } from './pasted';

const tiflash = 'workload.tables[].tiflash';
const [machine, disk] = ['hardware.tikv.memory', 'hardware.tikv.disk'];

describe('the form for sizing', () => {
  const written: [before: string, answers: Answers, after: string, topology?: keyof typeof topologies][] = [
    ['', { 'workload.data': '3T' }, 'workload:\n  sizeOnDisk: 3 TB\nasOf: 2027-01-02\n'],
    ['', { 'workload.data': '500gi', dataKind: 'innodbSize' }, 'workload:\n  innodbSize: 500 GiB\n'],
    ['workload:\n  data: 3 TB # May\n', { dataKind: 'sizeOnDisk' }, 'workload:\n  sizeOnDisk: 3 TB # May\n'],
    ['workload: { data: 1 TB, sizeOnDisk: 2 TB }', { 'workload.data': '4T' }, 'workload: { data: 4 TB }'],
    ['workload:\n  data: 3 TB # May\n  qps: 5\n', { 'workload.data': '' }, 'workload:\n  # May\n  qps: 5\n'],
    ['# ours\nworkload:\n  qps: 5\n', { 'workload.qps': ' ' }, '# ours\n'],
    [
      '',
      { 'workload.qps': '40k', 'workload.growth': '３０％' },
      'workload:\n  qps: 40k\n  growth: 30 %/year\n',
    ],
    [
      '',
      { 'workload.qps': '40,000', 'workload.growth': '5G/day', dataKind: 'data' },
      'workload:\n  qps: 40000\n  growth: 5 GB/day\n',
    ],
    [
      '',
      { 'hardware.tiflash.memory': '16c', 'hardware.tiflashCompute.memory': '32c' },
      'hosts:\n  w:\n    cpu: 16\n  c:\n    cpu: 32\n',
      'two kinds of TiFlash',
    ],
    ['', { 'objectives.survive': 'zone' }, 'objectives:\n  survive: zone\n'],
    ['', { [machine]: '16c 64G' }, 'hardware:\n  tikv:\n    cpu: 16\n    memory: 64 GiB\n'],
    [
      'hardware: { tikv: { cpu: 8, memory: 32 GiB } }\nhosts: { 10.1.1.1: { cpu: 4 } }\n',
      { [machine]: '16c' },
      'hardware: { tikv: { cpu: 16, memory: 32 GiB } }\nhosts: { 10.1.1.1: { cpu: 16 } }\n',
    ],
    [
      'hardware: { tikv: { disks: [{ size: 1 TB, iops: 9000 }] } }\n',
      { [disk]: '2T' },
      'hardware: { tikv: { disks: [{ size: 2 TB, iops: 9000 }] } }\n',
    ],
    [
      'hardware:\n  tikv:\n    disk: 3.84 TB # NVMe\n',
      { [disk]: '3.84T' },
      'hardware:\n  tikv:\n    disks: [{ path: /data0, size: 3.84 TB }, { path: /data1, size: 3.84 TB }] # NVMe\n',
      'two stores each',
    ],
    [
      'workload:\n  tables:\n    - name: a # big\n    - { name: b, tiflash: 1 }\n',
      { [tiflash]: 'a' },
      'workload:\n  tables:\n    - name: a # big\n      tiflash: 2\n    - { name: b, tiflash: 0 }\n',
    ],
    ['', { prices: 'own', 'prices.node': '6,500元' }, 'prices:\n  node: 6500 CNY/month\n'],
    ['', { prices: 'own', 'prices.node': '€1.2/h' }, 'prices:\n  node: 1.2 EUR/h\n'],
    ['', { prices: 'own', 'prices.node': '€9,000 once' }, 'prices:\n  node: 9000 EUR\n'],
    ['', { prices: 'own', 'prices.node': '9万元 一次性' }, 'prices:\n  node: 9万 CNY\n'],
    [
      'prices:\n  pd: 9000 EUR\n',
      { 'prices.node': '9 EUR' },
      'prices:\n  pd: 9000 EUR\n  node: 9 EUR/month\n',
    ],
    ['prices:\n  pd: 9 EUR/h\n', { prices: 'aws' }, 'prices:\n  list: aws\n'],
    ['', { prices: 'gcp', priceRegion: 'us-east4' }, 'prices:\n  list: gcp/us-east4\n'],
    ['prices:\n  list: gcp/us-east4\n', { priceRegion: 'us-central1' }, 'prices:\n  list: gcp\n'],
    ['prices:\n  list: gcp/us-east4\n', { prices: 'aws' }, 'prices:\n  list: aws\n'],
    ['', { prices: 'own', 'prices.node': '900 usd' }, 'prices:\n  node: 900 USD/month\n'],
    ['version: v8.5.0\nprices:\n  node: 1 USD/h\n  pd: 2 USD/h\n', { prices: 'none' }, 'version: v8.5.0\n'],
  ];
  for (const [before, answers, after, topology] of written)
    it(`writes ${JSON.stringify(answers)} into ${JSON.stringify(before)}`, () => {
      const { text, problems } = filled(before, answers, topology);
      assert.deepEqual([text, problems], [after, '']);
    });

  const refused: [plan: string, answers: Answers, problem: RegExp][] = [
    ['', { 'workload.data': '3 TX' }, /“3 TX” is not an amount/],
    ['workload: { data: 1 TB }', { 'workload.data': '500', dataKind: 'sizeOnDisk' }, /no unit/],
    ['', { 'workload.qps': '5k\nobjectives: { survive: host }' }, /./],
    ['', { [machine]: '16 64' }, /such as 16c 64G/],
    ['', { [disk]: '0T' }, /0 TB/],
    ['hardware: { default: { disk: 1 TB } }', { [disk]: '' }, /another key/],
    ['', { [tiflash]: '1T' }, /whole cluster first/],
    ['workload: { data: 1 TB }', { [tiflash]: '2T' }, /at most 1 TB/],
    ['', { 'workload.analytics.0.perHour': '600' }, /both/],
    ['', { prices: 'own', 'prices.node': '900' }, /900 USD/],
    ['prices: { pd: 1 USD/h }', { 'prices.node': '900 EUR' }, /one currency/],
  ];
  for (const [plan, answers, problem] of refused)
    it(`refuses ${JSON.stringify(answers)}, and still writes the other answers`, () => {
      const other = { 'objectives.survive': 'host' };
      const form = filled(plan, { ...answers, ...other });
      assert.match(form.problems, problem);
      assert.equal(form.text, filled(plan, other).text);
    });

  const whole = {
    'workload.data': '14 TB',
    dataKind: 'sizeOnDisk',
    'workload.qps': '40k',
    'workload.growth': '30 %',
    'objectives.survive': 'zone',
    [machine]: '16c 64G',
    [disk]: '3.84 TB',
    'hardware.tiflash.memory': '32c 128G',
    'hardware.tiflash.disk': '2 TiB',
    [tiflash]: '1.5 TB',
    tiflashReplicas: '2',
    'workload.analytics.0.perHour': '600',
    'workload.analytics.0.rows': '100M',
    'workload.reads': '70 %',
    'observed.tikvMemory': '30 GiB',
    prices: 'aws',
  };

  it('shows the saved values when it opens again, and the plan has no finding', () => {
    const first = filled('', whole);
    const again = filled(first.text, {});
    const shown = Object.fromEntries(Object.keys(whole).map((id) => [id, again.field(id)?.suggested]));
    assert.deepEqual([first.problems, shown, again.text], ['', whole, first.text]);
    const findings = check(first.files, { language: 'en' }).files.at(-1)?.findings ?? [];
    assert.deepEqual(
      findings.filter(({ code }) => !/objective|too-few/.test(code)),
      [],
    );
    assert.ok(chipsIn(first.files).every(({ key }) => key !== tiflash));
  });

  it('prices the machines at the cheapest instances of AWS that are as large, and follows their size', () => {
    const { text, field } = filled('', { [machine]: '16c 64G', [disk]: '1 TiB', prices: 'aws' }, 'no labels');
    assert.match(text, /prices:\n {2}list: aws\n$/);
    assert.match(field('prices')?.hint ?? '', /us-east-1.*m6i\.4xlarge/);
    assert.match(
      filled(text, { [machine]: '32c 128G' }, 'no labels').field('prices')?.hint ?? '',
      /m6i\.8xlarge/,
    );
  });

  it('gives all costs in the currency of the price @all', () => {
    const answers = { 'workload.data': '1T', prices: 'own', 'prices.node': '15000000 IDR' };
    const { size } = read(filled('', answers, 'no labels').files);
    assert.deepEqual([size.costPerMonth, size.currency], [9 * 15_000_000, 'IDR']);
    assert.doesNotMatch(JSON.stringify(size), /USD/);
  });

  it('cannot change what a manifest says', () => {
    const { text, field } = filled('', { [disk]: '2T' }, 'TidbCluster');
    assert.deepEqual([text, field(disk)?.suggested, field(disk)?.isFixed], ['', '1 TiB', true]);
  });
});
