import assert from 'node:assert/strict';
import type { JobName } from '#server/lsp/work/jobs';
import { WorkerProgram } from '#server/lsp/work/program';
import { threeZones } from '../../../../core/test/three-zones';

describe('the editor’s jobs on a plan file with asOf', () => {
  // Six stores of 2 TB can repair a loss up to 7.9 TB, which these figures reach on 30 April 2026.
  const files = threeZones(`asOf: 2026-02-02
workload: { sizeOnDisk: 7.2 TB, growthOnDisk: 8 GB/day, qps: 6000 }
observed: { otherFiles: 0 }
hardware: { default: { cpu: 16, memory: 64 GiB }, tikv: { disk: 2 TB } }`);
  const params = { path: 'topology.yaml', language: 'en', cluster: 0 } as const;
  const answerOn = (job: JobName, today: string) =>
    new Promise<string>((resolve) => {
      const host = { defer: (run: () => void) => void setImmediate(run), nowMs: () => performance.now() };
      const program = new WorkerProgram(host, (sent) => {
        if ('answer' in sent || 'fault' in sent) resolve(JSON.stringify(sent));
      });
      program.handleMessage({ id: 1, job, params, files, today });
    });

  it('give a verdict that follows the clock', async () => {
    assert.match(await answerOn('verdict', '2026-02-02'), /▲ Add 3 TiKV[^"]* by 30 April 2026/);
    assert.match(await answerOn('verdict', '2026-07-01'), /▲ Add 3 TiKV[^"]* now/);
  });

  it('give findings that do not', async () => {
    assert.equal(await answerOn('slowRules', '2030-01-01'), await answerOn('slowRules', '2026-02-02'));
  });
});
