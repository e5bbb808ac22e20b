/** Says how many copies a Region should have. A Region with fewer is short of a copy, for every command. */

import type { ClusterView } from '../../engines/placement/model/cluster-view';
import type { Region } from '../../engines/placement/model/region';
import type { World } from './world';

/** Returns a Region's initial target of copies. It includes copies on down stores, unless PD has already replaced them. */
export function copiesAtStart(world: World, region: Region): number {
  const [liveCopies, allCopies] = [world.liveCopiesOf(region), region.peers.length];
  return liveCopies === allCopies
    ? liveCopies
    : Math.max(liveCopies, Math.min(allCopies, copiesByRules(world.now, region)));
}

/** Returns the number of copies that PD's rules or `max-replicas` ask for. */
export function copiesByRules({ config, rules }: ClusterView, region: Region): number {
  const { enablePlacementRules, maxReplicas } = config.replication;
  return enablePlacementRules
    ? rules.rulesFor(region.startKey, region.endKey).reduce((sum, { count }) => sum + count, 0)
    : maxReplicas;
}
