import { strict as assert } from 'node:assert';
import { sum } from '#core/base/collections/sum';
import { gib } from '#core/base/units/factors';
import { check } from '#core/index';
import { size } from '../../lazy-size/library';

type Role = 'tidb' | 'tikv' | 'tiflash';

/** Every role has 32 GiB unless it is the measured one. With `isShared`, each TiDB runs beside a TiKV. */
function filesOf(role: Role, usedGib: number, memoryGib: number, isShared = false) {
  const hosts = (subnet: number) => [1, 2, 3].map((at) => `{ host: 10.0.${subnet}.${at} }`).join(', ');
  const hardware = ['pd', 'tikv', 'tidb', 'tiflash'].map(
    (one) => `${one}: { cpu: 16, memory: ${one === role || isShared ? memoryGib : 32} GiB, disk: 2 TB }`,
  );
  return [
    {
      path: 'topology.yaml',
      text: `pd_servers: [${hosts(0)}]\ntidb_servers: [${hosts(isShared ? 2 : 1)}]\ntikv_servers: [${hosts(2)}]\n${role === 'tiflash' ? `tiflash_servers: [${hosts(3)}]` : ''}`,
    },
    {
      path: 'topology.plan.yaml',
      text: `version: v8.5.1\nhardware: { ${hardware.join(', ')} }\nworkload: { sizeOnDisk: 600 GB, qps: 2000 }\nobserved: { ${role}Memory: ${usedGib} GiB }`,
    },
  ];
}

function sized(...setup: Parameters<typeof filesOf>) {
  const answer = size(filesOf(...setup), { language: 'en' });
  assert.ok(answer.ok);
  return answer.result;
}

describe('a server near its memory limit', () => {
  // Of 32 GiB, TiDB and TiFlash may take 25.6, and TiKV 24.
  const rows = [
    ['tidb', 19],
    ['tidb', 25],
    ['tidb', 29],
    ['tikv', 23],
    ['tikv', 31.5],
    ['tiflash', 24],
    ['tiflash', 31.5],
  ] as const;
  for (const [role, usedGib] of rows)
    it(`is not told to lower it, and the advice works: ${role} with ${usedGib} of 32 GiB`, () => {
      const { memoryUse, outcome, remedies } = sized(role, usedGib, 32);
      const said = JSON.stringify([memoryUse, check(filesOf(role, usedGib, 32), { language: 'en' })]);
      assert.doesNotMatch(said, /server_memory_limit|memory-usage-limit|max_memory_usage|lowers it/);
      const markOf = ({ conditions }: typeof outcome) =>
        conditions.find(({ what }) => what === 'memory')?.status;
      if (markOf(outcome) === 'ok') return assert.notEqual(role, 'tidb');
      const advised = remedies
        .flatMap(({ changes }) => changes)
        .find(({ key }) => key === `hardware.${role}.memory`);
      assert.equal(markOf(sized(role, usedGib, Number.parseFloat(`${advised?.value}`)).outcome), 'ok');
    });
});

describe('the share of a machine’s memory', () => {
  for (const [role, usedGib, isShared] of [
    ['tidb', 40, true],
    ['tidb', 40, false],
    ['tikv', 100, true],
    ['tikv', 100, false],
  ] as const)
    it(`counts ${usedGib} GiB for ${role} on a ${isShared ? 'shared' : 'separate'} machine`, () => {
      const budget = sized(role, usedGib, 128, isShared).budgetsToday.find(
        ({ resource, components }) => resource === 'memory' && components.includes(role),
      );
      const port = role === 'tidb' ? ':4000' : ':20160';
      const bytes = sum(budget?.parts.map((part) => (part.of?.endsWith(port) ? part.bytes.mid : 0)) ?? []);
      assert.equal(Math.round(bytes / gib), usedGib);
    });
});

describe('what a node needs', () => {
  const [topology] = filesOf('tikv', 0, 0);
  const sizedWith = (plan: string, settings = '') => {
    const files = [
      { path: 'topology.yaml', text: `${settings}\n${topology?.text}` },
      { path: 'topology.plan.yaml', text: plan },
    ];
    const answer = size(files, { language: 'en' });
    assert.ok(answer.ok);
    return answer.result;
  };

  for (const data of ['1 GB', '50 GB', '2 TB'])
    it(`is one size of disk for ${data}`, () => {
      const disk = sizedWith(`workload: { data: ${data} }`).budgets.find(
        ({ resource, components }) => resource === 'disk' && components.includes('tikv'),
      );
      assert.ok(disk?.leastBytes && Math.abs(disk.neededBytes.mid - disk.leastBytes) < 10);
    });

  for (const cacheGib of [28, 32, 60])
    it(`is one size of memory with a cache of ${cacheGib} GiB`, () => {
      const { outcome, memoryByProcess } = sizedWith(
        'hardware: { tikv: { memory: 32 GiB } }',
        `server_configs: { tikv: { storage.block-cache.capacity: ${cacheGib}GiB } }`,
      );
      const [, needed] = outcome.headline.match(/needs ([\d.]+ GiB)/) ?? [];
      assert.ok(memoryByProcess[0]?.title.startsWith(`${needed} of memory are needed`), outcome.headline);
    });
});
