import { strict as assert } from 'node:assert';
import type { Extent } from '#core/present/screen';
import { toValue } from '#core/present/summary';
import { size } from '../../lazy-size/command';
import { linesOf, sizeScreen, textOf } from './size-screen';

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

function resultOf(plan: string, more: string, nodes: string) {
  const files = [
    { path: 'shop.yaml', text: nodes + more },
    { path: 'shop.plan.yaml', text: `${plan}\n` },
  ];
  const answer = size(files, { language: 'en' });
  assert.ok(answer.ok);
  return answer.result;
}

/** Several tests read the screens of one answer. */
const results = new Map<string, ReturnType<typeof resultOf>>();

function summaryOf(plan: string, more = '', nodes = topology, extent: Extent = 'page') {
  const key = nodes + more + plan;
  const result = results.get(key) ?? resultOf(plan, more, nodes);
  results.set(key, result);
  return sizeScreen(result, extent);
}

const wholeOf = (plan: string, more = '', nodes = topology) => summaryOf(plan, more, nodes, 'all');

describe('the first screen of size', () => {
  for (const [what, plan, more, cells] of [
    [
      'all is known',
      `workload: { data: 2 TB }\n${hardware}`,
      '',
      /^64 GiB, caches 5 % of the data, 3\d % of 2 TB, limit 55 %$/,
    ],
    [
      'the data is unknown',
      `workload: { qps: 1000 }\n${hardware}`,
      '',
      /^64 GiB, 29 GiB of block cache, 2 TB, use unknown$/,
    ],
    ['the hardware is unknown', 'workload: { data: 2 TB }', '', /^64 GB recommended, needs ≥ 1\.\d+ TB$/],
  ] as const) {
    it(`has TiKV's memory and disk where ${what}`, () => {
      const row = summaryOf(plan, more).table?.rows[0]?.map((cell) => toValue(cell).text);
      assert.match(row?.slice(-2).join(', ') ?? '', cells);
    });
  }

  // Four disks of 2 TB may hold 3 × 2 TB × 74 % = 4.4 TB. Two TiDB of 16 cores serve about 9,000 QPS after a loss.
  // biome-ignore format: a table
  for (const [workload, id, isShown, tier = ''] of [
    ['sizeOnDisk: 1 TB', 'limit', false],
    ['sizeOnDisk: 1 TB, qps: 500', 'limit', true],
    ['sizeOnDisk: 4.4 TB', 'headroom', true, ' @all'],
    ['sizeOnDisk: 1 TB', 'headroom', true],
    ['sizeOnDisk: 5.5 TB', 'headroom', false, ' @all'],
    ['sizeOnDisk: 1 TB, qps: 500', 'query-cost', false],
    ['sizeOnDisk: 1 TB, qps: 8k', 'estimate', true, ' @all'],
  ] as const)
    it(`${isShown ? 'has' : 'leaves to --all'} the statement ${id} for ${workload}${tier}`, () => {
      const plan = `workload: { ${workload} }\n${hardware}`;
      const has = [wholeOf(plan), summaryOf(plan)].map((screen) => linesOf(screen).some((line) => line.id === id));
      assert.deepEqual(has, [true, isShown]);
    });

  // biome-ignore format: a table
  for (const [what, plan, more, ids] of [
    ['a tick', `workload: { sizeOnDisk: 1 TB, qps: 500 }\n${hardware}`, '', 'headroom | limit | '],
    ['unknown disks', 'workload: { sizeOnDisk: 2 TB }', '', 'unknown | storage disk-limit | state-disks'],
    ['no workload', '', '', 'no-workload assumed-hardware | holding holding holding | state-workload'],
  ] as const)
    it(`has its reason, its Why and its actions for ${what}`, () => {
      const { reason, why, todo } = summaryOf(plan, more);
      assert.equal([reason, why, todo].map((lines) => lines.map(({ id }) => id).join(' ')).join(' | '), ids);
    });

  const monitoring = 'monitoring_servers: [{ host: m }]\n';
  // biome-ignore format: a table
  for (const [what, plan, roles, disks, tier = ''] of [
    ['all disks are large enough', hardware, 'TiKV TiDB PD', 'TiKV'],
    ['the disk of monitoring is too small', hardware.replace('{', '{ monitoring: { disk: 10 GB },'), 'TiKV TiDB PD Monitoring', 'TiKV Monitoring'],
    ['a total adds up the costs', `${hardware}\nprices: { list: aws }`, 'TiKV TiDB PD Monitoring Total', 'TiKV', ' @all'],
  ] as const)
    it(`has the rows ${roles} and the disks of ${disks} if ${what}${tier}`, () => {
      const loaded = `workload: { data: 1 TB, qps: 500 }\n${plan}`;
      const [first, whole] = [summaryOf(loaded, monitoring), wholeOf(loaded, monitoring)];
      const namesIn = ({ table }: typeof whole, index: number) =>
        table?.rows.flatMap((row) => (toValue(row[index] ?? '').text ? toValue(row[0] ?? '').text : [])).join(' ');
      assert.deepEqual([0, 5].map((index) => namesIn(first, index)), [roles, disks]);
      assert.equal(namesIn(whole, 5), 'TiKV TiDB PD Monitoring');
    });

  for (const more of ['', monitoring])
    it(`asks a bare file for its workload, ${more ? 'with' : 'without'} monitoring`, () =>
      assert.deepEqual(summaryOf('', more).todo.at(-1)?.step?.keys, ['workload.data', 'workload.qps']));

  it('asks for an unknown disk once, as an action', () => {
    const screen = summaryOf('workload: { sizeOnDisk: 2 TB }');
    assert.equal(linesOf(screen).filter(({ text }) => text.includes('hardware.tikv.disk')).length, 1);
    assert.deepEqual(screen.todo[0]?.step?.keys, ['hardware.tikv.disk']);
  });

  it('keeps a near limit in view if a saving takes the place of the headroom', () => {
    const manyTidb = topology.replace(
      '{ host: e }',
      [...'eghijkl'].map((host) => `{ host: ${host} }`).join(),
    );
    const plan = `workload: { sizeOnDisk: 4.4 TB, qps: 500 }\n${hardware}`;
    const { reason, why } = summaryOf(plan, '', manyTidb);
    assert.match(reason[0]?.text ?? '', /of 8 TiDB would be enough/);
    assert.deepEqual(
      [...reason, ...why].map(({ id }) => id),
      ['saving', 'spare', 'limit'],
    );
  });

  it('asks for the size of the disks before any measurement', () => {
    const growth = 'growthOnDisk: { low: 5 GB/day, mid: 8 GB/day, high: 40 GB/day }';
    const { todo } = summaryOf(`workload: { sizeOnDisk: 4.4 TB, ${growth} }`);
    assert.deepEqual(
      todo.map(({ step }) => step?.keys),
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
      /Storage 2 TiB on disk with 3 replicas \(3 TiB by month 12\)/,
    ],
    [
      'workload: { innodbSize: 1 TB }\n',
      topology,
      /Storage 1 TB in MySQL, or about [\d.]+ .B on disk with 3 replicas$/m,
    ],
    [
      'observed: { storeUsed: 500 GB }\n',
      `${topology}server_configs: { pd: { replication.max-replicas: 5 } }\n`,
      /Storage 2 TB on disk with 4 replicas/,
    ],
    [load, topology, /TiKV memory [\d.]+ GiB: block cache 28\.8, the rest [\d.]+$/m],
  ] as const)
    it(`has the line ${line}`, () => {
      assert.match(textOf(wholeOf(plan + hardware, '', nodes)), line);
    });

  for (const [replicas, tier = ''] of [[3], [5], [7, ' @all']] as const)
    it(`fills a textbook disk equally with and without storeUsed, with max-replicas ${replicas}${tier}`, () => {
      const disksWith = (observed: string) =>
        column(
          summaryOf(
            `profile: textbook\nworkload: { data: 500 GB }\n${observed}${hardware}`,
            `server_configs: { pd: { replication.max-replicas: ${replicas} } }\n`,
          ),
          4,
        );
      assert.match(disksWith(''), /\d % of 2 TB/);
      assert.equal(disksWith('observed: { storeUsed: 300 GB }\n'), disksWith(''));
    });

  // The minimums are those for tests in TiDB's "Software and Hardware Requirements".
  for (const [machine, headline] of [
    ['pd: { cpu: 2 }', /^PD is too small\. Even for tests, 4 cores and 8 GB/],
    ['pd: { cpu: 4, memory: 8 GiB }', /^The nodes are (?:probably )?enough/],
  ] as const)
    it(`answers ${headline} for ${machine}`, () =>
      assert.match(summaryOf(load + hardware.replace('{', `{ ${machine},`)).outcome.headline, headline));

  // By default, TiKV may take 75 % of 64 GiB and TiDB 80 %.
  it('warns of the memory of shared machines below a headline that lacks the workload', () => {
    const { outcome, also, why } = summaryOf(hardware, '', shared);
    assert.equal(outcome.status, 'unknown');
    assert.equal(also[0]?.status, 'warning');
    assert.match(also[0].text, /^The processes may take 10\d GiB of memory, but each machine has 64 GiB/);
    assert.ok(why.every(({ text }) => !text.includes('may take')));
  });

  // A cache of 60 GiB leaves too little of 64 GiB.
  for (const [nodes, headline, title] of [
    [topology, /^TiKV on a needs [\d.]+ GiB of memory and has 64 GiB/, 'Memory today'],
    [shared, /^Machine a needs [\d.]+ GiB of memory and has 64 GiB/, 'Machine’s memory today'],
  ] as const)
    it(`says whose memory is short: ${title}`, () => {
      const { outcome, table } = summaryOf(load + hardware, cache, nodes);
      assert.match(outcome.headline, headline);
      assert.equal(table?.columns[4]?.title, title);
    });

  // 36 GiB and the default cache of 28.8 GiB exceed 64 GiB. One TiDB of 16 cores serves about 9,000 QPS.
  it('keeps a lack of memory apart from a guess about the CPU', () => {
    const engine = 'server_configs: { tikv: { in-memory-engine: { enable: true, capacity: 36GiB } } }\n';
    const plan = `version: v8.5.1\nworkload: { data: 900 GB, qps: 15k }\n${hardware}`;
    const { why, todo } = summaryOf(plan, engine);
    assert.match(why.map(({ text }) => text).join(' '), /in-memory engine takes 36 GiB/);
    assert.ok(why.every(({ text }) => !text.includes('CPU')));
    assert.match(todo[0]?.text ?? '', /^Shrink TiKV’s caches\. .* go to the disks\.$/);
    assert.match(todo[1]?.text ?? '', /If a measurement confirms it, add 1 TiDB\.$/);
  });

  it('says that the data fits if only the queries of TiFlash on S3 are unknown', () => {
    const plan = `workload: { qps: 1k, tables: [{ name: t, rows: 1000000000, row: 1 kB, tiflash: 1 }] }\n${hardware.replace('{', '{ tiflash: { cpu: 32 },')}`;
    const more = onS3.replace(
      /.*host: ([wx]).*\n/g,
      (line, host) => line + line.replace(`host: ${host}`, `host: ${host}2`),
    );
    const { outcome, todo } = summaryOf(plan.replace('tiflash: 1', 'tiflash: 2'), more);
    assert.match(outcome.headline, /^The data fits, but the load of TiFlash’s Compute Nodes is unknown/);
    assert.match(todo[0]?.text ?? '', /set observed\.tiflashCpu/);
  });

  it('names the block cache, and not PD, if it fills a shared machine', () =>
    assert.match(textOf(summaryOf(load + hardware, cache, shared)), /are block cache \(60 GiB\)/));

  it('has lines for S3 and hot data if the cluster has them @all', () => {
    const plan = `workload: { hotData: 10 %, tables: [{ name: t, rows: 1000000000, row: 1 kB, tiflash: 1 }] }\n${hardware}`;
    const labels = wholeOf(plan, onS3).figures.map(({ label }) => label);
    assert.deepEqual(labels, ['Storage', 'S3', 'Hot data', 'TiKV memory', 'Durations']);
  });

  it('gives one limit one date, although all stores together would last longer @all', () => {
    const { outcome, reason, why } = wholeOf(`workload: { data: 2 TB, growth: 100 %/year }\n${hardware}`);
    const texts = [outcome.headline, reason[0]?.text, why.find(({ id }) => id === 'limit')?.text];
    const months = texts.map((text) => text?.match(/month \d+/)?.[0]);
    assert.ok(months[0]);
    assert.equal(new Set(months).size, 1);
  });
});
