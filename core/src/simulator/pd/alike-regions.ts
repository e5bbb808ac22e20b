/** Provides a set of Regions that treats two Regions as equal if PD's checkers cannot distinguish them. */

import type { Region } from '../../engines/placement/model/region';

/**
 * A set of Regions that compares their key ranges, leaders and peers. It ignores sizes, because they matter only to
 * merges.
 */
export class AlikeRegions {
  /** One Region for each hash. A later Region with the same hash replaces it. */
  private readonly regionByHash = new Map<number, Region>();

  add(region: Region): void {
    if (isComparable(region)) this.regionByHash.set(hashOf(region), region);
  }

  has(region: Region): boolean {
    const other = this.regionByHash.size === 0 ? undefined : this.regionByHash.get(hashOf(region));
    return other !== undefined && isComparable(region) && areAlike(region, other);
  }

  clear(): void {
    if (this.regionByHash.size > 0) this.regionByHash.clear();
  }
}

/**
 * Returns true if a Region is healthy and its peer ids ascend. The checkers break ties by peer id, so two Regions are
 * only comparable if the order of their peers is also the order of the ids.
 */
function isComparable({ peers, downPeers, pendingPeers }: Region): boolean {
  return (
    downPeers.length + pendingPeers.length === 0 &&
    peers.every(({ id }, index) => id > (peers[index - 1]?.id ?? -1))
  );
}

function hashOf({ peers, leader }: Region): number {
  let hash = leader?.storeId ?? 0;
  for (const { storeId } of peers) hash = (Math.imul(hash, 1021) + storeId) & 0x3fffffff;
  return hash;
}

function areAlike(one: Region, other: Region): boolean {
  return (
    one.startKey === other.startKey &&
    one.endKey === other.endKey &&
    one.leader?.storeId === other.leader?.storeId &&
    one.peers.length === other.peers.length &&
    one.peers.every(({ storeId, role, isWitness }, index) => {
      const peer = other.peers[index];
      return peer?.storeId === storeId && peer.role === role && peer.isWitness === isWitness;
    })
  );
}
