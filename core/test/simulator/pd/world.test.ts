import { strict as assert } from 'node:assert';
import { toEnd } from '#core/base/steps';
import { RegionIndex } from '#core/engines/placement/schedulers/region-index';
import { allKeys } from '#core/engines/placement/schedulers/scheduling';
import { describeCluster } from '#core/model/description/describe';
import { layingOut } from '#core/simulator/pd/layout/regions';
import { World } from '#core/simulator/pd/world';
import { openWorkspace } from '#core/workspace/workspace';

const topology = `tikv_servers:
${[1, 2, 3, 4, 5].map((at) => `  - host: 10.0.0.${at}`).join('\n')}
`;

function worldOf(): { readonly world: World; readonly stores: readonly number[] } {
  const { clusters } = openWorkspace([{ path: 'topology.yaml', text: topology }], {});
  const [cluster] = clusters;
  assert.ok(cluster !== undefined);
  const described = describeCluster(cluster);
  const world = new World(described, toEnd(layingOut(described, 64)));
  return { world, stores: described.stores.map(({ store }) => store.id) };
}

describe('the cluster during a simulated failure', () => {
  it('shows schedulers the current state of each Region, from the first change on', () => {
    const { world, stores } = worldOf();
    const drawn = world.drawn((equals) => equals[0]);
    for (const region of [...world.regions]) {
      const free = stores.find((id) => region.peers.every(({ storeId }) => storeId !== id)) ?? 0;
      const [first, ...others] = region.peers;
      assert.ok(first !== undefined);
      const moved = { ...first, storeId: free };
      world.put({ ...region, peers: [moved, ...others], leader: moved });
    }
    const anew = new RegionIndex(world.regions);
    for (const store of stores) {
      for (const kind of ['leader', 'follower'] as const) {
        const expected = anew.on(store, kind, allKeys)[0];
        assert.equal(drawn.on(store, kind, allKeys)[0], expected, `${kind} on ${store}`);
      }
    }
  });
});
