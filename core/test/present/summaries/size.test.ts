import { strict as assert } from 'node:assert';
import { size } from '#core/commands/size';
import { sizeSummary } from '#core/present/summaries/size';
import { toValue } from '#core/present/summary';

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

function summaryOf(plan: string, more = '') {
  const files = [
    { path: 'shop.yaml', text: topology + more },
    { path: 'shop.plan.yaml', text: `${plan}\n` },
  ];
  const answer = size(files, { language: 'en' });
  assert.ok(answer.ok);
  return sizeSummary(answer.result, { language: 'en' });
}

describe('the first screen of size', () => {
  for (const [what, plan, more, cells] of [
    ['all is known', `workload: { data: 2 TB }\n${hardware}`, '', /^5\d % of 64 GiB, 3\d % of 2 TB$/],
    ['the data is unknown', hardware, '', /of 64 GiB, \? of 2 TB$/],
    ['the hardware is unknown', 'workload: { data: 2 TB }', '', /^\?, needs ≥ 1\.\d+ TB$/],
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

  it('shows the usual rules of thumb beside the calculated figures, with the reason', () => {
    const [storage, memory] = summaryOf(`workload: { data: 10 TB }\n${hardware}`, cache).figures;
    assert.match(storage?.text ?? '', /^10 TB × 3 replicas × 0\.4\d+ = 13\.\d TB today$/);
    assert.match(storage?.note ?? '', /1\.8 gives 54 TB.+compression to 40 %$/);
    assert.match(memory?.text ?? '', /^block cache 60 GiB, memtables 0\.\d+, .+ system \d/);
    assert.match(memory?.note ?? '', /45 %, or 28\.8 GiB; here it takes 93\.8 %$/);
  });

  it('keeps the usual factor beside a measured size', () => {
    const [storage] = summaryOf(
      `workload: { data: 1 TB }\nobserved: { storeUsed: 300 GB }\n${hardware}`,
    ).figures;
    assert.match(`${storage?.text} (${storage?.note})`, /= 1\.2 TB today \(measured.+1\.8 gives 5\.4 TB\)$/);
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
