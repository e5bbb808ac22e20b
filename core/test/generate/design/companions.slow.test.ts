import { strict as assert } from 'node:assert';
import { size } from '../../lazy-size/command';
import { stated } from '../../stated';
import { catalogue, designed, type Options } from './wishes';

function order(plan: string, options?: Options) {
  const { result, files } = designed(plan, { ...options, isBrief: true });
  const nodes = result.designs[0]?.nodes ?? [];
  const of = (component: string) => nodes.find((one) => one.component === component);
  return { result, files, nodes, of };
}

describe('design of the whole order', () => {
  const small = 'workload: { data: 100 GB, qps: 1000 }\n';

  for (const platform of ['tiup', 'kubernetes'] as const)
    it(`writes TiProxy and TiCDC for ${platform} as size counts them${platform === 'kubernetes' ? ' @all' : ''}`, () => {
      const plan =
        'workload: { data: 100 GB, qps: 1000, cdc: 100k }\nproxy: tiproxy\nobjectives: { survive: zone }\n';
      const { files, of } = order(plan, { platform });
      // Four TiCDC must be left in two zones.
      assert.deepEqual([of('tiproxy')?.count, of('ticdc')?.count, of('monitoring')?.count], [2, 6, 1]);
      const sized = size(files, { language: 'en' });
      assert.ok(sized.ok);
      const own = sized.result.needs.filter(({ component }) => ['tiproxy', 'ticdc'].includes(component));
      assert.deepEqual(
        own.map(({ present, count }) => [present, count.mid]),
        [
          [2, 2],
          [6, 6],
        ],
      );
    });

  it('gives monitoring a disk for all the nodes', () => {
    const { files, of } = order('workload: { data: 200 TB, qps: 1000 }\n');
    assert.ok((of('monitoring')?.each.diskBytes ?? 0) > 500e9);
    const sized = size(files, { language: 'en' });
    assert.ok(sized.ok);
    const own = sized.result.budgets.filter(({ components }) => components.includes('monitoring'));
    assert.deepEqual(
      own.map(({ status }) => status),
      ['ok', 'ok'],
    );
  });

  it('chooses only machines that are listed for monitoring', () => {
    const { of, result } = order(
      `${small}${catalogue}  - { name: general, cpu: 32, memory: 128 GiB, disk: 1 TB, price: 9000 USD/month }\n`,
    );
    assert.equal(of('monitoring'), undefined);
    assert.match(stated(result), /^Monitoring shares/m);
  });

  it('skips a TiDB machine whose disk is too small to sort an index', () => {
    const machines = `${catalogue.replace('48 GiB,', '48 GiB, disk: 50 GB,')}  - { name: roomy, cpu: 16, memory: 48 GiB, disk: 200 GB, price: 450 USD/month, for: [tidb] }\n`;
    assert.equal(order(small + machines).of('tidb')?.machine, 'front');
    assert.equal(order(`workload: { data: 900 GB, qps: 1000 }\n${machines}`).of('tidb')?.machine, 'roomy');
  });

  it('gives TiDB the memory for its connections after a failure', () => {
    const { count = 0, each } =
      order('workload: { data: 100 GB, qps: 1000, connections: 400000 }\n').of('tidb') ?? {};
    assert.ok((count - 1) * (each?.memoryBytes ?? 0) > 60 * 1024 ** 3);
  });

  it('recommends small machines only for tests, and says so', () => {
    const { result, nodes } = order(small, { onlyCheapest: false, flags: { environment: 'test' } });
    assert.deepEqual(
      nodes.map(({ component, each }) => `${component} ${each.cores}`),
      ['tikv 8', 'tidb 8', 'pd 4'],
    );
    assert.deepEqual([result.recommended, result.outcome.status], ['cheapest', 'warning']);
    assert.equal(result.designs[0]?.isForProduction, false);
    assert.equal(order(small).of('tikv')?.each.cores, 16);
  });

  it('adds a first TiProxy and TiCDC to a cluster, on machines of the catalogue', () => {
    const { files: from } = order(small);
    const plan = 'workload: { data: 100 GB, qps: 1000, cdc: all }\nproxy: tiproxy\n';
    const { result, of } = order(plan, { from });
    assert.deepEqual([of('tiproxy')?.added, of('ticdc')?.added, of('monitoring')?.added], [2, 2, 0]);
    assert.match(stated(result), /graceful-wait-before-shutdown/);
  });

  it('refuses TiProxy before v6.5', () => {
    assert.throws(() => order(`${small}version: v6.1.7\nproxy: tiproxy\n`), /TiProxy .*v6\.5/);
  });
});
