/** Makes a sample show the outage that `survive` calculates, however few Regions it hits. */

import type { Region } from '../../engines/placement/model/region';
import type { Description } from '../../model/description/describe';
import { rareRegion } from '../../simulator/pd/layout/rare-region';
import type { Layout } from '../../simulator/pd/layout/regions';
import { hasMajority, isLost } from '../../simulator/pd/outage';
import { expectedOutage } from '../survive/outage';

/**
 * Where the cluster has Regions without a quorum or without a copy and the sample has none, one of the sample moves
 * onto the failed stores. It has the same weight as the others. `failed`: PD's ids of the stores.
 */
export function withRareOutage(cluster: Description, layout: Layout, failed: ReadonlySet<number>): Layout {
  const silent = cluster.stores.filter(
    ({ node, store, state }) => node.role === 'tikv' && (failed.has(store.id) || state === 'Down'),
  );
  if (failed.size === 0 || silent.length < 2) return layout;
  const stores = silent.map(({ store }) => store);
  const ids = new Set(stores.map(({ id }) => id));
  const isServed = (region: Region) => hasMajority(region, (id) => !ids.has(id));
  const isGone = (region: Region) => isLost(region, (id) => ids.has(id));
  const { unavailable, lost } = expectedOutage(
    cluster,
    silent.map(({ node }) => node),
  );
  let { regions } = layout;
  for (const [share, isHit] of [
    [unavailable, (region: Region) => !isServed(region)],
    [lost, isGone],
  ] as const) {
    if (share === 0 || regions.some(isHit)) continue;
    const rare = rareRegion(cluster.view, regions.filter(isServed), stores, isHit);
    if (rare !== undefined) regions = regions.with(rare.id - 1, rare);
  }
  return { ...layout, regions };
}
