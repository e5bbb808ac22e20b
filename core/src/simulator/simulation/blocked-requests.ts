/** Finds the requests that wait or fail although their Region has a leader: due to partitions, bad disks or a lost site. */

import { majority } from '../../base/facts/majority';
import { isLearner } from '../../engines/placement/model/region';
import type { Node } from '../../model/description/nodes';
import { fullStores } from '../../model/description/store-disks';
import type { Faults } from './faults';
import type { Pd } from './pd';
import type { Replication } from './replication';
import type { Failure } from './script/script';

/** Shares of all requests, 0..1. */
export interface BlockedRequests {
  /** Requests whose TiDB server cannot reach the leader or PD. */
  readonly cutOff: number;
  /** Writes whose leader, or whose majority, has a full or very slow disk. */
  readonly refused: number;
  /** Writes that wait for the other site of DR auto-sync. */
  readonly unsynced: number;
}

/** The 90th percentile of a synced write on a healthy, busy disk. It is our assumption. */
export const healthyWriteMs = 5;

/** A request that gets no response for this long counts as disturbed. */
const patienceMs = 1000;

/** Returns true if a failure leaves its stores up but unable to write. */
export function blocksWrites({ how }: Failure): boolean {
  return how.kind === 'fullDisk' || (how.kind === 'slowDisk' && how.factor * healthyWriteMs >= patienceMs);
}

/** Returns the blocked requests, assuming that requests spread evenly over the Regions and the TiDB servers in `serving`. */
export function blockedRequestsOf(
  { world, cluster }: Pd,
  faults: Faults,
  serving: readonly Node[],
  replication: Replication | undefined,
  full: Iterable<Node> = [],
): BlockedRequests {
  const { writeShare } = cluster.requests;
  const bad = new Set([...faults.nodesWith(blocksWrites), ...full]);
  // A store that a dump shows as full has given its leaders away, and accepts entries again once it has room.
  const dumped = new Set(fullStores(cluster));
  const stillFull = cluster.stores.flatMap(({ node, store: { capacityBytes } }, place) =>
    dumped.has(node) && cluster.diskReserve({ capacityBytes, availableBytes: world.freeBytes(place) })
      ? node
      : [],
  );
  const isUp = new Set(serving.filter((node) => !stillFull.includes(node)));
  let [refused, unsynced] = [0, 0];
  for (const region of bad.size + stillFull.length > 0 || replication !== undefined ? world.regions : []) {
    const { id, leader, peers } = region;
    const leads = cluster.storeById.get(leader?.storeId ?? 0)?.node;
    if (leads === undefined) continue;
    const voters = peers.flatMap((peer) =>
      isLearner(peer) ? [] : (cluster.storeById.get(peer.storeId) ?? []),
    );
    const writing = voters.filter(({ node }) => isUp.has(node) && !bad.has(node));
    if (bad.has(leads) || writing.length < majority(voters.length)) refused += world.weightOf(id);
    else if (
      replication?.blocks(
        region,
        writing.map(({ store }) => store.id),
      )
    )
      unsynced += world.weightOf(id);
  }
  const all = world.totalWeight || 1;
  const leaders = cluster.stores.map(({ node }, storeIndex) => ({
    node,
    share: world.leadersOn(storeIndex) / Math.max(1, world.regions.length),
  }));
  return {
    cutOff: cutOffShare(faults, serving, leaders),
    refused: (writeShare * refused) / all,
    unsynced: (writeShare * unsynced) / all,
  };
}

/** Returns the share of the Regions with TiFlash copies that have no such copy on a node that is up. */
export function noColumnsShare({ world, cluster }: Pd): number {
  const tiflash = new Set(
    cluster.stores.flatMap(({ node, store }) => (node.role === 'tiflash' ? [store.id] : [])),
  );
  if ([...tiflash].every((id) => world.isUp(id))) return 0;
  const copies = world.regions
    .map(({ peers }) => peers.filter(({ storeId }) => tiflash.has(storeId)))
    .filter((peers) => peers.length > 0);
  return (
    copies.filter((peers) => peers.every(({ storeId }) => !world.isUp(storeId))).length /
    Math.max(1, copies.length)
  );
}

function cutOffShare(
  { reaches }: Faults,
  serving: readonly Node[],
  leaders: readonly { readonly node: Node; readonly share: number }[],
): number {
  if (reaches === undefined) return 0;
  const members = serving.filter(({ role }) => role === 'pd');
  const shares = serving
    .filter(({ role }) => role === 'tidb')
    .map((server) => {
      if (members.length > 0 && !members.some((member) => reaches(server, member))) return 1;
      return leaders.reduce((sum, { node, share }) => (reaches(server, node) ? sum : sum + share), 0);
    });
  return shares.reduce((sum, share) => sum + share / shares.length, 0);
}
