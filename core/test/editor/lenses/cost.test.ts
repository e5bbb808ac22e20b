import { strict as assert } from 'node:assert';
import { readFileSync } from 'node:fs';
import { costLens } from '#core/editor/lenses/cost';
import { openWorkspace } from '#core/workspace/workspace';

function lensOf(workload: string): string | undefined {
  const { clusters, plans } = openWorkspace([
    { path: 'a.yaml', text: readFileSync('samples/three-zones/topology.yaml', 'utf8') },
    {
      path: 'a.plan.yaml',
      text: `workload: { data: 1 TB, ${workload} }\nhardware: { default: { cpu: 16, memory: 64 GiB, disk: 2 TB } }\nprices: { list: aws }`,
    },
  ]);
  const cluster = clusters[0] ?? assert.fail();
  return costLens(cluster, plans.get(cluster), 'en');
}

describe('the lens of the cost', () => {
  it('has the traffic of today, as the overview has', () => {
    assert.notEqual(lensOf('qps: 40k'), lensOf('qps: 20k'));
    assert.equal(lensOf('qps: 20k, qpsGrowth: 100 %'), lensOf('qps: 20k'));
  });
});
