import type { Description } from '../../model/description/describe';
import { withFigures } from '../../model/description/with-stores';
import type { Layout } from '../../simulator/pd/layout/regions';
import { World } from '../../simulator/pd/world';

/** A dump has counted what stores hold, and of an unknown amount nothing can be said. */
export function isToBeFilled({ dumps, data }: Description): boolean {
  return !dumps.includes('store') && !data.isAssumed;
}

/** The same cluster with its Regions on its stores: some disks are fuller than others. */
export function filled(cluster: Description, layout: Layout): Description {
  const world = new World(cluster, layout);
  return withFigures(cluster, ({ store }, place) => {
    const { leaders, peers } = world.momentOf(place);
    const { limit: _, ...seen } = world.now.stores[place] ?? store;
    const leaderSizeMib = peers === 0 ? 0 : Math.round((seen.regionSizeMib * leaders) / peers);
    return { ...seen, leaderCount: leaders, leaderSizeMib };
  });
}
