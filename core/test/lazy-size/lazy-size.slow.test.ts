import { strict as assert } from 'node:assert';
import { size } from '#core/index';
import { filesOf } from '../model/capacity/clusters';
import { size as lazySize } from './library';

const asJson = (answer: unknown): unknown => JSON.parse(JSON.stringify(answer));

// The lazy `size` of the library calls that of the command, so this checks both.
describe('the lazy `size` of the tests gives the answer of the real one', () => {
  for (const [name, tikv, workload, status] of [
    ['has nodes to spare', [4, 4, 4], 'data: 100 GB', 'ok'],
    ['needs a remedy now', [1, 1, 1], 'data: 2 TB', 'failed'],
    ['needs one later', [1, 1, 1], 'data: 1 TB, growth: 100 %/year', 'warning'],
  ] as const)
    it(`for a cluster that ${name}`, () => {
      const files = filesOf({ tikv }, `workload: { ${workload}, qps: 1000 }\nobjectives: { survive: zone }`);
      const real = size(files);
      assert.ok(real.ok);
      assert.equal(real.result.outcome.status, status);
      assert.deepEqual(asJson(lazySize(files)), asJson(real));
    });
});
