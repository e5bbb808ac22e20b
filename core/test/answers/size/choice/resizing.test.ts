import { strict as assert } from 'node:assert';
import { growingSteps } from '#core/answers/size/choice/resizing';
import { descriptionOf } from '../../../described';
import { filesOf, type Shape } from '../../../model/capacity/clusters';

describe('new machines, if no loss must be survived,', () => {
  function countsAfter(added: number, component: 'tikv' | 'tidb', shape: Shape, plan: string) {
    const steps = growingSteps(
      descriptionOf(filesOf(shape, `${plan}\nobjectives: { survive: none }`)),
      component,
      added,
    );
    return [...(steps.at(-1)?.counts.values() ?? [])];
  }

  for (const plan of ['', 'workload: { data: 10 GB, qps: 100 }'])
    it(`go to the zone without TiDB if the load is ${plan ? 'small' : 'unknown'}`, () =>
      assert.deepEqual(countsAfter(1, 'tidb', { tikv: [1, 1, 1], tidb: [1, 1, 0] }, plan), [1, 1, 1]));

  // Each zone holds a third. 900 GB fit the disk of 2 TB in z1, but exceed 80 % of the others' 1 TB.
  for (const [size, counts] of [
    ['300 GB', [2, 2, 1]],
    ['2.7 TB', [1, 2, 2]],
  ] as const)
    it(`lead to ${counts.join(' + ')} stores with ${size} on unequal disks`, () => {
      const shape = { tikv: [1, 1, 1], isIsolated: true, first: 'disk: 2 TB' };
      const plan = `workload: { sizeOnDisk: ${size} }`;
      assert.deepEqual(countsAfter(2, 'tikv', shape, plan), counts);
    });
});
