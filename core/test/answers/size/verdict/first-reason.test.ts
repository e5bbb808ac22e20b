import assert from 'node:assert/strict';
import { readFileSync } from 'node:fs';
import { openWithFlags, sizeAnswer } from '#core/commands/size';

const topology = { path: 'a.yaml', text: readFileSync('samples/quarterly/topology.yaml', 'utf8') };

// After the loss of one store, these six may have up to 7.9 TB, and about 66 % CPU.
describe('the reason of the first order', () => {
  for (const [workload, cpu, last, headline] of [
    ['sizeOnDisk: 7 TB, growthOnDisk: 30 GB/day', 85, 'disk-space', /now, for more CPU\. You need 6 more/],
    ['sizeOnDisk: 8.2 TB, qpsGrowth: 400 %/year', 30, 'cpu', /now, for more disk space\. You need 6 more/],
  ] as const)
    it(`is not ${last}, which only decides the last count`, () => {
      const text = `workload: { qps: 1000, ${workload} }\nobserved: { tikvCpu: ${cpu} % }\nhardware: { tikv: { cpu: 16, disk: 2 TB } }`;
      const opened = openWithFlags([topology, { path: 'a.plan.yaml', text }], { language: 'en' });
      const answer = opened.ok ? sizeAnswer(opened.result, { language: 'en' }) : opened;
      assert.ok(answer.ok);
      assert.equal(answer.result.needs.find(({ component }) => component === 'tikv')?.because, last);
      assert.match(answer.result.outcome.headline, headline);
    });
});
