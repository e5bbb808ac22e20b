import { strict as assert } from 'node:assert';
import { sum } from '#core/base/collections/sum';
import { type Outcome, simulate } from '#core/index';
import { size } from '../../lazy-size/library';

const options = { language: 'en' } as const;

/** Three Write Nodes with 200 GB each, and about 900 GB in S3. The Compute Nodes stand in the zones of `compute`. */
function filesOf(plan: string, compute = [1, 2, 3]) {
  const labels = (zone: number) => `{ server.labels: { zone: z${zone} } }`;
  const tiflash = (mode: string, host: string, zone: number) =>
    `  - { host: ${host}, config: { flash.disaggregated_mode: tiflash_${mode} }, learner_config: ${labels(zone)} }`;
  const text = `server_configs:
  pd: { replication.location-labels: [zone] }
  tiflash: { storage.s3.endpoint: "http://s3.example.com", storage.s3.bucket: b, storage.s3.root: /r }
pd_servers: [{ host: 10.0.0.1 }, { host: 10.0.0.2 }, { host: 10.0.0.3 }]
tidb_servers: [{ host: 10.0.0.1 }, { host: 10.0.0.2 }]
tikv_servers: [${[1, 2, 3].map((zone) => `{ host: 10.0.0.${zone}, config: ${labels(zone)} }`).join(', ')}]
tiflash_servers:
${[1, 2, 3].map((zone) => tiflash('write', `10.0.1.${zone}`, zone)).join('\n')}
${compute.map((zone, at) => tiflash('compute', `10.0.2.${at + 1}`, zone)).join('\n')}
`;
  const common = `version: v8.5.1
workload: { data: 2 TB, qps: 5000, tables: [{ name: t, rows: 5e9, row: 200 B, tiflash: 2 }] }
hardware: { default: { cpu: 32, memory: 128 GiB, disk: 2 TB }, tiflash: { disk: 200 GB } }
`;
  return [
    { path: 'topology.yaml', text },
    { path: 'topology.plan.yaml', text: common + plan },
  ];
}

function resultOf<T>(answer: Outcome<T>): T {
  assert.ok(answer.ok);
  return answer.result;
}

describe('TiFlash on S3', () => {
  for (const [cpu, survive, compute, needed, tier = ''] of [
    [undefined, 'host', [1, 2, 3], 3],
    [20, 'none', [1, 2, 3], 1],
    [20, 'host', [1, 2, 3], 2],
    [20, 'zone', [1, 2, 3], 2, ' @all'],
    [20, 'host', [1], 2, ' @all'],
    [20, 'zone', [1, 1], 3],
    [70, 'host', [1, 2, 3], 4],
  ] as const) {
    it(`needs ${needed} Compute Nodes for ${cpu ?? 'unknown'} % CPU in zones ${compute}, to survive ${survive}${tier}`, () => {
      const observed = cpu === undefined ? '' : `observed: { tiflashCpu: ${cpu} % }`;
      const files = filesOf(`objectives: { survive: ${survive} }\n${observed}`, [...compute]);
      const { needs } = resultOf(size(files, options));
      assert.equal(needs.find(({ component }) => component === 'tiflash-compute')?.count.mid, needed);
    });
  }

  for (const [title, request, tier = ''] of [
    ['a repair', { fail: 'machine=10.0.1.1' }],
    ['a day of writes', { writes: true, untilMs: 86_400_000 }, ' @all'],
  ] as const) {
    it(`keeps on a Write Node only what size counts, before and after ${title}${tier}`, () => {
      const files = filesOf('');
      const budget = resultOf(size(files, options)).budgetsToday.find(
        ({ scope }) => scope === '10.0.1.1:9000',
      );
      const own = sum(
        budget?.parts.flatMap(({ name, bytes }) => (name === 'reserve' ? [] : bytes.mid)) ?? [],
      );
      const { stores, repair } = resultOf(simulate(files, { ...options, ...request }));
      const store = stores.find(({ address }) => address === '10.0.1.2:9000');
      for (const moment of [store?.before, store?.after])
        assert.ok(Math.abs((moment?.usedBytes ?? 0) / own - 1) < 0.01, `${moment?.usedBytes} is not ${own}`);
      assert.deepEqual(repair?.blockedBy ?? [], []);
    });
  }
});
