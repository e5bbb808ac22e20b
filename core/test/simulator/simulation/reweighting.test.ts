import { strict as assert } from 'node:assert';
import { sum } from '#core/base/collections/sum';
import { toEnd } from '#core/base/steps';
import { layingOut } from '#core/simulator/pd/layout/regions';
import { Ledger } from '#core/simulator/simulation/ledger';
import { Pd } from '#core/simulator/simulation/pd';
import { Reweighting } from '#core/simulator/simulation/reweighting';
import { describedBy, zoned } from '../../cluster-of';

describe('the weights of the sampled Regions after three stores are lost', () => {
  const rows = [
    // A Region is on one of the 10 triples of five stores. One triple is lost, and six keep a single replica.
    ['equal the calculated shares', 5, { unavailable: 0.7, lost: 0.1 }, [10, 60, 30]],
    ['follow a calculation that differs from the sample', 5, { unavailable: 0.5, lost: 0.2 }, [20, 30, 50]],
    // One store is no quorum, so 10 % and 40 % are doubled.
    ['add up to 100 % if no Region is served', 4, { unavailable: 0.5, lost: 0.1 }, [20, 80, 0]],
  ] as const;
  for (const [what, stores, outage, percentByReplicasLeft] of rows)
    it(what, () => {
      const described = describedBy(zoned(stores, 1));
      const pd = new Pd(described, toEnd(layingOut(described, 40)), 1);
      const { world } = pd;
      const expected = () => ({ ...outage, degraded: 1 - outage.unavailable, intact: 0 });
      const reweighting = new Reweighting(described, pd, new Ledger(world), expected);
      for (const storeIndex of [0, 1, 2]) world.setUp(storeIndex, false);
      reweighting.adjustWeights((storeId) => !world.isUp(storeId));
      const weights = [0, 1, 2].map((left) =>
        sum(
          world.regions.map((region) =>
            world.liveCopiesOf(region) === left ? world.weightOf(region.id) : 0,
          ),
        ),
      );
      assert.deepEqual(
        weights.map((weight) => Math.round((100 * weight) / world.totalWeight)),
        percentByReplicasLeft,
      );
    });
});
