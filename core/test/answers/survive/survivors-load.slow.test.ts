import { strict as assert } from 'node:assert';
import { simulate } from '#core/commands/simulate';
import { survive } from '#core/commands/survive';
import { failureState } from '#core/model/results/state';
import { size } from '../../lazy-size/command';
import { failure } from './print';
import { placed, resultOf, threeZones } from './three-zones';

const language = 'en';
const survived = (plan: string) => resultOf(survive(threeZones(plan), { language, all: true }));
const unequal =
  'observed: { tidbCpu: 60 % }\nhardware: { tidb: { cpu: 8 } }\nhosts: { 10.0.3.2: { cpu: 16 } }';
const filled = (used: string) =>
  `${placed}observed: { storeUsed: ${used}, otherFiles: 0 }\nhardware: { tikv: { disk: 1 TB } }`;

describe('the load on the survivors', () => {
  const rows = [
    ['below 80 %', 'observed: { tidbCpu: 50 % }', 'machine=10.0.1.2', '', 'ok'],
    ['over 100 %', 'observed: { tidbCpu: 70 % }', 'machine=10.0.1.2', 'tidb cpu 1.05', 'overload'],
    [
      'exactly 100 %',
      'workload: { connections: 2000 }',
      'machine=10.0.1.2',
      'tidb connections 1.00',
      'warning',
    ],
    ['8 of 32 cores lost', unequal, 'machine=10.0.1.2', 'tidb cpu 0.80', 'ok'],
    ['16 of 32 cores lost', unequal, 'machine=10.0.3.2', 'tidb cpu 1.20', 'overload'],
    ['TiDB of unknown place', 'observed: { tidbCpu: 70 % }', 'zone=z1', '', 'unknown'],
    ['TiKV, wherever TiDB is', 'observed: { tikvCpu: 70 % }', 'zone=z1', 'tikv cpu 1.05', 'overload'],
    ['queries without cores', 'workload: { qps: 9000000 }', 'machine=10.0.1.2', '', 'unknown'],
    ['disks that the repair fills', filled('700 GB'), 'zone=z1', 'tikv disk-space 0.80', 'ok'],
  ] as const;
  for (const [name, plan, domain, load, state] of rows) {
    it(`${name}: ${state}`, () => {
      const found = failure(survived(plan), domain);
      const told = found.overloaded.map(({ scope, resource, at }) => `${scope} ${resource} ${at.toFixed(2)}`);
      assert.deepEqual([told.join(), failureState(found)], [load, state]);
    });
  }

  it('is named in the verdict and the headline', () => {
    const { status, decidedBy, headline } = survived(unequal).outcome;
    assert.deepEqual([status, decidedBy], ['failed', 'load']);
    assert.match(headline, /host .*TiDB/);
  });

  it('is the same in size, survive and simulate', () => {
    const plan = `${placed}workload: { data: 10 GB, qps: 200000, reads: 50 %, connections: 2400 }
observed: { tidbCpu: 60 % }
network: { bandwidth: 10 MB/s }
hardware: { default: { cpu: 4, disks: [{ size: 2 TB, iops: 500, bandwidth: 10 MB/s }] } }`;
    const files = threeZones(plan);
    const { uses, needs } = resultOf(size(files, { language }));
    const { overloaded, service } = failure(survived(plan), 'zone=z1');
    const { load, verdict } = resultOf(
      simulate(files, { language, fail: 'zone=z1', seed: 1, untilMs: 60_000 }),
    );
    assert.equal(overloaded.length, 7);
    for (const { scope, resource, at } of overloaded) {
      const isIt = (one: { scope: string; resource: string }) =>
        one.scope === scope && one.resource === resource;
      assert.equal(load.find(isIt)?.peak, at);
      assert.equal(load.find(isIt)?.before.toFixed(6), uses.find(isIt)?.use.toFixed(6));
    }
    assert.deepEqual([service.ok, verdict.ok, needs[0]?.short?.month], [false, false, 0]);
  });

  it('lets connections decide the number of TiDB servers: 4,000 at 800 each, and one that may fail', () => {
    const { needs } = resultOf(size(threeZones('workload: { connections: 4000 }'), { language }));
    const tidb = needs.find(({ component }) => component === 'tidb');
    assert.deepEqual([tidb?.count.mid, tidb?.because], [6, 'connections']);
  });
});

describe('the load on TiFlash without its first node', () => {
  const [compute, write] = ['compute', 'write'].map((mode) => `flash.disaggregated_mode: tiflash_${mode}`);
  const rows = [
    ['tiflashCpu: 70 %', ['', '', ''], 'cpu', 1.05, 4, ''],
    ['tiflashNetwork: 45 %', ['', ''], 'network', 0.9, 3, ' @all'],
    ['tiflashDiskBandwidth: 90 %', ['', ''], 'disk-bandwidth', 1.8, 4, ''],
    ['tiflashCpu: 60 %', [compute, compute, write, write], 'cpu', 1.2, 3, ''],
    ['tiflashCpu: 85 %', [write, write, compute, compute], 'cpu', 0.85, 4, ' @all'],
  ] as const;
  const fail = 'machine=10.0.9.0';
  const filesOf = (plan: string, configs: readonly (string | undefined)[]) => {
    const nodes = configs.map((config, at) => `{ host: 10.0.9.${at}, config: { ${config} } }`);
    return threeZones(plan).map((file, at) =>
      at === 0 ? { ...file, text: `${file.text}tiflash_servers: [${nodes}]\n` } : file,
    );
  };
  const isTiflash = ({ scope }: { readonly scope: string }) => scope === 'tiflash';
  for (const [observed, configs, resource, at, needed, tag] of rows) {
    it(`${observed} with ${configs.length} nodes becomes ${at} in all commands${tag}`, () => {
      const files = filesOf(`observed: { regions: 100, ${observed} }`, configs);
      const { overloaded, service } = failure(resultOf(survive(files, { language, all: true })), fail);
      const { load, verdict } = resultOf(simulate(files, { language, fail, seed: 1 }));
      const { needs } = resultOf(size(files, { language }));
      assert.deepEqual(
        overloaded.map((one) => [one.scope, one.resource, one.at]),
        [['tiflash', resource, at]],
      );
      assert.deepEqual([load.find(isTiflash)?.peak, service.ok, verdict.ok], [at, at <= 1, at <= 1]);
      assert.equal(needs.find(({ because }) => because === resource)?.count.mid, needed);
    });
  }

  it('fills the disks that are left up to the low-space line', () => {
    const files = filesOf(
      'workload: { tables: [{ name: t, rows: 2e8, row: 1 kB, tiflash: 2 }] }\nhardware: { tikv: { disk: 1 TB }, tiflash: { disk: 100 GB } }',
      ['', '', ''],
    );
    const { overloaded } = failure(resultOf(survive(files, { language, all: true })), fail);
    const { load } = resultOf(simulate(files, { language, fail, seed: 1 }));
    assert.deepEqual([overloaded.find(isTiflash)?.at, load.find(isTiflash)?.peak.toFixed(1)], [0.8, '0.8']);
    const { uses } = resultOf(size(files, { language }));
    assert.equal(load.find(isTiflash)?.before.toFixed(2), uses.find(isTiflash)?.use.toFixed(2));
  });
});
