import { strict as assert } from 'node:assert';
import { simulate } from '#core/index';
import { simulateFigures } from '#core/present/summaries/simulate/figures';
import { filesOf, threeZones } from '../../generate/reshape/clusters';

describe('an unknown load', () => {
  const workload = 'workload: { qps: 5000 }\n';
  for (const [plan, keys] of [
    ['', ['workload.qps']],
    ['hardware: { default: { cpu: 16 } }\n', ['workload.qps']],
    [workload, ['hardware.tidb.cpu', 'hardware.tikv.cpu']],
    [`${workload}hardware: { tidb: { cpu: 16 } }\n`, ['hardware.tikv.cpu']],
  ] as const)
    it(`asks for ${keys.join(' and ')} with the plan ${JSON.stringify(plan)}`, () => {
      const files = filesOf({ ...threeZones, plan: `${plan}observed: { otherFiles: 0 }\n` });
      const answer = simulate(files, { fail: 'zone=z1' });
      assert.ok(answer.ok, answer.ok ? '' : JSON.stringify(answer.problem));
      const [advice = ''] =
        /carry the load\. To check that, set [^"]*/.exec(JSON.stringify(answer.result)) ?? [];
      assert.deepEqual(advice.match(/(?<=`)\w[\w.]+(?=`)/g), keys);
      const asked = simulateFigures(answer.result).find(({ id }) => id === 'figure-load')?.large?.assumedKeys;
      if (keys.length > 1) assert.deepEqual(asked, keys);
    });
});
