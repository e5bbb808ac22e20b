/**
 * Computes Raft's majorities, for commits and for elections. During a joint membership change the voters form two
 * "halves", the new (incoming) and the old (outgoing) ones, and a decision needs a majority of each. At other times
 * the outgoing half is empty.
 */

import { majority } from '../../base/facts/majority';

/** A voter's acknowledgement of every index up to `match`. */
export interface Ack {
  readonly id: number;
  readonly match: number;
}

/**
 * Returns the greatest index that a majority has acknowledged. It is infinite without voters, so that an empty half
 * has no effect. The function counts instead of sorting, because groups are small and counting allocates nothing.
 * Source: etcd-io/raft quorum/majority.go, CommittedIndex; Raft paper, §5.3.
 */
export function majorityIndex(acks: readonly Ack[]): number {
  if (acks.length === 0) return Number.POSITIVE_INFINITY;
  const needed = majority(acks.length);
  let best = 0;
  for (const { match } of acks) {
    if (match <= best) continue;
    let votersWithIndex = 0;
    for (const other of acks) if (other.match >= match) votersWithIndex++;
    if (votersWithIndex >= needed) best = match;
  }
  return best;
}

/**
 * Returns the greatest index that majorities of both halves have acknowledged. Source: etcd-io/raft quorum/joint.go;
 * Ongaro's Raft thesis, §4.3.
 */
export function jointIndex(incoming: readonly Ack[], outgoing: readonly Ack[]): number {
  const index = majorityIndex(incoming);
  return outgoing.length === 0 ? index : Math.min(index, majorityIndex(outgoing));
}

export type VoteResult = 'won' | 'lost' | 'pending';

/**
 * Returns the result of an election among `voters`. Without voters it is won, so that an empty half has no effect.
 * Source: etcd-io/raft quorum/majority.go, VoteResult.
 */
export function majorityVote(voters: readonly number[], votes: ReadonlyMap<number, boolean>): VoteResult {
  if (voters.length === 0) return 'won';
  let granted = 0;
  let unanswered = 0;
  for (const id of voters) {
    const vote = votes.get(id);
    if (vote === undefined) unanswered++;
    else if (vote) granted++;
  }
  const needed = majority(voters.length);
  if (granted >= needed) return 'won';
  return granted + unanswered >= needed ? 'pending' : 'lost';
}

/** Returns `won` if both halves are won, and `lost` if either is lost. Source: etcd-io/raft quorum/joint.go, VoteResult. */
export function jointVote(
  incoming: readonly number[],
  outgoing: readonly number[],
  votes: ReadonlyMap<number, boolean>,
): VoteResult {
  const incomingResult = majorityVote(incoming, votes);
  const outgoingResult = majorityVote(outgoing, votes);
  if (incomingResult === outgoingResult) return incomingResult;
  return incomingResult === 'lost' || outgoingResult === 'lost' ? 'lost' : 'pending';
}
