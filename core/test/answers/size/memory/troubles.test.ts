import { strict as assert } from 'node:assert';
import { memoryTroubles } from '#core/answers/size/memory-check';
import { sitedCluster } from '../../../model/network/sited';

describe('the components whose memory is in trouble', () => {
  // Each of three TiDB has a limit of 80 % × 16 GiB = 12.8 GiB, and a working connection takes about 2 MiB.
  const rows = [
    [500, []],
    [30_000, ['tidb warning']],
  ] as const;
  for (const [connections, expected] of rows)
    it(`are [${expected}] with ${connections} connections`, () => {
      const plan = `workload: { data: 100 GB, qps: 1k, connections: ${connections} }
hardware: { default: { cpu: 16, memory: 64 GiB, disk: 2 TB }, tidb: { cpu: 16, memory: 16 GiB } }`;
      const troubles = memoryTroubles(sitedCluster({ sites: ['z1', 'z2', 'z3'], plan }));
      assert.deepEqual(
        troubles.map(([component, { status }]) => `${component} ${status}`),
        expected,
      );
    });
});
