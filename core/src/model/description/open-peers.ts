import type { Region } from '../../engines/placement/model/region';
import { isForTiflash } from './classes';
import type { Description } from './describe';

/**
 * Removes from a Region the TiFlash peers that unknown placement rules have placed. The known rules would treat them
 * as orphans.
 */
export function withoutOpenPeers(cluster: Description, region: Region): Region {
  if (cluster.standings.rules !== 'unknown' || cluster.regions === undefined) return region;
  if (cluster.view.rules.rulesFor(region.startKey, region.endKey).some(isForTiflash)) return region;
  const peers = region.peers.filter(({ storeId }) => cluster.storeById.get(storeId)?.node.role !== 'tiflash');
  return peers.length === region.peers.length ? region : { ...region, peers };
}
