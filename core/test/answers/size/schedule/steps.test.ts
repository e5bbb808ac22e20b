import { strict as assert } from 'node:assert';
import { size } from '../../../lazy-size/library';
import { threeZones } from '../../../three-zones';

describe('the order of purchases', () => {
  const today = '2027-01-02';
  const hardware = 'hardware: { tikv: { cpu: 64, disk: 2 TB }, tidb: { cpu: 4 } }';
  for (const [workload, event, order] of [
    ['sizeOnDisk: 1 TB, qps: 12k', 'sizeOnDisk: 9 TB', ['tidb', 'tikv']],
    ['sizeOnDisk: 10 TB, qps: 1k', 'qps: 12x', ['tikv', 'tidb']],
  ] as const)
    it(`puts ${order[0]}, which is short today, before ${order[1]}, which is short tomorrow`, () => {
      const plan = `asOf: ${today}\nworkload: { ${workload}, events: [{ name: launch, from: 2027-01-03, ${event} }] }\n${hardware}`;
      const answer = size(threeZones(plan), { today });
      assert.ok(answer.ok);
      assert.deepEqual(
        answer.result.additions.map(({ component }) => component),
        order,
      );
    });
});
