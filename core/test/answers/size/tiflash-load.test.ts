import { strict as assert } from 'node:assert';
import { check } from '#core/check/check';
import { size } from '../../lazy-size/command';

const options = { language: 'en', horizon: 12 } as const;

/** Two Write and three Compute Nodes, or three coupled nodes, each with 32 cores. */
function filesOf(isOnS3: boolean, workload: string, more = '') {
  const hosts = (subnet: number, count: number, mode?: string) =>
    Array.from({ length: count }, (_, at) => {
      const config = mode ? `, config: { flash.disaggregated_mode: tiflash_${mode} }` : '';
      return `{ host: 10.0.${subnet}.${at + 1}${config} }`;
    });
  const topology = `pd_servers: [${hosts(0, 3)}]
tidb_servers: [${hosts(1, 2)}]
tikv_servers: [${hosts(2, 3)}]
tiflash_servers: [${isOnS3 ? [...hosts(3, 2, 'write'), ...hosts(4, 3, 'compute')] : hosts(3, 3)}]
${isOnS3 ? 'server_configs: { tidb: { disaggregated-tiflash: true }, tiflash: { storage.s3.endpoint: "https://s3.example.com", storage.s3.bucket: b, storage.s3.root: /r } }' : ''}`;
  const plan = `version: v8.5.1
hardware: { default: { cpu: 32, memory: 128 GiB, disk: 4 TB } }
workload: { tables: [{ name: t, rows: 1e9, row: 200 B, tiflash: 2 }], ${workload} }
${more}`;
  return [
    { path: 'topology.yaml', text: topology },
    { path: 'topology.plan.yaml', text: plan },
  ];
}

describe('the count of TiFlash nodes', () => {
  // A node takes 25.6 busy cores, or 32 for a deadline. One node may fail.
  const rows = [
    [true, '', '', '2 write, 3 compute'],
    [true, 'analytics: [{ cpuTime: 100 s, perHour: 900 }]', '', '2 write, 2 compute'],
    [true, 'analytics: [{ cpuTime: 100 s, perHour: 3600 }]', '', '2 write, 5 compute'],
    [true, 'analytics: [{ cpuTime: 100 s, perHour: 1800 }], qpsGrowth: 100 %/year', '', '2 write, 5 compute'],
    [
      true,
      'analytics: [{ cpuTime: 100 s, perHour: 1800 }, { cpuTime: 1 s, perHour: 180000 }]',
      '',
      '2 write, 5 compute',
    ],
    [true, 'analytics: [{ rows: 1e9, perHour: 600 }]', '', '2 write, 5 compute'],
    [true, 'analytics: [{ rows: 1e9, costPerQuery: simple, perHour: 600 }]', '', '2 write, 3 compute'],
    [
      true,
      'analytics: [{ cpuTime: 480 s, atOnce: 2, within: 10 s }], qpsGrowth: 100 %/year',
      '',
      '2 write, 4 compute',
    ],
    [
      true,
      'analytics: [{ cpuTime: 100 s, perHour: 36000 }]',
      'observed: { tiflashCpu: 20 % }',
      '2 write, 2 compute',
    ],
    [
      true,
      'analytics: [{ cpuTime: 960 s, within: 10 s }]',
      'observed: { tiflashCpu: 20 % }',
      '2 write, 4 compute',
    ],
    [true, '', 'observed: { ingest: 100 MB/s }', '5 write, 3 compute'],
    [false, 'analytics: [{ cpuTime: 100 s, perHour: 3600 }]', '', '5 coupled'],
    [false, 'analytics: [{ cpuTime: 100 s, perHour: 3600 }]', 'observed: { ingest: 50 MB/s }', '7 coupled'],
  ] as const;
  for (const [isOnS3, workload, more, expected] of rows)
    it(`is ${expected} for ${workload} ${more}`, () => {
      const answer = size(filesOf(isOnS3, workload, more), options);
      assert.ok(answer.ok);
      const counts = answer.result.needs
        .filter(({ component }) => component.startsWith('tiflash'))
        .map(({ component, count }) => `${count.mid} ${component.split('-')[1] ?? 'coupled'}`);
      assert.equal(counts.join(', '), expected);
    });

  it('has a wide range from rows, and asks for one measured time', () => {
    const answer = size(filesOf(true, 'analytics: [{ rows: 1e9, perHour: 1800 }]'), options);
    assert.ok(answer.ok);
    const { needs, measureNext } = answer.result;
    const { low = 0, high = 0 } = needs.find(({ component }) => component === 'tiflash-compute')?.count ?? {};
    assert.ok(high > 6 * low);
    assert.equal(measureNext[0]?.key, 'workload.analytics[].cpuTime');
  });
});

describe('an analytic query that cannot be sized', () => {
  const rows = [
    ['{ perHour: 10 }', /Add `rows`.* or `cpuTime`/],
    ['{ rows: 1e9 }', /Add `perHour`, or a deadline/],
    ['{ rows: 1e9, within: 200 ms }', /Write `within: 1 s` or more/],
  ] as const;
  for (const [query, expected] of rows)
    it(`is an error in the plan: ${query}`, () => {
      const findings = check(filesOf(false, `analytics: [${query}]`), options).files.flatMap(
        (one) => one.findings,
      );
      assert.match(findings.find(({ severity }) => severity === 'error')?.message ?? '', expected);
    });

  it('says how much longer the deadline must be if no node count meets it', () => {
    const answer = size(filesOf(true, 'analytics: [{ cpuTime: 1000 h, within: 1 s }]'), options);
    assert.match(answer.ok ? (answer.result.noRemedy ?? '') : '', /`within` must be 11\.3 times as long/);
  });
});
