import { strict as assert } from 'node:assert';
import { once } from '#core/base/collections/remembered';
import { comparisonSection } from '#core/present/summaries/size/lines';
import { sizeSections } from '#core/present/summaries/size/sections';
import { printEstimate } from '#core/present/summaries/size/topics/estimate';
import { toValue } from '#core/present/summary';
import { size } from '../../lazy-size/command';

function resultOf(topology: string, plan: string) {
  const files = [
    { path: 'shop.yaml', text: topology },
    { path: 'shop.plan.yaml', text: `${plan}\n` },
  ];
  const answer = size(files, { language: 'en' });
  assert.ok(answer.ok);
  return answer.result;
}

function sized(stores: number, plan = '') {
  const hosts = Array.from({ length: stores }, (_, index) => `{ host: k${index} }`);
  const topology = `pd_servers: [{ host: p }]\ntidb_servers: [{ host: d }]\ntikv_servers: [${hosts}]\n`;
  const common = `workload: { data: ${stores * 300} GB, qps: 1000 }\nhardware: { default: { cpu: 16, memory: 64 GiB, disk: 2 TB } }`;
  const result = resultOf(topology, `${common}\n${plan}`);
  const sections = sizeSections(result, 'en');
  const rows = sections.flatMap(({ table }) => table?.rows ?? []);
  const lines = rows.map((row) => row.map((cell) => toValue(cell).text).join(' | '));
  const text = [...sections.map((section) => section.text ?? ''), ...lines].join('\n');
  return { result, sections, lines, text };
}

describe('the sections of size', () => {
  const twelveStores = once(() => sized(12));

  it('keep each topic together', () => {
    const groups = twelveStores().sections.flatMap(({ group }) => group ?? []);
    const runs = groups.filter((group, index) => group !== groups[index - 1]);
    assert.deepEqual(runs.slice(0, 4), ['Nodes', 'Disks', 'Memory', 'CPU and load']);
    assert.equal(new Set(runs).size, runs.length);
  });

  it('give equal stores one row', () => {
    const { text, lines } = twelveStores();
    assert.match(text, /^Disk \(each of 12 TiKV\) \| 2 TB /m);
    assert.match(text, /^Each of 12 TiKV \| [\d.]+ of 64 GiB /m);
    assert.equal(lines.filter((line) => line.includes('memory.blockCache')).length, 1);
    assert.doesNotMatch(text, /k\d+:20160/);
  });

  it('name every figure of the profile for --explain', () => {
    const { result, text } = twelveStores();
    const words = new Set(text.match(/\w+\.\w+/g));
    const unnamed = result.figures.filter(({ name }) => !name.includes('@') && !words.has(name));
    assert.deepEqual(unnamed, []);
  });

  it('show the textbook’s storage only with that profile', () => {
    assert.doesNotMatch(twelveStores().text, /19\.4 TB|textbook/);
    assert.match(sized(12, 'profile: textbook').text, /× 1\.8 = 19\.4 TB/);
  });

  for (const [unit, low, mid, high, value, range] of [
    ['/s', 15_183, 65_915, 345_639, 'about 66,000 a second', '15,000 to 350,000'],
    ['B', 1.76e12, 3.34e12, 5.5e12, 'about 3.3 TB', '1.8 to 5.5 TB'],
    ['B', 5e11, 5.04e11, 1e12, 'about 500 GB', '500 GB to 1 TB'],
    ['share', 0.7, 0.724, 0.75, 'about 72 %', ''],
    ['USD/month', 12_000, 12_795, 13_000, 'about 12,795 USD a month', ''],
    ['B', 1.44e12, 1.44e12, 1.44e12, '1.44 TB', ''],
  ] as const)
    it(`print ${value}`, () => {
      assert.deepEqual(printEstimate({ low, mid, high }, unit, 'decimal', 'en'), { value, range });
    });
});

describe('the comparison with the rules of thumb', () => {
  const topology = `pd_servers: [{ host: p }, { host: q }, { host: r }]
tidb_servers: [{ host: d }, { host: e }]
tikv_servers: [{ host: a }, { host: b }, { host: c }, { host: f }]
`;
  const hardware = 'hardware: { default: { cpu: 16, memory: 64 GiB, disk: 2 TB } }';
  const cache = 'server_configs: { tikv: { storage.block-cache.capacity: 60GB } }\n';
  const load = 'workload: { data: 200 GB, qps: 5k }\n';

  function comparisonOf(plan: string, more: string): string {
    return comparisonSection(resultOf(topology + more, plan), 'en').items.join();
  }

  for (const [plan, text] of [
    [
      'workload: { data: 10 TB }',
      /10 TB × 3 replicas × 0\.4\d+ = 13\.\d TB.+1\.8 gives 54 TB.+compression to 40 %/,
    ],
    ['workload: { data: 1 TB }\nobserved: { storeUsed: 300 GB }', /= 1\.2 TB.+measured.+1\.8 gives 5\.4 TB/],
    [load, /45 %, or 28\.8 GiB\. Here it takes 93\.8 %/],
  ] as const)
    it(`says ${text}`, () => {
      const comparison = comparisonOf(`${plan}\n${hardware}`, cache);
      assert.match(comparison, text);
    });

  // Four stores hold at most four copies, and have 4 × 300 GB in use.
  for (const [profile, replicas, text] of [
    ['physical', 3, /1 TB × 3 replicas × 0\.4 = 1\.2 TB/],
    ['textbook', 5, /1 TB × 5 replicas × 1\.8 = 9 TB/],
    ['physical', 5, /1 TB × 4 replicas × 0\.3 = 1\.2 TB/],
  ] as const)
    it(`names the copies that the ${profile} size includes, with max-replicas ${replicas}`, () => {
      const comparison = comparisonOf(
        `profile: ${profile}\nworkload: { data: 1 TB }\nobserved: { storeUsed: 300 GB }\n${hardware}`,
        `server_configs: { pd: { replication.max-replicas: ${replicas} } }\n`,
      );
      assert.match(comparison, text);
    });
});
