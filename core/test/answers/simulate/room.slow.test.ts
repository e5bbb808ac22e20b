import { strict as assert } from 'node:assert';
import { simulate } from '#core/index';
import { stated } from '../../stated';

function afterLossOfFirst(stores: number, plan: string) {
  const hosts = Array.from({ length: stores }, (_, at) => `{ host: 10.0.0.${at + 1} }`);
  const topology = `pd_servers: [{ host: 10.0.5.1 }, { host: 10.0.5.2 }, { host: 10.0.5.3 }]
tidb_servers: [{ host: 10.0.6.1 }, { host: 10.0.6.2 }]
tikv_servers: [${hosts.join(', ')}]
`;
  const files = [
    { path: 'topology.yaml', text: topology },
    { path: 'topology.plan.yaml', text: plan },
  ];
  const answer = simulate(files, { fail: 'store=10.0.0.1:20160' });
  assert.ok(answer.ok);
  return answer.result;
}

describe('the room for a repair in a simulation', () => {
  const rows = [
    [4, 'of 10.0.0.2:20160, 10.0.0.3:20160 and 10.0.0.4:20160,'],
    [5, 'all 4 running'],
    [9, 'all 8 running'],
  ] as const;
  for (const [stores, named] of rows) {
    it(`is asked of every remaining store, if ${stores} disks are 85 % full`, () => {
      const { verdict } = afterLossOfFirst(
        stores,
        'hardware: { tikv: { disk: 2 TB } }\nobserved: { storeUsed: 85 % }',
      );
      const titles = verdict.next.map(({ title }) => title).join('\n');
      assert.ok(titles.includes(named), titles);
    });
  }

  const plans = [
    ['workload: { data: 8 TB }', true],
    ['workload: { sizeOnDisk: 8 TB }', true],
    ['workload: { data: 8 TB }\nhardware: { tikv: { disk: 4 TB } }', false],
  ] as const;
  for (const [plan, isAssumed] of plans) {
    it(`is ${isAssumed ? 'named as an assumption' : 'checked'} with ${plan.replace('\n', ', ')}`, () => {
      const { outcome } = afterLossOfFirst(6, plan);
      assert.equal(stated(outcome, 'assumes').includes('hardware.tikv.disk'), isAssumed);
      assert.equal(outcome.status, isAssumed ? 'unknown' : 'ok');
    });
  }
});
