import { strict as assert } from 'node:assert';
import { describeCluster } from '#core/model/description/describe';
import { openWorkspace } from '#core/workspace/workspace';
import { filesOf, usual } from '../../answers/agreement/realistic';

/** The stores in each zone, the replicas, whether zones are the isolation level, and the copies that exist. */
const rows = [
  [[2, 2, 2], 3, true, 3],
  [[2, 2, 2], 5, false, 5],
  [[2, 2, 2], 5, true, 3],
  [[3, 3], 3, false, 3],
  [[3, 3], 3, true, 2],
  [[2, 2, 1, 1], 5, true, 4],
  [[1, 1, 1], 5, false, 3],
] as const;

describe('the measured bytes of the stores', () => {
  for (const [zones, replicas, isolation, copies] of rows)
    it(`are ${copies} copies with ${replicas} replicas on ${zones.join('+')} stores${isolation ? ', isolated by zone' : ''}`, () => {
      const { clusters, plans } = openWorkspace(filesOf({ ...usual, zones, replicas, isolation }), {});
      const [cluster] = clusters;
      assert.ok(cluster);
      const { data, stores } = describeCluster(cluster, plans.get(cluster));
      const measuredBytes = stores.length * usual.fill * 2000 * 2 ** 30;
      assert.equal(Math.round(measuredBytes / (data.regions * data.copyBytes)), copies);
    });
});
