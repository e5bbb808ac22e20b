import { strict as assert } from 'node:assert';
import { withoutDetails } from '#core/present/first-screen';
import { sizeSummary } from '#core/present/summaries/size';
import { toValue } from '#core/present/summary';
import { size } from '../../lazy-size/command';

const topology = `pd_servers: [{ host: p }, { host: q }, { host: r }]
tidb_servers: [{ host: d }, { host: e }]
tikv_servers: [{ host: a }, { host: b }, { host: c }, { host: f }]
`;
const hardware = 'hardware: { default: { cpu: 16, memory: 64 GiB, disk: 2 TB } }';
const cache = 'server_configs: { tikv: { storage.block-cache.capacity: 60GB } }\n';
const onS3 = `tiflash_servers:
  - { host: w, config: { flash.disaggregated_mode: tiflash_write, storage.s3.bucket: columns } }
  - { host: x, config: { flash.disaggregated_mode: tiflash_compute, storage.s3.bucket: columns } }
`;

function summaryOf(plan: string, more = '', nodes = topology) {
  const files = [
    { path: 'shop.yaml', text: nodes + more },
    { path: 'shop.plan.yaml', text: `${plan}\n` },
  ];
  const answer = size(files, { language: 'en' });
  assert.ok(answer.ok);
  return sizeSummary(answer.result, { language: 'en' });
}

