import { strict as assert } from 'node:assert';
import { limitCurve } from '#core/answers/size/limit-curve';
import { clusterTree } from '#core/editor';
import type { ClustersAnswer } from '#server/protocol/clusters';
import { threeZones } from '../../../../core/test/three-zones';
import { LanguageClient } from '../language-client';
import { CallCounter } from './call-counter';

describe('the row of a cluster in the side bar', () => {
  it('is computed once for each text, and without the curve of a chart', async () => {
    const folder = 'file:///side-bar/';
    const texts = threeZones(
      'workload: { qps: 777 }\nhardware: { default: { cpu: 16, memory: 64 GiB, disk: 2 TB } }',
    );
    const files = new Map(texts.map(({ path, text }) => [folder + path, text]));
    const client = await LanguageClient.ready({ files, here: true });
    const counter = await CallCounter.of([clusterTree, limitCurve]);
    const show = async () => {
      const params = { uri: `${folder}topology.yaml`, withTrees: true };
      const { clusters } = await client.request<ClustersAnswer>('regionwise/clusters', params);
      return { calls: counter.take().worker.length, row: clusters[0]?.tree };
    };
    const [first, second] = [await show(), await show()];
    files.set(`${folder}topology.plan.yaml`, 'objectives: { survive: host }\n');
    const changed = await show();
    counter.stop();
    await client.stop();
    assert.deepEqual([first.calls, second.calls, changed.calls], [1, 0, 1]);
    assert.deepEqual(second.row, first.row);
    assert.notDeepEqual(changed.row, first.row);
  });
});
