/**
 * Finds the requests that wait or fail although their Region has a leader. The causes are full or slow disks, and a
 * lost site under DR auto-sync, PD's mode of replication between two sites.
 */

import { majority } from '../../base/facts/majority';
import { isLearner } from '../../engines/placement/model/region';
import type { Node } from '../../model/description/nodes';
import { refusesWritesWith } from '../../model/disks/account/limits';
import { refusingStores } from '../../model/disks/fills';
import type { Faults } from './faults';
import type { Pd } from './pd';
import type { SimulatedReplication } from './replication';
import type { Failure } from './script/script';

/** Shares of all requests, 0..1. */
export interface BlockedRequests {
  /** Writes that are refused because the leader or too many voters have a full or very slow disk. */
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

/**
 * Returns the blocked requests, assuming that requests spread evenly over the Regions.
 * `filledByWrites` has the stores whose disks the simulated writes have filled.
 */
export function blockedRequestsOf(
  { world, described }: Pd,
  faults: Faults,
  serving: readonly Node[],
  replication: SimulatedReplication | undefined,
  filledByWrites: Iterable<Node> = [],
): BlockedRequests {
  const { writeShare } = described.requests;
  const blockedNodes = new Set([...faults.nodesWith(blocksWrites), ...filledByWrites]);
  // Find the stores that refuse writes from the start and have not gained space since. They have already given their
  // leaders away, so they matter only as voters that cannot write.
  const fullAtStart = new Set(refusingStores(described));
  // The file system's assumed reserve proves no refusal.
  const unusedBytes = (index: number) => world.space.freeBytes(index) + world.space.reservedOn(index);
  const stillFull = described.stores.flatMap(({ node, store: { capacityBytes } }, storeIndex) =>
    fullAtStart.has(node) &&
    (capacityBytes === 0 ||
      refusesWritesWith(described, { capacityBytes, availableBytes: unusedBytes(storeIndex) }))
      ? node
      : [],
  );
  const availableNodes = new Set(serving.filter((node) => !stillFull.includes(node)));
  // Sum the weights of the Regions whose writes are blocked. A weight is the number of real Regions that a simulated
  // Region represents. The loop is skipped if nothing can block a write.
  let [refused, unsynced] = [0, 0];
  for (const region of blockedNodes.size + stillFull.length > 0 || replication !== undefined
    ? world.regions
    : []) {
    const { id, leader, peers } = region;
    const leaderNode = described.storeById.get(leader?.storeId ?? 0)?.node;
    if (leaderNode === undefined) continue;
    const voters = peers.flatMap((peer) =>
      isLearner(peer) ? [] : (described.storeById.get(peer.storeId) ?? []),
    );
    const writableVoters = voters.filter(({ node }) => availableNodes.has(node) && !blockedNodes.has(node));
    if (blockedNodes.has(leaderNode) || writableVoters.length < majority(voters.length))
      refused += world.weightOf(id);
    else if (
      replication?.blocksWrites(
        region,
        writableVoters.map(({ store }) => store.id),
      )
    )
      unsynced += world.weightOf(id);
  }
  const totalWeight = world.totalWeight || 1;
  return {
    refused: (writeShare * refused) / totalWeight,
    unsynced: (writeShare * unsynced) / totalWeight,
  };
}

/** Returns the share of TiFlash's Regions whose TiFlash copies are all down. */
export function tiflashOutageShare({ world, described }: Pd): number {
  const tiflashIds = new Set(
    described.stores.flatMap(({ node, store }) => (node.role === 'tiflash' ? [store.id] : [])),
  );
  if ([...tiflashIds].every((id) => world.isUp(id))) return 0;
  const tiflashPeersByRegion = world.regions
    .map(({ peers }) => peers.filter(({ storeId }) => tiflashIds.has(storeId)))
    .filter((peers) => peers.length > 0);
  return (
    tiflashPeersByRegion.filter((peers) => peers.every(({ storeId }) => !world.isUp(storeId))).length /
    Math.max(1, tiflashPeersByRegion.length)
  );
}