describe('the first screen of size', () => {
  for (const [what, plan, more, cells] of [
    ['all is known', `workload: { data: 2 TB }\n${hardware}`, '', /^5\d % of 64 GiB, 3\d % of 2 TB$/],
    ['the data is unknown', `workload: { qps: 1000 }\n${hardware}`, '', /of 64 GiB, 2 TB$/],
    ['the hardware is unknown', 'workload: { data: 2 TB }', '', /^64 GB recommended, needs ≥ 1\.\d+ TB$/],
    [
      'both are too small',
      `workload: { data: 5 TB }\n${hardware}`,
      cache,
      /^✕ 11\d % of 64 GiB, ✕ 8\d % of 2 TB$/,
    ],
  ] as const) {
    it(`has TiKV's memory and disk where ${what}`, () => {
      const row = summaryOf(plan, more).table?.rows[0]?.map((cell) => toValue(cell).text);
      assert.match(row?.slice(4).join(', ') ?? '', cells);
    });
  }

  // Four disks of 2 TB may hold 3 × 2 TB × 79 % = 4.7 TB. Two TiDB of 16 cores serve about 9,000 QPS after a loss.
  // biome-ignore format: a table
  for (const [workload, text, isShown] of [
    ['sizeOnDisk: 1 TB', /^Fullest TiKV disk/, false],
    ['sizeOnDisk: 4.4 TB', /^Fullest TiKV disk/, false],
    ['sizeOnDisk: 4.4 TB', /^Can take/, true],
    ['sizeOnDisk: 1 TB, growth: 50 %', /^Fullest TiKV disk/, true],
    ['sizeOnDisk: 1 TB', /^Can take/, true],
    ['sizeOnDisk: 5.5 TB', /^Can take/, false],
    ['sizeOnDisk: 1 TB, qps: 500', /^Query CPU/, false],
    ['sizeOnDisk: 1 TB, qps: 8k', /^Query CPU/, true],
    ['sizeOnDisk: 5.5 TB, qps: 8k', /^Query CPU/, false],
  ] as const)
    it(`${isShown ? 'has' : 'leaves to --all'} ${text} for ${workload}`, () => {
      const whole = summaryOf(`workload: { ${workload} }\n${hardware}`);
      const has = ({ figures, notes }: typeof whole) =>
        figures.some(({ label }) => text.test(label)) || notes.some((note) => text.test(note.text));
      assert.deepEqual([has(whole), has(withoutDetails(whole))], [true, isShown]);
    });

  const monitoring = 'monitoring_servers: [{ host: m }]\n';
  // biome-ignore format: a table
  for (const [what, plan, roles, disks] of [
    ['all disks are large enough', hardware, 'TiKV TiDB PD', 'TiKV'],
    ['the disk of PD is too small', hardware.replace('{', '{ pd: { disk: 1 GB },'), 'TiKV TiDB PD', 'TiKV PD'],
    ['the disk of monitoring is too small', hardware.replace('{', '{ monitoring: { disk: 10 GB },'), 'TiKV TiDB PD Monitoring', 'TiKV Monitoring'],
    ['a total adds up the costs', `${hardware}\nprices: { list: aws }`, 'TiKV TiDB PD Monitoring Total', 'TiKV'],
  ] as const)
    it(`has the rows ${roles} and the disks of ${disks} if ${what}`, () => {
      const whole = summaryOf(`workload: { data: 1 TB, qps: 500 }\n${plan}`, monitoring);
      const namesIn = ({ table }: typeof whole, index: number) =>
        table?.rows.flatMap((row) => (toValue(row[index] ?? '').text ? toValue(row[0] ?? '').text : [])).join(' ');
      assert.deepEqual([0, 5].map((index) => namesIn(withoutDetails(whole), index)), [roles, disks]);
      assert.equal(namesIn(whole, 5), 'TiKV TiDB PD Monitoring');
    });

  for (const more of ['', monitoring])
    it(`asks a bare file for its workload, ${more ? 'with' : 'without'} monitoring`, () =>
      assert.deepEqual(summaryOf('', more).next.at(-1)?.keys, ['workload.data', 'workload.qps']));

  it('names an unknown disk in one note, and asks for it as the next step', () => {
    const { notes, next } = withoutDetails(summaryOf('workload: { sizeOnDisk: 2 TB }'));
    assert.equal(notes.filter(({ text }) => text.includes('hardware.tikv.disk')).length, 1);
    assert.deepEqual(next[0]?.keys, ['hardware.tikv.disk']);
  });

  it('keeps a near limit in view if a saving takes the place of the headroom', () => {
    const manyTidb = topology.replace(
      '{ host: e }',
      [...'eghijkl'].map((host) => `{ host: ${host} }`).join(),
    );
    const plan = `workload: { sizeOnDisk: 4.4 TB, qps: 500 }\n${hardware}`;
    const { explanation = '', figures, notes } = withoutDetails(summaryOf(plan, '', manyTidb));
    assert.match(explanation, /of 8 TiDB would be enough/);
    assert.ok(figures.every(({ label }) => label !== 'Can take'));
    assert.ok(notes.some(({ text }) => text.startsWith('Fullest TiKV disk')));
  });

  it('asks for the size of the disks before any measurement', () => {
    const growth = 'growthOnDisk: { low: 5 GB/day, mid: 8 GB/day, high: 40 GB/day }';
    const { next } = summaryOf(`workload: { sizeOnDisk: 4.4 TB, ${growth} }`);
    assert.deepEqual(
      next?.map(({ keys }) => keys),
      [['hardware.tikv.disk']],
    );
  });

  it('names the first day of an event beside its order', () => {
    const event = '{ name: Billing, from: 2027-04-01, sizeOnDisk: 2 TB }';
    const plan = `asOf: 2027-01-04\nworkload: { sizeOnDisk: 4 TB, events: [${event}] }\n${hardware}`;
    assert.match(JSON.stringify(summaryOf(plan)), /Billing, 1 April 2027/);
  });

  const shared = ['pd', 'tidb', 'tikv']
    .map((role) => `${role}_servers: [{ host: a }, { host: b }, { host: c }]\n`)
    .join('');
  const load = 'workload: { data: 200 GB, qps: 5k }\n';
  const column = ({ table }: ReturnType<typeof summaryOf>, index: number) =>
    table?.rows.map((row) => toValue(row[index] ?? '').text).join(', ') ?? '';

  // TiDB documents 64, 48 and 16 GB for TiKV, TiDB and PD, which are 128 GB together.
  for (const [what, more, nodes, cells] of [
    ['machines of their own', '', topology, '64 GB recommended, 48 GB recommended, 16 GB recommended'],
    ['a cache of 60 GiB', cache, topology, 'needs 128 GiB, 48 GB recommended, 16 GB recommended'],
    ['shared machines', '', shared, '128 GB recommended, shared with TiKV, shared with TiKV'],
  ] as const)
    it(`names the memory to buy, and the assumed cores, for ${what}`, () => {
      const summary = summaryOf(load, more, nodes);
      assert.equal(column(summary, 4), cells);
      assert.match(column(summary, 3), /^\d+ % of 16 cores, \d+ % of 16 cores/);
    });

  // The default cache is 45 % of 64 GiB.
  for (const [plan, nodes, line] of [
    [
      'workload: { sizeOnDisk: 2 TiB, growth: 50 %/year }\n',
      topology,
      /Storage 2 TiB on disk in 3 replicas today, 3 TiB in a year/,
    ],
    ['workload: { innodbSize: 1 TB }\n', topology, /Storage 1 TB in MySQL take [\d.]+ .B in 3 replicas$/m],
    [
      'observed: { storeUsed: 500 GB }\n',
      `${topology}server_configs: { pd: { replication.max-replicas: 5 } }\n`,
      /Storage 2 TB on disk in 4 replicas today/,
    ],
    [load, topology, /TiKV memory [\d.]+ GiB: block cache 28\.8, the rest [\d.]+$/m],
  ] as const)
    it(`has the line ${line}`, () => {
      const { figures } = summaryOf(plan + hardware, '', nodes);
      assert.match(figures.map(({ label, text }) => `${label} ${text}`).join('\n'), line);
    });

  for (const replicas of [3, 5, 7])
    it(`fills a textbook disk equally with and without storeUsed, with max-replicas ${replicas}`, () => {
      const disksWith = (observed: string) =>
        column(
          summaryOf(
            `profile: textbook\nworkload: { data: 500 GB }\n${observed}${hardware}`,
            `server_configs: { pd: { replication.max-replicas: ${replicas} } }\n`,
          ),
          5,
        );
      assert.match(disksWith(''), /\d % of 2 TB/);
      assert.equal(disksWith('observed: { storeUsed: 300 GB }\n'), disksWith(''));
    });

  // The minimums are those for tests in TiDB's "Software and Hardware Requirements".
  for (const [machine, more, headline] of [
    ['tidb: { memory: 8 GiB }', '', /^TiDB has less than the 8 cores and 16 GB/],
    ['pd: { cpu: 2 }', '', /^PD has less than the 4 cores and 8 GB/],
    ['pd: { cpu: 4, memory: 8 GiB }', '', /^The nodes are (?:probably )?enough/],
    [
      'tiflash: { cpu: 32 }',
      'tiflash_servers: [{ host: w }, { host: x }]\n',
      /^Cannot tell whether TiFlash is enough/,
    ],
  ] as const)
    it(`answers ${headline} for ${machine}`, () =>
      assert.match(
        summaryOf(load + hardware.replace('{', `{ ${machine},`), more).outcome.headline,
        headline,
      ));

  // By default, TiKV may take 75 % of 64 GiB and TiDB 80 %.
  it('warns of the memory of shared machines directly below a headline that lacks the workload', () => {
    const { outcome, explanation = '', reasons = [] } = summaryOf(hardware, '', shared);
    assert.equal(outcome.status, 'unknown');
    assert.match(explanation, /^▲ The processes may take 10\d GiB of memory, but each machine has 64 GiB/);
    assert.ok(reasons.every(({ title }) => !title.includes('GiB')));
  });

  it('names the block cache, and not PD, if it fills a shared machine', () => {
    const { notes } = summaryOf(load + hardware, cache, shared);
    assert.match(notes.map(({ text }) => text).join(), /block cache, 60 GiB of 64 GiB/);
  });

  it('has lines for S3 and hot data if the cluster has them', () => {
    const plan = `workload: { hotData: 10 %, tables: [{ name: t, rows: 1000000000, row: 1 kB, tiflash: 1 }] }\n${hardware}`;
    const labels = summaryOf(plan, onS3).figures.map(({ label }) => label);
    assert.deepEqual(labels, ['Storage', 'TiKV memory', 'S3', 'Hot data']);
  });

  it('gives one limit one date, although all stores together would last longer', () => {
    const { notes, sections } = summaryOf(`workload: { data: 2 TB, growth: 100 %/year }\n${hardware}`);
    const [order = ''] = sections.find(({ id }) => id === 'additions')?.items ?? [];
    const months = (text: string) => text.match(/month \d+/g);
    assert.ok(months(toValue(order).text));
    assert.deepEqual(months(notes.map(({ text }) => text).join()), months(toValue(order).text));
  });
});
