/** Computes the immediate effect of failures on Regions: which elect another leader, and which cannot. */

import type { RandomStream } from '../../base/random';
import { isLearner, type Region, revisedRegion, withLeader } from '../../engines/placement/model/region';
import type { World } from './world';

/** The outcome for a Region that has changed its leader or has none. `before` is the Region before the election. */
export interface Election {
  readonly before: Region;
  /** The Region's share of all Regions, 0..1. */
  readonly share: number;
  readonly hasQuorum: boolean;
  readonly voters: number;
  /** The number of voters that are up. */
  readonly liveVoters: number;
}

/** Returns true if two stores, given by id, can reach each other. */
export type CanReach = (one: number, other: number) => boolean;

/**
 * Elects leaders where needed, and returns the changes. A leader must reach a majority of its Region's voters. If no
 * peer does, the Region has no leader. Witnesses are never chosen, since they would hand over leadership at once. Pass
 * `reaches` to model a network partition.
 */
export function elect(world: World, random: RandomStream, reaches?: CanReach): Election[] {
  const elections: Election[] = [];
  for (const before of world.regions) {
    const { leader, peers } = before;
    // Without a partition, a Region whose copies are all up keeps its leader.
    if (reaches === undefined && leader !== null && world.liveCopiesOf(before) === peers.length) continue;
    const voters = peers.filter((peer) => !isLearner(peer));
    const liveVoters = voters.filter(({ storeId }) => world.isUp(storeId));
    const candidates = liveVoters.filter(
      ({ isWitness, storeId }) =>
        !isWitness &&
        hasMajority(before, (other) => world.isUp(other) && (reaches?.(storeId, other) ?? true)),
    );
    if (candidates.some(({ storeId }) => storeId === leader?.storeId)) continue;
    const newLeader = candidates[random.below(Math.max(1, candidates.length))] ?? null;
    if (newLeader !== leader) world.put(withLeader(before, newLeader));
    const share = world.weightOf(before.id) / world.totalWeight;
    elections.push({
      before,
      share,
      hasQuorum: newLeader !== null,
      voters: voters.length,
      liveVoters: liveVoters.length,
    });
  }
  return elections;
}

/** The effect of failures, as shares of all Regions, 0..1. */
export interface Outage {
  readonly noQuorum: number;
  /** The share of Regions for which the disks of all voters are gone. */
  readonly lost: number;
  /** The share of Regions that have a quorum, but have a copy on a store that is down. */
  readonly degraded: number;
}

/**
 * Returns true if more than half of the voters are up. In joint consensus, that must hold for the old and the new
 * voters.
 */
export function hasMajority({ peers }: Region, isUp: (storeId: number) => boolean): boolean {
  // A margin is the number of voters that are up minus the number that are down.
  let oldMargin = 0;
  let newMargin = 0;
  for (const { role, storeId } of peers) {
    if (role === 'learner') continue;
    const vote = isUp(storeId) ? 1 : -1;
    if (role !== 'incomingVoter') oldMargin += vote;
    if (role !== 'demotingVoter') newMargin += vote;
  }
  return oldMargin > 0 && newMargin > 0;
}

/** Returns true if the disks of all voters that hold data are gone. */
export function isLost({ peers }: Region, isGone: (storeId: number) => boolean): boolean {
  return peers.every((peer) => isLearner(peer) || peer.isWitness || isGone(peer.storeId));
}

/** Returns the outage after the elections. `isGone` returns true for the id of a store whose disk is permanently lost. */
export function outageOf(world: World, isGone: (storeId: number) => boolean): Outage {
  let [noQuorum, lost, degraded] = [0, 0, 0];
  for (const region of world.regions) {
    const weight = world.weightOf(region.id);
    if (region.leader === null) {
      noQuorum += weight;
      if (isLost(region, isGone)) lost += weight;
    } else if (world.liveCopiesOf(region) < region.peers.length) degraded += weight;
  }
  const totalWeight = world.totalWeight || 1;
  // Treat a share just below 1 as 1, because sums of fractions are not exact.
  const share = (part: number) => (part > totalWeight * (1 - 1e-9) ? 1 : part / totalWeight);
  return { noQuorum: share(noQuorum), lost: share(lost), degraded: share(degraded) };
}

/**
 * Sets each Region's `downPeers` to the peers that have been silent for `afterMs`, as its leader would report them to
 * PD. Returns the ids of the updated Regions.
 */
export function reportDown(world: World, afterMs: number): readonly number[] {
  const ids: number[] = [];
  for (const region of world.regions) {
    if (region.downPeers.length === 0 && world.liveCopiesOf(region) === region.peers.length) continue;
    const downPeers = region.peers
      .filter(({ storeId }) => !world.isUp(storeId) && world.silentMs(storeId) >= afterMs)
      .map(({ id, storeId }) => ({ peerId: id, downSeconds: Math.round(world.silentMs(storeId) / 1000) }));
    ids.push(region.id);
    world.put(revisedRegion(region, { downPeers }));
  }
  return ids;
}
