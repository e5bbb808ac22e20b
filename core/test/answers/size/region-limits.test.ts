import { strict as assert } from 'node:assert';
import { zoned } from '../../cluster-of';
import { size } from '../../lazy-size/library';

describe('the limits on the Regions of a store', () => {
  it('are stated as counts', () => {
    const answer = size([
      { path: 'a.yaml', text: zoned(3, 1) },
      {
        path: 'a.plan.yaml',
        text: 'observed: { regions: 28000, storeUsed: 100 GB }\nhardware: { tikv: { disk: 4 TB } }\n',
      },
    ]);
    assert.ok(answer.ok);
    assert.match(answer.result.bottleneck?.sentence ?? '', /28,000 Regions.* 30,000.* 100,000/);
  });
});
