import { strict as assert } from 'node:assert';
import { simulate } from '#core/analysis/simulate';
import { size } from '#core/analysis/size';
import { survive } from '#core/analysis/survive';
import { headline } from '#core/report/headline';
import { failureState } from '#core/report/state';
import { failure } from './print';
import { placed, resultOf, threeZones } from './three-zones';

const language = 'en';
const survived = (plan: string) => resultOf(survive(threeZones(plan), { language, all: true }));
const unequal =
  'observed: { tidbCpu: 60 % }\nhardware: { tidb: { cpu: 8 } }\nhosts: { 10.0.3.2: { cpu: 16 } }';
const filled = (used: string) =>
  `${placed}observed: { storeUsed: ${used} }\nhardware: { tikv: { disk: 1 TB } }`;

describe('the load on the survivors', () => {
  const rows = [
    ['below 80 %', 'observed: { tidbCpu: 50 % }', 'machine=10.0.1.2', '', 'serves'],
    ['over 100 %', 'observed: { tidbCpu: 70 % }', 'machine=10.0.1.2', 'tidb cpu 1.05', 'overload'],
    [
      'exactly 100 %',
      'workload: { connections: 2000 }',
      'machine=10.0.1.2',
      'tidb connections 1.00',
      'serves',
    ],
    ['8 of 32 cores lost', unequal, 'machine=10.0.1.2', 'tidb cpu 0.80', 'serves'],
    ['16 of 32 cores lost', unequal, 'machine=10.0.3.2', 'tidb cpu 1.20', 'overload'],
    ['TiDB of unknown place', 'observed: { tidbCpu: 70 % }', 'zone=z1', '', 'unknown'],
    ['TiKV, wherever TiDB is', 'observed: { tikvCpu: 70 % }', 'zone=z1', 'tikv cpu 1.05', 'overload'],
    ['queries without cores', 'workload: { qps: 9000000 }', 'machine=10.0.1.2', '', 'serves'],
    ['disks that the repair fills', filled('700 GB'), 'zone=z1', 'tikv disk-space 0.81', 'thin'],
  ] as const;
  for (const [name, plan, domain, load, state] of rows) {
    it(`${name}: ${state}`, () => {
      const found = failure(survived(plan), domain);
      const told = found.overloaded.map(({ scope, resource, at }) => `${scope} ${resource} ${at.toFixed(2)}`);
      assert.deepEqual([told.join(), failureState(found)], [load, state]);
    });
  }

  it('is named in the verdict and the headline', () => {
    const result = survived(unequal);
    assert.match(result.verdict, /overloaded if 10.0.3.2 fails: TiDB needs 120 % of its CPU/);
    assert.equal(headline(result, language), '✕ 10.0.3.2 overloads the rest: TiDB needs 120 % of its CPU');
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
