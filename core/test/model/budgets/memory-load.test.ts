import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import { cached } from '#core/base/collections/maps';
import { sum } from '#core/base/collections/sum';
import { check } from '#core/check/check';
import type { Component } from '#core/model/results/resource';
import { costlyRuns } from '../../../../tools/mocha/runs';
import { size } from '../../lazy-size/command';

const gib = 2 ** 30;

interface Setup {
  readonly tikv?: string;
  readonly workload?: string;
  readonly observed?: string;
  readonly memoryGib?: number;
  readonly version?: string;
}

function filesOf({ tikv = '', workload = '', observed = '', memoryGib = 64, version = 'v8.5.1' }: Setup) {
  const hosts = (subnet: number, count: number) =>
    Array.from({ length: count }, (_, at) => `{ host: 10.0.${subnet}.${at + 1} }`).join(', ');
  const topology = `server_configs: { tikv: { ${tikv} } }
pd_servers: [${hosts(0, 3)}]
tidb_servers: [${hosts(1, 2)}]
tikv_servers: [${hosts(2, 3)}]
tiflash_servers: [${hosts(3, 2)}]
${workload.includes('cdc') ? `cdc_servers: [${hosts(4, 2)}]` : ''}`;
  const plan = `version: ${version}
hardware: { default: { memory: ${memoryGib} GiB } }
workload: { ${workload} }
observed: { ${observed} }`;
  return [
    { path: 'topology.yaml', text: topology },
    { path: 'topology.plan.yaml', text: plan },
  ];
}

const answers = new Map<string, ReturnType<typeof size>>();
after(() => answers.clear());

function sized(setup: Setup) {
  const answer = cached(answers, JSON.stringify(setup), () =>
    size(filesOf(setup), { language: 'en', horizon: 0 }),
  );
  assert.ok(answer.ok);
  return answer.result;
}

function budgetOf(setup: Setup, component: Component, { budgets } = sized(setup)) {
  const budget = budgets.find((one) => one.resource === 'memory' && one.components.includes(component));
  assert.ok(budget);
  return budget;
}

/** Returns the middle of the process's own parts in GiB. */
function needOf(setup: Setup, component: Component, result = sized(setup)): number {
  const { parts } = budgetOf(setup, component, result);
  return sum(parts.map(({ name, bytes }) => (name === 'system' ? 0 : bytes.mid))) / gib;
}

const engine = 'in-memory-engine.enable: true';
const blobs = 'rocksdb.defaultcf.titan.blob-cache-size: 8GiB';
const table = (rows: string) => `tables: [{ name: t, rows: ${rows}, row: 1000 B, tiflash: 2 }]`;

describe('what takes memory', () => {
  // The GiB that the second setup adds to the first.
  const rows: readonly (readonly [Component, Setup, Setup, number])[] = [
    ['tikv', {}, { tikv: `${engine}, in-memory-engine.capacity: 12GiB` }, 12],
    ['tikv', {}, { tikv: 'in-memory-engine.capacity: 12GiB' }, 0],
    ['tikv', {}, { tikv: engine }, 2.5],
    ['tikv', {}, { tikv: blobs }, 0],
    ['tikv', {}, { tikv: `${blobs}, rocksdb.defaultcf.titan.shared-blob-cache: false` }, 8],
    ['tikv', { version: 'v7.5.0' }, { tikv: `${blobs}, rocksdb.titan.enabled: true` }, 8],
    ['tikv', { version: 'v7.5.0' }, { tikv: blobs }, 0],
    ['tikv', {}, { workload: 'cdc: 1' }, 0.5],
    ['tikv', { workload: 'cdc: 1' }, { tikv: 'cdc.old-value-cache-memory-quota: 2GiB' }, 1.5],
    ['tikv', {}, { workload: 'qps: 300000' }, 1],
    ['tidb', {}, { memoryGib: 512 }, 0],
    ['tidb', {}, { workload: 'qps: 100000' }, 1],
    // Each server has 10,000 connections of 0.16 MiB, which keep 2.5 or 7 MiB more once they have worked.
    ['tidb', {}, { workload: 'connections: 20000, costPerQuery: heavy' }, 25.9],
    ['tidb', {}, { workload: 'connections: 20000, costPerQuery: typical' }, 69.9],
    ['tidb', {}, { workload: 'tableCount: 100000' }, 4.2],
    ['tidb', {}, { workload: 'tableCount: 3000000' }, 13.3],
    ['tiflash', { workload: table('1e6') }, { workload: table('4e9') }, 6.3],
    ['ticdc', { workload: `cdc: 1, ${table('1e6')}` }, { workload: `cdc: 50000, ${table('1e6')}` }, 1.4],
  ];
  for (const [component, before, change, added] of rows)
    it(`adds ${added} GiB to ${component} for ${JSON.stringify({ ...before, ...change })}`, () => {
      const more = needOf({ ...before, ...change }, component) - needOf(before, component);
      assert.equal(Number(more.toFixed(1)), added);
    });

  for (const component of ['tikv', 'tiflash'] as const)
    it(`lets the high end of ${component} reach its limit`, () => {
      const { neededBytes, limitBytes } = budgetOf({}, component);
      assert.ok(limitBytes !== null && neededBytes.mid < limitBytes && neededBytes.high >= limitBytes);
    });

  it('never falls with more load, and grows with the machine only through the caches sized by it', () => {
    const load = fc.record({
      qps: fc.integer({ min: 1, max: 50_000 }),
      connections: fc.integer({ min: 1, max: 20_000 }),
      cdc: fc.integer({ min: 1, max: 20_000 }),
      tableCount: fc.integer({ min: 1, max: 50_000 }),
      rows: fc.integer({ min: 1, max: 1e9 }),
    });
    const key = fc.constantFrom('qps', 'connections', 'cdc', 'tableCount', 'rows' as const);
    const property = fc.property(load, key, (drawn, doubled) => {
      const needs = ({ rows: count, ...rest }: typeof drawn, memoryGib: number) => {
        const workload = `${JSON.stringify(rest).slice(1, -1).replaceAll(':', ': ')}, ${table(`${count}`)}`;
        const setup = { workload, memoryGib, tikv: 'storage.block-cache.capacity: 16GiB' };
        const result = sized(setup);
        return (['tikv', 'tidb', 'pd', 'tiflash', 'ticdc'] as const).map((one) => needOf(setup, one, result));
      };
      const usual = needs(drawn, 64);
      const loaded = needs({ ...drawn, [doubled]: 2 * drawn[doubled] }, 64);
      assert.ok(loaded.every((need, at) => need >= (usual[at] ?? 0)));
      assert.deepEqual(needs(drawn, 512), usual);
    });
    // The highest load comes nearest to the limits that follow the machine's memory.
    const highest = { qps: 50_000, connections: 20_000, cdc: 20_000, tableCount: 50_000, rows: 1e9 };
    fc.assert(property, { ...costlyRuns(4), examples: [[highest, 'connections']] });
  });
});

