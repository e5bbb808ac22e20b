import { strict as assert } from 'node:assert';
import { fleetUses } from '#core/answers/size/arithmetic/fleet-use';
import { demandSum } from '#core/answers/size/arithmetic/sums';
import { render } from '#core/base/messages/message';
import { placedFleetOf } from '#core/model/capacity/assumed-domains';
import { descriptionOf } from '../../../described';
import { filesOf } from '../../../model/capacity/clusters';

describe('the growth in the sum of a demand', () => {
  function diskRowOf(workload: string, month: number) {
    const described = descriptionOf(filesOf({ tikv: [1, 1, 1] }, `workload: { ${workload}, qps: 1000 }`));
    const rows = fleetUses(described, placedFleetOf(described), month);
    return (
      rows.find(({ worst }) => worst.component === 'tikv' && worst.resource === 'disk-space') ?? assert.fail()
    );
  }

  // Only the disk space and the Regions grow by the plan's bytes.
  for (const [growth, resource, sum] of [
    ['1 GB/day', 'regions', '(200 today + 100 of growth) = 300'],
    ['50 %', 'regions', '200 today × 1.5 (growth) = 300'],
    ['1 GB/day', 'memory', '200 B today × 1.5 (growth) = 300 B'],
  ] as const)
    it(`is ${sum} for ${resource} at ${growth}`, () => {
      const row = diskRowOf(`data: 730 GB, growth: ${growth}`, 12);
      const grown = { ...row, worst: { ...row.worst, resource }, totalToday: 200, total: 300 };
      assert.equal(render(demandSum(grown, 12), 'en'), sum);
    });

  for (const [data, month, start] of [
    ['100 GB', 12, /^\(100 GB [a-z ]+ \+ 365 GB of growth\) × 3 replicas/],
    ['100 GB', 0, /^100 GB [a-z ]+ × 3 replicas/],
    ['0', 12, /^365 GB of growth × 3 replicas/],
  ] as const)
    it(`adds 1 GB a day to ${data} for ${month} months`, () =>
      assert.match(
        render(demandSum(diskRowOf(`data: ${data}, growth: 1 GB/day`, month), month), 'en'),
        start,
      ));
});
