/** What failures do to the Regions at once: which elect another leader, and which cannot. */

import type { RandomStream } from '../../base/random';
import { isLearner, type Region, revised, withLeader } from '../../engines/placement/model/region';
import type { World } from './world';

/** A Region whose leader has changed, or is missing. */
export interface Election {
  readonly before: Region;
  /** Of all Regions, 0..1. */
  readonly share: number;
  readonly hasQuorum: boolean;
  readonly voters: number;
  /** Voters that are up. */
  readonly up: number;
}

/** Whether two stores, by their ids, can talk to each other. */
export type Reaches = (one: number, other: number) => boolean;

/**
 * Gives every Region a leader that a majority of its voters can hear, or none. Learners have no vote, and a witness
 * never leads for long. Without `reaches` no line is cut.
 */
export function elect(world: World, random: RandomStream, reaches?: Reaches): Election[] {
  const elections: Election[] = [];
  for (const before of world.regions) {
    const { leader, peers } = before;
    if (reaches === undefined && leader !== null && world.copiesOf(before) === peers.length) continue;
    const voters = peers.filter((peer) => !isLearner(peer));
    const up = voters.filter(({ storeId }) => world.isUp(storeId));
    const candidates = up.filter(
      ({ isWitness, storeId }) =>
        !isWitness &&
        hasMajority(before, (other) => world.isUp(other) && (reaches?.(storeId, other) ?? true)),
    );
    if (candidates.some(({ storeId }) => storeId === leader?.storeId)) continue;
    const next = candidates[random.below(Math.max(1, candidates.length))] ?? null;
    if (next !== leader) world.put(withLeader(before, next));
    const share = world.weightOf(before.id) / world.totalWeight;
    elections.push({ before, share, hasQuorum: next !== null, voters: voters.length, up: up.length });
  }
  return elections;
}

/** Shares of the Regions, 0..1. */
export interface Outage {
  readonly noQuorum: number;
  /** No voter's disk is left. */
  readonly lost: number;
  /** With a quorum, and with a copy on a store that is down. */
  readonly degraded: number;
}

/** More than half of the voters are on stores that are up. In a joint consensus, both of the old and of the new ones. */
export function hasMajority({ peers }: Region, isUp: (storeId: number) => boolean): boolean {
  let oldLead = 0;
  let newLead = 0;
  for (const { role, storeId } of peers) {
    if (role === 'learner') continue;
    const vote = isUp(storeId) ? 1 : -1;
    if (role !== 'incomingVoter') oldLead += vote;
    if (role !== 'demotingVoter') newLead += vote;
  }
  return oldLead > 0 && newLead > 0;
}

/** No voter with data has a disk left. */
export function isLost({ peers }: Region, isGone: (storeId: number) => boolean): boolean {
  return peers.every((peer) => isLearner(peer) || peer.isWitness || isGone(peer.storeId));
}

/** After the elections. `isGone`: whether the disk of a store, by its id, is gone for good. */
export function outageOf(world: World, isGone: (storeId: number) => boolean): Outage {
  let [noQuorum, lost, degraded] = [0, 0, 0];
  for (const region of world.regions) {
    const weight = world.weightOf(region.id);
    if (region.leader === null) {
      noQuorum += weight;
      if (isLost(region, isGone)) lost += weight;
    } else if (world.copiesOf(region) < region.peers.length) degraded += weight;
  }
  const all = world.totalWeight || 1;
  // Sums of fractions are not exact.
  const share = (part: number) => (part > all * (1 - 1e-9) ? 1 : part / all);
  return { noQuorum: share(noQuorum), lost: share(lost), degraded: share(degraded) };
}

/** Leaders tell PD of the peers that have been silent for `afterMs`, and of no others. Returns the Regions concerned. */
export function reportDown(world: World, afterMs: number): readonly number[] {
  const ids: number[] = [];
  for (const region of world.regions) {
    if (region.downPeers.length === 0 && world.copiesOf(region) === region.peers.length) continue;
    const downPeers = region.peers
      .filter(({ storeId }) => !world.isUp(storeId) && world.silentMs(storeId) >= afterMs)
      .map(({ id, storeId }) => ({ peerId: id, downSeconds: Math.round(world.silentMs(storeId) / 1000) }));
    ids.push(region.id);
    world.put(revised(region, { downPeers }));
  }
  return ids;
}
