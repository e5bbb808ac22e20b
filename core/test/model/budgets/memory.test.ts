import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { sum } from '#core/base/collections/sum';
import { analyse } from '#core/check/analyse';
import { mergedBudgets } from '#core/model/budgets/budgets';
import { memoryBudgetsOf } from '#core/model/budgets/memory/loaded';
import { placedFleetOf } from '#core/model/capacity/assumed-domains';
import { usagesAllUp } from '#core/model/capacity/judge';
import { type Description, describeCluster } from '#core/model/description/describe';
import { idleMemoryBudgets, type MemoryBudget } from '#core/model/sizing/memory/machines';
import { runs } from '../../../../tools/mocha/runs';

const gib = 2 ** 30;

function descriptionOf(text: string, plan: string): Description {
  const files = [
    { path: 'a.yaml', text },
    { path: 'a.plan.yaml', text: plan },
  ];
  const { clusters, plans } = analyse(files, { language: 'en' });
  const [cluster] = clusters;
  assert.ok(cluster);
  return describeCluster(cluster, plans.get(cluster));
}

function budgetAt(described: Description, scope: string, month = 0): MemoryBudget {
  const budget = memoryBudgetsOf(described, month).find((one) => one.scope === scope);
  assert.ok(budget, scope);
  return budget;
}

const inGib = (bytes: number | null) => bytes && Number((bytes / gib).toFixed(1));
const partOf = ({ parts }: MemoryBudget, name: string) =>
  sum(parts.map((part) => (part.name === name ? part.bytes.mid : 0)));

describe('the memory budget of a machine of 100 GiB', () => {
  const tikv = (config: string, more = '') => `tikv_servers: [{ host: m, config: { ${config} }, ${more} }]`;
  const cap = (size: string) => `resource_control: { memory_limit: ${size} }`;
  const cache = (size: string) => `storage.block-cache.capacity: ${size}`;
  const families = ['defaultcf', 'writecf', 'lockcf'].map((cf) => `rocksdb.${cf}.block-cache-size: 10GB`);
  const rows: readonly (readonly [servers: string, cache: number, limit: number | null, status: string])[] = [
    [tikv(''), 45, 75, 'ok'],
    [tikv(cache('60GB')), 60, 100, 'ok'],
    [tikv(cache('66GB')), 66, 110, 'warning'],
    [tikv(`${cache('66GB')}, memory-usage-limit: 90GB`), 66, 90, 'ok'],
    [tikv(cache('90GB')), 90, 150, 'failed'],
    [tikv('storage.engine: partitioned-raft-kv'), 30, 50, 'ok'],
    [tikv(families.join(', ')), 30, 50, 'ok'],
    [tikv('rocksdb.defaultcf.write-buffer-size: 20GB'), 45, 75, 'failed'],
    // The machine has room, and the process is beyond its own cap.
    [tikv('', cap('40G')), 18, 30, 'ok'],
    [tikv(cache('30GB'), cap('40G')), 30, 50, 'warning'],
    [tikv(cache('39GB'), cap('40G')), 39, 65, 'failed'],
    [`${tikv('')}\ntidb_servers: [{ host: m }]`, 45, 155, 'warning'],
    [`${tikv('')}\ntidb_servers: [{ host: m, ${cap('25G')} }]`, 45, 95, 'ok'],
    ['tikv_servers: [{ host: m }, { host: m, port: 20161, status_port: 20181 }]', 90, 150, 'failed'],
    [
      'pd_servers: [{ host: m }]\ncdc_servers: [{ host: m }]\nmonitoring_servers: [{ host: m }]',
      0,
      null,
      'ok',
    ],
  ];
  for (const [servers, ...wanted] of rows) {
    it(`is ${wanted[2]} with ${servers.replaceAll('\n', ' ')}`, () => {
      const text = servers.includes('pd_servers') ? servers : `${servers}\npd_servers: [{ host: p }]`;
      const described = descriptionOf(text, 'version: v8.5.0\nhardware: { default: { memory: 100 GiB } }');
      const budget = budgetAt(described, 'm');
      assert.deepEqual(
        [inGib(partOf(budget, 'block-cache')), inGib(budget.limitBytes), budget.status],
        wanted,
      );
      const idle = idleMemoryBudgets(described.demand.subject.cluster).find(({ scope }) => scope === 'm');
      assert.equal(idle?.status, budget.status, 'without a workload');
    });
  }
});

describe('the memory budget of a Pod', () => {
  const v1 = (resources: string) => `apiVersion: pingcap.com/v1alpha1
kind: TidbCluster
metadata: { name: db }
spec:
  version: v8.5.0
  pd: { replicas: 1 }
  tikv: { replicas: 1, ${resources} }`;
  const rows: readonly (readonly [pod: string, plan: string, total: number | null, cache: number, string])[] =
    [
      ['limits: { memory: 20Gi }', '', 20, 9, 'ok'],
      ['limits: { memory: 1Gi }', '', 1, 0.5, 'failed'],
      ['limits: { memory: 20Gi }', 'hardware: { tikv: { memory: 100 GiB } }', 20, 9, 'ok'],
      // TiKV does not see a request.
      ['requests: { memory: 20Gi }', '', null, 0, 'unknown'],
      ['requests: { memory: 20Gi }', 'hardware: { tikv: { memory: 100 GiB } }', 100, 45, 'ok'],
    ];
  for (const [pod, plan, ...wanted] of rows) {
    it(`is ${wanted[2]} with ${pod} ${plan}`, () => {
      const budget = budgetAt(descriptionOf(v1(pod), plan || 'workload: { data: 1 GB }'), 'db-tikv-0');
      assert.deepEqual(
        [inGib(budget.totalBytes), inGib(partOf(budget, 'block-cache')), budget.status],
        wanted,
      );
      assert.equal(budget.isComplete, budget.totalBytes !== null);
    });
  }
});

