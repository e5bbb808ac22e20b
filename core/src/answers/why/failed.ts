/** The same cluster with stores that have been gone for longer than `max-store-down-time`. */

import type { Region } from '../../engines/placement/model/region';
import type { Description } from '../../model/description/describe';
import { withFigures } from '../../model/description/with-stores';

const beyondMs = 60_000;

/** `failed`: PD's ids of the stores. */
export function withFailed(cluster: Description, failed: ReadonlySet<number>): Description {
  const { nowMs, config } = cluster.view;
  const lastHeartbeatMs = nowMs - config.schedule.maxStoreDownMs - beyondMs;
  return withFigures(cluster, ({ store }) =>
    failed.has(store.id) ? { lastHeartbeatMs, leaderCount: 0 } : {},
  );
}

/** Its peers there are down, and another voter leads where a majority is left. */
export function afterFailure(region: Region, failed: ReadonlySet<number>, downSeconds: number): Region {
  const isGone = ({ storeId }: { readonly storeId: number }) => failed.has(storeId);
  const lost = region.peers.filter(isGone);
  if (lost.length === 0) return region;
  const voters = region.peers.filter(({ role }) => role !== 'learner');
  const left = voters.filter((peer) => !isGone(peer));
  const hasQuorum = left.length * 2 > voters.length;
  const kept = region.leader !== null && !isGone(region.leader) ? region.leader : left[0];
  const known = new Set(region.downPeers.map(({ peerId }) => peerId));
  return {
    ...region,
    leader: hasQuorum ? (kept ?? null) : null,
    downPeers: [
      ...region.downPeers,
      ...lost.filter(({ id }) => !known.has(id)).map(({ id }) => ({ peerId: id, downSeconds })),
    ],
  };
}