describe('the observed memory', () => {
  const rule = 'resources/observed-memory';
  const rows = [
    [{ observed: 'tikvMemory: 38 GiB' }, 'within', 'storage.block-cache.capacity', []],
    [{ observed: 'tikvMemory: 5 GiB' }, 'below', 'storage.block-cache.capacity', []],
    [{ observed: 'tikvMemory: 60 GiB' }, 'above', 'storage.block-cache.capacity', [rule]],
    [{ observed: 'tikvMemory: 114 GiB' }, 'above', 'storage.block-cache.capacity', [rule]],
    [{ observed: 'tidbMemory: 40 GiB' }, 'above', null, [rule]],
    [
      { observed: 'tidbMemory: 9 GiB', workload: 'connections: 20000' },
      'within',
      'instance.max_connections',
      [],
    ],
    [{ observed: 'pdMemory: 600 MiB' }, 'within', null, []],
    [{ observed: 'ticdcMemory: 2 GiB' }, undefined, undefined, ['plan/idle-key']],
    [{ observed: 'tikvMemory: 38' }, undefined, undefined, ['plan/bad-quantity']],
    [{ workload: 'tableCount: -5' }, undefined, undefined, ['plan/bad-quantity']],
  ] as const;
  for (const [setup, standing, setting, codes] of rows)
    it(`is ${standing ?? 'not judged'} for ${JSON.stringify(setup)}`, () => {
      const inPlan = check(filesOf(setup), { language: 'en' }).files.find(({ path }) =>
        path.includes('plan'),
      );
      assert.deepEqual(
        inPlan?.findings.map(({ code }) => code),
        codes,
      );
      if (standing === undefined) return;
      const { memoryUse, outcome } = sized(setup);
      assert.deepEqual(
        memoryUse.map((one) => [one.standing, one.setting]),
        [[standing, setting]],
      );
      const memory = outcome.conditions.find(({ what }) => what === 'memory');
      assert.equal(memory?.status, standing === 'above' ? 'warning' : 'ok');
    });

  it('is only information while the process could still double', () => {
    const setup = { observed: 'tikvMemory: 30 GiB', tikv: 'storage.block-cache.capacity: 4GiB' };
    const findings = check(filesOf(setup), { language: 'en' }).files.flatMap((file) => file.findings);
    assert.equal(findings.find(({ code }) => code === rule)?.severity, 'information');
    assert.equal(sized(setup).outcome.conditions.find(({ what }) => what === 'memory')?.status, 'ok');
  });

  it('names the peak of a restore, and that of a changefeed only where there is one', () => {
    const details = (workload: string) =>
      sized({ observed: 'tikvMemory: 38 GiB', workload }).memoryUse[0]?.details.join(' ') ?? '';
    assert.match(details(''), /restore can add 19 GiB \(`import.memory-use-ratio`\)\.$/);
    assert.match(details('cdc: 100'), /changefeed that lags can add 512 MiB/);
  });
});

describe('a size on disk', () => {
  for (const [given, replicas, bytes] of [
    ['5.4 TB', 3, 5.4e12],
    ['90 GB', 3, 90e9],
    ['3 TB', 2, 2e12],
  ] as const)
    it(`of ${given} is exact for ${replicas} replicas`, () => {
      const [topology, plan] = filesOf({ workload: `sizeOnDisk: ${given}` });
      assert.ok(topology && plan);
      const text = topology.text.replace('{ tikv', `{ pd: { replication.max-replicas: ${replicas} }, tikv`);
      const answer = size([{ ...topology, text }, plan], { language: 'en' });
      assert.ok(answer.ok);
      const stored = answer.result.figures.find(({ name }) => name === 'storage.provisioned');
      assert.deepEqual([stored?.low, stored?.value, stored?.high], [bytes, bytes, bytes]);
    });
});