describe('the workload in the memory budgets', () => {
  const text = `pd_servers: [{ host: p }]
tidb_servers: [{ host: d1 }, { host: d2 }]
tiproxy_servers: [{ host: x }]
tikv_servers: [{ host: k1 }, { host: k2 }, { host: k3 }]`;

  it('shares connections evenly, also with a server whose memory is unknown', () => {
    const described = descriptionOf(
      text,
      'workload: { connections: 200000 }\nhosts: { d1: { memory: 64 GiB } }',
    );
    const taken = ['d1', 'd2', 'x'].map((host) => inGib(partOf(budgetAt(described, host), 'connections')));
    assert.deepEqual(taken, [15, 15, 24.4]);
  });

  it('grows with the data', () => {
    const described = descriptionOf(text, 'workload: { data: 10 TB, growth: 100 %/year }');
    const regions = (month: number) => partOf(budgetAt(described, 'p', month), 'regions');
    assert.equal(Math.round((100 * regions(12)) / regions(0)), 200);
  });

  it('takes a formula of the plan', () => {
    const plan = 'workload: { connections: 2048 }\nformulas: { connection_memory: 1 MiB }';
    assert.equal(partOf(budgetAt(descriptionOf(text, plan), 'd1'), 'connections'), gib);
  });
});

describe('the memory budgets of a random cluster', () => {
  const hosts = fc.subarray(['m1', 'm2', 'm3', 'm4', 'm5'], { minLength: 1 });
  const clusters = fc
    .record({
      servers: fc.record({ pd: hosts, tidb: hosts, tikv: hosts, tiflash: hosts, cdc: hosts }),
      memory: fc.constantFrom(16, 64, 256),
      cache: fc.constantFrom(4, 20, 50),
      data: fc.integer({ min: 1, max: 50 }),
      connections: fc.integer({ min: 1, max: 500_000 }),
    })
    .map(({ servers, memory, cache, data, connections }) => ({
      text: [
        `server_configs: { tikv: { storage.block-cache.capacity: ${cache}GB } }`,
        ...Object.entries(servers).map(
          ([role, own]) => `${role}_servers: [${own.map((host) => `{ host: ${host} }`)}]`,
        ),
      ].join('\n'),
      plan: `workload: { data: ${data} TB, growth: 50 %/year, connections: ${connections} }
hardware: { default: { memory: ${memory} GiB, disk: 2 TB } }
hosts: { m2: { memory: 128 GiB, disk: 4 TB } }`,
    }));

  it('add up, cover each machine once, and agree with the judge', () => {
    fc.assert(
      fc.property(clusters, ({ text, plan }) => {
        const described = descriptionOf(text, plan);
        const budgets = memoryBudgetsOf(described, 12);
        const merged = mergedBudgets(budgets);
        assert.equal(sum(merged.map(({ count }) => count)), new Set(text.match(/host: m\d/g)).size);
        for (const { neededBytes, parts } of merged) {
          assert.equal(neededBytes.mid, sum(parts.map(({ bytes }) => bytes.mid)));
          for (const { low, mid, high } of [neededBytes, ...parts.map(({ bytes }) => bytes)])
            assert.ok(0 <= low && low <= mid && mid <= high);
        }
        for (const { neededBytes, processes, totalBytes, limitBytes, status } of budgets) {
          const exceeds = (bytes: number | null) => (bytes ?? 0) > (totalBytes ?? 0);
          const guessed = sum(processes.map(({ needs }) => needs.guessedBytes));
          const mayExceed = processes.some(
            ({ needs }) => needs.guessedBytes > 0 && needs.bytes > (needs.limitBytes ?? Infinity),
          );
          assert.equal(status === 'failed', exceeds(neededBytes.mid - guessed));
          if (status !== 'failed') assert.equal(status, exceeds(limitBytes) || mayExceed ? 'warning' : 'ok');
        }
        const usages = usagesAllUp(placedFleetOf(described), described.demand, { month: 12, end: 'mid' });
        for (const { component, use } of usages.filter(({ resource }) => resource === 'memory')) {
          const own = budgets.filter(({ components }) => components.includes(component));
          // A guess at the caches of connections adds no node, so the judge leaves it out.
          const fullest = Math.max(
            ...own.map(
              ({ neededBytes, processes, totalBytes }) =>
                (neededBytes.mid - sum(processes.map(({ needs }) => needs.guessedBytes))) / (totalBytes ?? 0),
            ),
          );
          assert.ok(Math.abs(use / fullest - 1) < 1e-6, `${component}: ${use} is not ${fullest}`);
        }
      }),
      runs(60, 3),
    );
  });
});
