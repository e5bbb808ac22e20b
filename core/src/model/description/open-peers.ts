import type { Region } from '../../engines/placement/model/region';
import { isForTiflash } from './classes';
import type { Description } from './describe';

/**
 * Removes a dumped Region's TiFlash peers if the rules that placed them are unknown. Otherwise the simulated PD, which
 * lacks those rules, would delete the peers as orphans.
 */
export function withoutPeersOfUnknownRules(described: Description, region: Region): Region {
  if (described.standings.rules !== 'unknown' || described.regions === undefined) return region;
  if (described.view.rules.rulesFor(region.startKey, region.endKey).some(isForTiflash)) return region;
  const peers = region.peers.filter(
    ({ storeId }) => described.storeById.get(storeId)?.node.role !== 'tiflash',
  );
  return peers.length === region.peers.length ? region : { ...region, peers };
}
