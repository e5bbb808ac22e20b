import { strict as assert } from 'node:assert';
import fc from 'fast-check';
import type { Region } from '#core/engines/placement/model/region';
import { type PeerClass, RegionIndex } from '#core/engines/placement/schedulers/region-index';
import { allKeys } from '#core/engines/placement/schedulers/scheduling';
import { runs } from '../../../../tools/mocha/runs';
import * as drawn from './arbitrary';

const classes: readonly PeerClass[] = ['leader', 'follower', 'learner', 'witness', 'pending'];

function told(index: RegionIndex) {
  const stores = Array.from({ length: 11 }, (_, store) =>
    classes.map((peerClass) => index.on(store, peerClass, allKeys)),
  );
  return [stores, index.regions, index.count, index.averageSizeMib, index.maxPeerCount];
}

describe('the index of Regions', () => {
  const sized = fc
    .tuple(drawn.regions, fc.integer({ min: 0, max: 500 }))
    .map(([region, approximateSizeMib]): Region => ({ ...region, approximateSizeMib }));

  it('equals a rebuilt index after Regions are replaced', () => {
    const changes = fc.array(fc.tuple(fc.nat(), sized), { maxLength: 12 });
    fc.assert(
      fc.property(fc.array(sized, { minLength: 1, maxLength: 8 }), changes, (start, replaced) => {
        const regions = start.map((region, at) => ({ ...region, id: at + 1 }));
        const index = new RegionIndex([...regions]);
        for (const [number, next] of replaced) {
          const at = number % regions.length;
          const before = regions[at];
          if (before === undefined) continue;
          const after = { ...next, id: before.id };
          index.replace(before, after);
          regions[at] = after;
          assert.equal(index.region(after.id), after);
        }
        assert.deepEqual(told(index), told(new RegionIndex(regions)));
      }),
      runs(500),
    );
  });

  it('refuses to replace a Region that it does not have', () => {
    const [region] = fc.sample(drawn.regions, 1);
    assert.ok(region !== undefined);
    assert.throws(() => new RegionIndex([]).replace(region, region), /no Region 1/);
  });
});
